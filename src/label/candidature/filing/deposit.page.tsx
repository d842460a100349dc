import { Corrections } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { may } from '#kit/context/viewer.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { json } from '#kit/http/answers.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { PropertyList } from '#kit/ui/record/properties.tsx';
import { answeredCall } from '../../call/calls/queries.ts';
import { AreaLink } from '../../core/area-link.component.tsx';
import { DownloadCard } from '../../core/download-links.component.tsx';
import { labelWords } from '../../core/messages.ts';
import { examinerPermissions, labelPermissions } from '../../core/permissions.ts';
import { blockNotes } from '../../model/block-notes.rules.ts';
import { knownCandidature } from '../candidatures/access.page.ts';
import { type Deposit, findDeposit } from '../candidatures/deposits.queries.ts';
import { dossierFrame, publicCrumbs } from '../candidatures/navigation.component.tsx';
import { originNotice } from '../candidatures/origin.component.tsx';
import type { Candidature } from '../candidatures/queries.ts';
import { commitmentCorrections } from '../commitments/correction.queries.ts';
import { FrozenGovernance } from '../dossier/governance/governance.component.tsx';
import { VersionLabelAndRules } from '../dossier/governance/label-request.component.tsx';
import { DossierCover } from './cover.component.tsx';
import { FrozenAnswers, FrozenSupport } from './deposit-content.component.tsx';
import { ReceiptLink } from './deposit-list.component.tsx';
import { nameAsFiled } from './filed-version.queries.ts';
import { laterVotes } from './later-votes.component.tsx';
import { comparisonWords, filingWords } from './messages.ts';
import { DossierOverview } from './overview.component.tsx';
import { FrozenPlan } from './plan.component.tsx';
import { territoryAndVotes } from './territory-and-votes.component.tsx';

/** The submitted version at this address, for its team and for those who examine it. */
export async function readableDeposit(
  visit: Visit,
): Promise<{ candidature: Candidature; deposit: Deposit; ours: boolean }> {
  const { ctx, viewer } = visit;
  const candidature = await knownCandidature(visit);
  const ours = may(viewer, labelPermissions, 'candidature.edit', candidature.organisationId);
  if (!ours && !may(viewer, examinerPermissions, 'deposit.read')) throw new Stop('NOT_FOUND');
  const number = /^\d{1,6}$/.test(visit.params['number'] ?? '') ? Number(visit.params['number']) : 0;
  return { candidature, deposit: found(await findDeposit(ctx, candidature.id, number)), ours };
}

/**
 * GET /candidatures/:slug/depots/:number?format=json: a filed version as it was frozen. For the team, and for those who
 * examine and decide; the public reads its date and hash on the candidature's page.
 */
export const showDeposit: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(filingWords, lang);
  const { candidature, deposit, ours } = await readableDeposit(visit);
  const { number } = deposit;
  if (visit.url.searchParams.get('format') === 'json') {
    return json({ sha256: deposit.sha256, content: deposit.storedContent });
  }
  const { slug, title, isExternal } = candidature;
  const call = isExternal ? await answeredCall(ctx, deposit.content.call) : candidature.call;
  const filedBy = await nameAsFiled(ctx, deposit);
  const corrections = (await commitmentCorrections(ctx, slug, ['filed', 'published'])).filter(({ id }) =>
    deposit.content.commitments.some((one) => one.id === id),
  );
  const folder = `/candidatures/${slug}/depots/${number}`;
  const notes = blockNotes(deposit.content, lang);
  return page(visit, {
    title: isExternal ? w.version(number) : w.frozen(number),
    ...(ours ? dossierFrame(lang, candidature) : { crumbs: publicCrumbs(lang, slug, title) }),
    heading: { kicker: title[lang] },
    actions: [
      !isExternal && { path: `/candidatures/${slug}/depots/comparaison`, label: comparisonWords.link[lang] },
    ],
    notice: ours && !isExternal && { kind: 'success', title: w.done(number), text: w.livesOn },
    side: (
      <>
        <Card>
          {isExternal ? (
            <p>{w.frozenOn(formatInstant(deposit.at, lang))}</p>
          ) : (
            <Facts visit={visit} candidature={candidature} deposit={deposit} filedBy={filedBy} />
          )}
        </Card>
        <DownloadCard visit={visit} folder={folder}>
          {!isExternal && (
            <>
              <ReceiptLink visit={visit} slug={slug} number={number} />
              <a href={visit.href(`${folder}?format=json`)}>{w.asJson}</a>
            </>
          )}
        </DownloadCard>
      </>
    ),
    body: (
      <>
        <DossierCover
          visit={visit}
          content={deposit.content}
          callName={call.name}
          images={`${folder}/images`}
        />
        {await originNotice(visit, candidature, deposit.at)}
        {await territoryAndVotes(visit, candidature.id, deposit)}
        {await laterVotes(visit, candidature.id, deposit.at)}
        <DossierOverview visit={visit} content={deposit.content} images={`${folder}/images`} notes={notes} />
        <FrozenPlan visit={visit} content={deposit.content} images={`${folder}/images`} />
        <VersionLabelAndRules
          lang={lang}
          call={call.content}
          content={deposit.content}
          variant={isExternal ? null : candidature.variant}
        />
        <FrozenAnswers
          images={`${folder}/images`}
          visit={visit}
          slug={slug}
          call={call.content}
          content={deposit.content}
          notes={notes}
        />
        <FrozenSupport visit={visit} slug={slug} content={deposit.content} />
        <Corrections visit={visit} corrections={corrections} mayEdit={false} />
        <FrozenGovernance visit={visit} content={deposit.content.governance} />
      </>
    ),
  });
};

type FactsProps = { readonly visit: Visit; readonly candidature: Candidature; readonly deposit: Deposit };

/** When, by whom, for which call, with which fingerprint: the head of the receipt as well. */
function Facts({ visit, candidature, deposit, filedBy }: FactsProps & { readonly filedBy: string | null }) {
  const { lang } = visit;
  const w = inLang(filingWords, lang);
  const { call } = deposit.content;
  const { attests } = deposit.content;
  const filedAt = <time datetime={deposit.at.toISOString()}>{formatInstant(deposit.at, lang)}</time>;
  const answered = (
    <AreaLink visit={visit} path={`/appels/${call.slug}?version=${call.version}`}>
      {w.callVersion(candidature.call.name[lang], call.version)}
    </AreaLink>
  );
  return (
    <>
      <PropertyList
        properties={[
          { term: w.filedAt, value: filedAt },
          { term: w.filedBy, value: filedBy ?? w.formerMember },
          { term: labelWords.call[lang], value: answered },
          { term: w.hash, value: <code class="hash">sha256:{deposit.sha256}</code> },
        ]}
      />
      <p class="field-hint">{w.hashHelp}</p>
      <p class="field-hint">
        <b>{w.attested}.</b>{' '}
        {attests === filingWords.attests.fr ? filingWords.attests[lang] : <span lang="fr">{attests}</span>}
      </p>
    </>
  );
}
