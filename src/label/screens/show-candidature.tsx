import { deliberationsOf } from '#council/public.ts';
import { commitmentsOf } from '#evidence/public.ts';
import { Unknown } from '#kit/http/fact.tsx';
import { page } from '#kit/http/page.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { inLang } from '#kit/i18n.ts';
import { formatInstant } from '#kit/instant.ts';
import { may } from '#kit/viewer.ts';
import { pastSources } from '../actions/record-past.ts';
import { labelsWords } from '../labels-words.ts';
import { mayInstruct } from '../office-permissions.ts';
import { openingWords } from '../opening-words.ts';
import { StandingBadge, StandingNotice, StateBadge } from '../parts/candidature-signs.tsx';
import { Cited } from '../parts/cited.tsx';
import { CommitteeDay } from '../parts/committee-day.tsx';
import { CouncilSupport } from '../parts/council-support.tsx';
import { ExpectedLine } from '../parts/expected-line.tsx';
import { History } from '../parts/history.tsx';
import { LifeLinks } from '../parts/life-links.tsx';
import { WhereItApplies } from '../parts/on-the-map.tsx';
import { PublicCommitments } from '../parts/public-commitments.tsx';
import { PublicDecisions } from '../parts/public-decisions.tsx';
import { WaiverNote } from '../parts/waiver-note.tsx';
import { labelPermissions } from '../permissions.ts';
import { committeeDay } from '../queries/committee-day.ts';
import { fileNow } from '../queries/files-now.ts';
import type { Candidature } from '../queries/find-candidature.ts';
import { publicEyes } from '../queries/known-to.ts';
import { listWaivers, type Waiver } from '../queries/list-waivers.ts';
import { readDecisions } from '../queries/read-decisions.ts';
import { candidatureHistory } from '../views/candidature-history.ts';
import { onTheMap } from '../views/competing-candidatures.ts';
import { findKnownCandidature } from '../views/list-candidatures.ts';
import { type DepositStub, listDeposits } from '../views/list-deposits.ts';
import { labelWords } from '../words.ts';
import { eyesOf, knownCandidature } from './eyes-of.ts';

/** GET /candidatures/:slug: what everybody may know. The content of a draft, and of a filed version, is not here. */
export const showCandidature: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(labelWords, lang);
  const candidature = await knownCandidature(visit);
  const isPublic = (await findKnownCandidature(ctx, publicEyes, candidature.slug)) !== null;
  const file = await fileNow(ctx, candidature.slug);
  const map = await onTheMap(ctx, candidature, eyesOf(visit.viewer));
  const history = await candidatureHistory(ctx, candidature.id);
  const waivers = await listWaivers(ctx, candidature.id);
  const deposits = await listDeposits(ctx, candidature.id);
  const subject = `label/candidature/${candidature.id}`;
  const deliberations = await deliberationsOf(ctx, subject);
  const commitments = await commitmentsOf(ctx, subject);
  const decisions = await readDecisions(ctx, [candidature.id]);
  const ours = may(visit.viewer, labelPermissions, 'candidature.edit', candidature.organisationId);
  const hasSources = mayInstruct(visit.viewer) && (await pastSources(ctx, candidature)).length > 0;
  return page(visit, {
    title: candidature.title[lang],
    description: candidature.about[lang] || candidature.title[lang],
    crumbs: [{ path: '/candidatures', label: w.candidatures }],
    body: (
      <>
        <header class="page-head">
          <p class="page-kicker">
            <a href={visit.href(`/appels/${candidature.call.slug}`)}>{candidature.call.name[lang]}</a>
          </p>
          <h1>{candidature.title[lang]}</h1>
          <p class="row">
            <StateBadge visit={visit} candidature={candidature} />{' '}
            <StandingBadge visit={visit} candidature={candidature} />
          </p>
          <p class="lead">
            {candidature.carrier === '' ? (
              <Unknown text={labelsWords.carrierUnknown[lang]} />
            ) : (
              `${w.carriedBy} ${candidature.carrier}.`
            )}
          </p>
          {ours && (
            <div class="page-actions">
              <a class="button" href={visit.href(`/candidatures/${candidature.slug}/dossier`)}>
                {w.openDossier}
              </a>
            </div>
          )}
        </header>
        <StandingNotice visit={visit} candidature={candidature} />
        {!isPublic && (
          <div class="notice" data-kind="info">
            <p>{openingWords.onlyYou[lang]}</p>
          </div>
        )}
        {candidature.about[lang] !== '' && <p>{candidature.about[lang]}</p>}
        <WhereItApplies visit={visit} map={map} />
        {file && candidature.standing !== 'historical' && (
          <ExpectedLine visit={visit} expected={file.expected} />
        )}
        <PublicDecisions {...{ visit, candidature, decisions, ours }} />
        <CommitteeDay visit={visit} day={await committeeDay(ctx, candidature)} />
        <section aria-labelledby="history">
          <h2 id="history">{w.history}</h2>
          <History visit={visit} history={history} parameters={candidature.call.content.parameters} />
        </section>
        <CouncilSupport visit={visit} deliberations={deliberations} />
        <PublicCommitments visit={visit} commitments={commitments} />
        <LifeLinks hasSources={hasSources} visit={visit} candidature={candidature} />
        <p>
          <a href={visit.href(`/candidatures/${candidature.slug}/lettres`)}>{w.letters}</a>
        </p>
        <Criteria visit={visit} candidature={candidature} waivers={waivers} />
        <Deposits visit={visit} deposits={deposits} />
      </>
    ),
  });
};

type CriteriaProps = { visit: Visit; candidature: Candidature; waivers: readonly Waiver[] };

function Criteria({ visit, candidature, waivers }: CriteriaProps) {
  const { lang } = visit;
  const w = inLang(labelWords, lang);
  return (
    <section aria-labelledby="criteria">
      <h2 id="criteria">{w.criteria}</h2>
      <ol class="stack">
        {candidature.call.content.criteria.map((one) => (
          <li key={one.key} id={one.key}>
            <h3>{one.name[lang]}</h3>
            <p>{one.looksAt[lang]}</p>
            {waivers
              .filter(
                ({ item }) => item === one.key || one.questions.some((question) => question.key === item),
              )
              .map((waiver) => (
                <WaiverNote key={waiver.item} visit={visit} waiver={waiver} />
              ))}
            <Cited visit={visit} sources={one.sources} />
          </li>
        ))}
      </ol>
    </section>
  );
}

function Deposits({ visit, deposits }: { visit: Visit; deposits: readonly DepositStub[] }) {
  const { lang } = visit;
  const w = inLang(labelWords, lang);
  return (
    <section aria-labelledby="deposits">
      <h2 id="deposits">{w.deposits}</h2>
      {deposits.length === 0 && <p>{w.depositsNone}</p>}
      {deposits.length > 0 && <p class="muted">{w.depositsHint}</p>}
      <dl class="facts">
        {deposits.map((one) => (
          <div key={one.number}>
            <dt>{w.deposit(one.number)}</dt>
            <dd>
              <time datetime={one.at.toISOString()}>{formatInstant(one.at, lang)}</time>
              <br />
              <code class="hash">sha256:{one.sha256}</code>
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
