import type { VNode } from 'preact';
import { addressIn, inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { mayWithAny, roleNames } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { CopyLink } from '#kit/ui/copy-link.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { organisationNameIn, roleWithOrganisation } from '#kit/ui/organisation-name.ts';
import { page } from '#kit/ui/page.tsx';
import { hiddenFromDemo } from '../core/demo.queries.ts';
import { signInWords } from '../core/messages.ts';
import { listOrganisations } from '../core/organisations.queries.ts';
import { directoryPermissions, mayKeepMandate, peoplePermissions } from '../core/permissions.ts';
import { hasUnconfirmedAddress } from '../core/unconfirmed.queries.ts';
import { MailNotice, SignInCommand } from '../outbox/mail-notice.component.tsx';
import { copiedLinkDays, createCopiedLink } from './copied-link.actions.ts';
import { copiedLinkWords } from './copied-link.messages.ts';
import { copiableMandates } from './copied-link.queries.ts';
import { departureNotice } from './departure-notice.component.tsx';
import { handoverPath, mayHandOver } from './handover.rules.ts';
import { MandateBadge, mandatesList } from './list.page.tsx';
import { endMandate } from './mandates.actions.ts';
import { findMandate, isLastAdministrator, type MandateHeld, mandatesOfPerson } from './mandates.queries.ts';
import { mandateRefusals, mandateWords } from './messages.ts';
import { seatNotice } from './seat-notice.page.tsx';

/** GET /mandats */
export const showMandates: Screen = async (visit) => {
  const w = inLang(mandateWords, visit.lang);
  // An administrator whom the command line appointed arrives here.
  const isEmpty = (await listOrganisations(visit.ctx)).every(({ kind }) => kind === 'instance');
  return page(visit, {
    title: w.title,
    crumbs: [],
    heading: { lead: w.lead },
    actions: [
      { path: '/mandats/nouveau', label: w.invite, main: true },
      mayWithAny(visit.viewer, peoplePermissions, 'organisation.add') && {
        path: '/mandats/organisation',
        label: w.addOrganisation,
      },
      mayWithAny(visit.viewer, directoryPermissions, 'organisation.rename') && {
        path: '/mandats/organisation/nom',
        label: w.rename,
      },
    ],
    body: (
      <>
        {isEmpty && (
          <Notice kind="info">
            <p>
              {w.notSetUp} <a href={visit.href('/site/reglages')}>{w.setUp}</a>
            </p>
          </Notice>
        )}
        {await listView(visit, await mandatesList(visit))}
      </>
    ),
  });
};

export const endForm: DeclaredForm<MandateHeld> = declareForm({
  load: keptMandate,
  form: ({ ctx, lang }, { id, startsOn }) => {
    const w = inLang(mandateWords, lang);
    return {
      path: `/mandats/${id}/fin`,
      intro: `${w.endLead} ${w.endUndo}`,
      questions: [{ kind: 'day', name: 'day', label: w.ends, hint: w.endHint }],
      values: { day: [startsOn, civilDay(ctx.now())].sort().at(-1) },
      button: { label: w.end, kind: 'danger' },
    };
  },
  act: async ({ ctx, viewer }, { id }, { form }) => {
    const ended = await endMandate(ctx, viewer, { mandateId: id, day: form.text('day') });
    return ended.ok ? ended : refuse(...ended.refusals.map((code) => ({ field: 'day', code })));
  },
  refusals: mandateRefusals,
  back: (_, { id }) => `/mandats/${id}`,
});

export const copiedLinkForm: DeclaredForm<MandateHeld> = fieldForm({
  load: keptMandate,
  form: ({ lang }, { id }) => ({
    path: `/mandats/${id}/lien`,
    button: copiedLinkWords.create[lang],
    data: { turbo: 'false' },
  }),
  act: async ({ ctx, viewer, site }, { personId }) =>
    site.mail === 'none' ? createCopiedLink(ctx, viewer, personId) : refuse('NOT_COPIABLE' as const),
  refusals: { NOT_COPIABLE: copiedLinkWords.notCopiable },
  next: (secret: string, visit, { name }) => {
    const { lang, site } = visit;
    const w = inLang(copiedLinkWords, lang);
    const address = site.publicUrl + addressIn(lang, `/connexion/${secret}`);
    return page(visit, {
      title: w.title,
      heading: { lead: name ?? undefined },
      headers: { 'cache-control': 'private, no-store' },
      crumbs: [{ path: '/mandats', label: mandateWords.title[lang] }],
      body: <CopyLink lang={lang} address={address} label={w.title} hint={w.hint(copiedLinkDays)} />,
    });
  },
  back: (_, { id }) => `/mandats/${id}`,
});

async function signInHelp(visit: Visit, mandate: MandateHeld): Promise<VNode> {
  const { ctx, viewer, site, lang } = visit;
  const copiable = site.mail === 'none' ? await copiableMandates(ctx, viewer, mandate.personId) : [];
  if (copiable.includes(mandate.id))
    return (
      <>
        <MissingMail visit={visit} advice={copiedLinkWords.intro[lang]} />
        <copiedLinkForm.Form visit={visit} thing={mandate} />
        <details>
          <summary>{copiedLinkWords.byHost[lang]}</summary>
          <p>
            {signInWords.noMailHint[lang]} <SignInCommand lang={lang} email={mandate.email} />
          </p>
        </details>
      </>
    );
  return (
    <>
      {(await hasUnconfirmedAddress(ctx, mandate.personId)) && <p>{copiedLinkWords.unconfirmed[lang]}</p>}
      <MailNotice visit={visit} email={mandate.email} />
    </>
  );
}

async function keptMandate(visit: Visit): Promise<MandateHeld> {
  const mandate = found(await findMandate(visit.ctx, visit.params['id'] ?? ''));
  if (!mayKeepMandate(visit.viewer, mandate.role, mandate.organisationId)) throw new Stop('NOT_FOUND');
  if ((await hiddenFromDemo(visit)).has(mandate.id)) throw new Stop('NOT_FOUND');
  return mandate;
}

/** GET /mandats/:id: one mandate, and the form that ends it. */
export async function showMandate(visit: Visit): Promise<Response> {
  const w = inLang(mandateWords, visit.lang);
  const mandate = await keptMandate(visit);
  const others = (await mandatesOfPerson(visit.ctx, mandate.personId)).filter(
    (one) =>
      one.id !== mandate.id &&
      one.state !== 'ended' &&
      mayKeepMandate(visit.viewer, one.role, one.organisationId),
  );
  const last =
    mandate.role === 'administrator' &&
    mandate.state !== 'ended' &&
    (await isLastAdministrator(visit.ctx, mandate.id));
  const title = `${mandate.name ?? w.nameErased}, ${roleNames[mandate.role][visit.lang]}`;
  return page(visit, {
    title,
    heading: {},
    actions: [
      mandate.state !== 'ended' && mandate.endsOn !== null && { path: '/mandats/nouveau', label: w.invite },
    ],
    crumbs: [{ path: '/mandats', label: w.title }],
    body: (
      <>
        <MandateFacts visit={visit} mandate={mandate} />
        {mandate.state !== 'ended' && mandate.email !== null && (await signInHelp(visit, mandate))}
        {others.length > 0 && (
          <section aria-labelledby="others">
            <h2 id="others">{w.otherMandates}</h2>
            <ul class="tool-links">
              {others.map((one) => (
                <li key={one.id}>
                  <a href={visit.href(`/mandats/${one.id}`)}>
                    {roleWithOrganisation(roleNames[one.role][visit.lang], one.organisationName)}
                  </a>
                </li>
              ))}
            </ul>
          </section>
        )}
        <p>
          <a href={visit.href(`/journal?sujet=${encodeURIComponent(`people/mandate/${mandate.id}`)}`)}>
            {w.history}
          </a>
        </p>
        {mayHandOver(visit.viewer, mandate) && (
          <p>
            <a href={visit.href(handoverPath(mandate.id))}>{w.handOver}</a>
          </p>
        )}
        {last && <p>{w.lastAdministrator}</p>}
        {mandate.state !== 'ended' && !last && (
          <section aria-labelledby="end">
            <h2 id="end">{w.endTitle}</h2>
            {await departureNotice(visit, [mandate])}
            {await seatNotice(visit, [mandate])}
            <endForm.Form visit={visit} thing={mandate} />
          </section>
        )}
      </>
    ),
  });
}

function MandateFacts({ visit, mandate }: { visit: Visit; mandate: MandateHeld }) {
  const w = inLang(mandateWords, visit.lang);
  const facts = [
    [w.organisation, organisationNameIn(mandate.organisationName, visit.lang)],
    [w.email, mandate.email ?? w.nameErased],
    [w.since, formatPartialDate(mandate.startsOn, visit.lang)],
    [w.until, mandate.endsOn === null ? w.noEnd : formatPartialDate(mandate.endsOn, visit.lang)],
  ] as const;
  return (
    <dl class="facts">
      {facts.map(([term, value]) => (
        <Fact key={term} term={term}>
          {value}
        </Fact>
      ))}
      <Fact term={w.state}>
        <MandateBadge visit={visit} state={mandate.state} />
      </Fact>
    </dl>
  );
}
