// What a dossier's page says about the office's call: how to submit, a newer version, the renewal.
import type { VNode } from 'preact';
import { withApplicantDetails } from '#intake/public.ts';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { externalCall } from '../../candidature/candidatures/external.queries.ts';
import { importPath } from '../../candidature/candidatures/navigation.component.tsx';
import { ownAddress } from '../../candidature/candidatures/own-address.queries.ts';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { figureText } from '../../candidature/dossier/figures/figure.component.tsx';
import { readWrittenPart } from '../../candidature/filing/queries.ts';
import { labelPermissions } from '../../core/permissions.ts';
import { removedItems } from './items.queries.ts';
import { type CallItem, itemId } from './items.rules.ts';
import { officeCallWords } from './office-call.messages.ts';
import { answers, renewable, replacedItems, startForm, updateForm } from './office-call.page.tsx';
import { officeCalls } from './office-call.queries.ts';
import { externalApplications } from './queries.ts';

export async function officeSteps(visit: Visit, candidature: Candidature): Promise<VNode | null> {
  const { ctx, lang } = visit;
  const w = inLang(officeCallWords, lang);
  const record = await externalCall(ctx, candidature.id);
  if (record.decision !== null) return renewalOffer(visit, candidature);
  const call = (await officeCalls(visit, candidature.organisationId)).find((one) => answers(record, one));
  const office = record.office_url ?? call?.office.url;
  if (!office) return null;
  const callPage = withApplicantDetails(office + addressIn(lang, `/appels/${record.call_slug}`), {
    organisation: visit.viewer.acting?.organisationName,
    site: await ownAddress(visit, candidature.organisationId),
  });
  return (
    <>
      {call && call.version > (record.call_version ?? 0) && (
        <Notice kind="warning" title={w.newer} text={call.content.effect?.[lang]}>
          <updateForm.Form
            visit={visit}
            thing={{ candidature, call, replaced: await replacedItems(visit, candidature, call) }}
          />
        </Notice>
      )}
      <section class="prose" aria-labelledby="office-filing">
        <h2 id="office-filing">{w.filing}</h2>
        <ol>
          <li>
            <a href={visit.href(`/candidatures/${candidature.slug}/dossier.zip`)} data-turbo="false">
              {w.download}
            </a>
          </li>
          <li>
            <a href={callPage}>{w.signUp}</a>
          </li>
          <li>
            <a href={office + addressIn(lang, importPath)}>{w.upload}</a>
          </li>
        </ol>
      </section>
    </>
  );
}

async function renewalOffer(visit: Visit, { slug, organisationId }: Candidature): Promise<VNode | null> {
  if (!may(visit.viewer, labelPermissions, 'candidature.open', organisationId)) return null;
  const label = renewable(await externalApplications(visit.ctx, [organisationId])).find(
    (one) => one.slug === slug,
  );
  if (!label) return null;
  const calls = (await officeCalls(visit, organisationId)).filter(
    (call) => (label.office_url ?? call.office.url) === call.office.url,
  );
  // A dossier that names no office may answer another organiser's call.
  const choices = label.office_url && calls.length > 0 ? calls : [...calls, { id: '', name: label.callName }];
  return (
    <details id="renouveler" open={visit.url.searchParams.has('renouveler')}>
      <summary>{officeCallWords.renew[visit.lang]}</summary>
      <p>{officeCallWords.renewHint[visit.lang]}</p>
      {choices.map(({ id, name }) => (
        <startForm.Form key={id} visit={visit} thing={{ call: id, dossier: slug }} intro={name[visit.lang]} />
      ))}
    </details>
  );
}

/** What was given to an earlier version of the call, and has no place in this one. */
export async function noLongerAsked({ ctx, lang }: Visit, candidature: Candidature): Promise<VNode | null> {
  const removed = await removedItems(ctx, candidature);
  if (removed.length === 0) return null;
  const { toFreeze: draft } = await readWrittenPart(ctx, candidature, [], () => false);
  const textOf = ({ kind, key }: CallItem): string | null | undefined => {
    if (kind === 'question') {
      const answer = draft.answers.find((one) => one.question === key);
      return answer?.text || answer?.blankReason;
    }
    if (kind === 'piece') {
      const names = draft.pieces.filter((one) => one.slot === key).map((one) => one.filename);
      return names.length > 0
        ? officeCallWords.nowAnnexes[lang](names.join(', '))
        : draft.blanks.findLast((one) => one.slot === key)?.reason;
    }
    const choice = draft.figures.find((one) => one.indicator === key);
    const figure = draft.chosen.find((one) => one.id === choice?.figureId);
    return figure ? figureText(figure, lang) : choice?.blankReason;
  };
  const items = removed
    .map((item) => ({ key: itemId(item), name: item.name[lang], text: textOf(item) ?? '' }))
    .filter((item) => item.text !== '');
  if (items.length === 0) return null;
  return (
    <section aria-labelledby="not-asked">
      <h2 id="not-asked">{officeCallWords.notAsked[lang]}</h2>
      <p>{officeCallWords.notAskedHint[lang]}</p>
      <dl class="facts">
        {items.map(({ key, name, text }) => (
          <Fact key={key} term={name}>
            <TypedText text={text} />
          </Fact>
        ))}
      </dl>
    </section>
  );
}
