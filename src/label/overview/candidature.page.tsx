import type { VNode } from 'preact';
import { DeliberationCard, GroupStances } from '#council/parts.tsx';
import { type CitedDeliberation, citedDeliberations, deliberationsOf } from '#council/public.ts';
import { Corrections, Mark, MarksKey } from '#evidence/parts.tsx';
import { correctionsOn } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { hasArea, offered } from '#kit/context/areas.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Fingerprint } from '#kit/ui/fingerprint.tsx';
import { Fold } from '#kit/ui/fold.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { type PageOptions, page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { campaignWords } from '../candidature/campaign/messages.ts';
import { announcedAt, announcedPage } from '../candidature/campaign/public.page.tsx';
import { eyesOf, knownCandidature } from '../candidature/candidatures/access.page.ts';
import { onTheMap } from '../candidature/candidatures/competitors.queries.ts';
import { mayCorrectOpening } from '../candidature/candidatures/corrections.queries.ts';
import { type DepositStub, listDeposits } from '../candidature/candidatures/deposits.queries.ts';
import { publicExpectations } from '../candidature/candidatures/expected-now.rules.ts';
import { candidatureHistory, type RecordedStep } from '../candidature/candidatures/history.queries.ts';
import { openingWords } from '../candidature/candidatures/messages.ts';
import { fileNow } from '../candidature/candidatures/progress.queries.ts';
import {
  type Candidature,
  findCandidature,
  findKnownCandidature,
  listCandidatures,
  pastSources,
  publicEyes,
} from '../candidature/candidatures/queries.ts';
import { mayAskRenewal } from '../candidature/candidatures/renewal.rules.ts';
import { withValidity } from '../candidature/candidatures/shown-state.rules.ts';
import {
  ExpectedLine,
  StandingBadge,
  StandingNotice,
  StateBadge,
} from '../candidature/candidatures/status.component.tsx';
import { WaiverNote } from '../candidature/candidatures/waiver.component.tsx';
import { listWaivers, type Waiver } from '../candidature/candidatures/waivers.queries.ts';
import { announcementPath } from '../candidature/letters/paths.rules.ts';
import { AreaLink } from '../core/area-link.component.tsx';
import { Cited } from '../core/citation.component.tsx';
import { Day } from '../core/day.component.tsx';
import { dossierNavWords } from '../core/dossier.messages.ts';
import { actorNames, eventNames, labelWords } from '../core/messages.ts';
import { mayInstruct } from '../core/office.permissions.ts';
import { pastWords } from '../core/past.messages.ts';
import { labelPermissions, lifePermissions } from '../core/permissions.ts';
import { recordWords } from '../corrections/messages.ts';
import { correctionPath } from '../elsewhere/past/paths.rules.ts';
import { agendaWords } from '../examination/committee/messages.ts';
import { committeeDay } from '../examination/committee/session.queries.ts';
import {
  CredentialLink,
  GrantLine,
  notified,
  PublicDecisions,
} from '../examination/decisions/decision.component.tsx';
import { grantedLabels } from '../examination/decisions/grants.queries.ts';
import { decisionWords } from '../examination/decisions/messages.ts';
import { readDecisions } from '../examination/decisions/queries.ts';
import { auditWords, noticeWords } from '../held/audits/messages.ts';
import { labelActWords, renewalWords } from '../held/audits/renewal.messages.ts';
import { PublicCommitments } from '../held/follow-up/commitment.component.tsx';
import { isFollowed } from '../held/follow-up/follow-up-form.rules.ts';
import { engagementWords, followUpWords } from '../held/follow-up/messages.ts';
import { followUpWithResolutions } from '../held/follow-up/queries.ts';
import { LabelToday } from '../held/network/label-today.component.tsx';
import type { CallParameters } from '../model/call-content.rules.ts';
import type { Step } from '../model/candidature-states.rules.ts';
import type { HistoryItem } from '../model/known-history.rules.ts';
import { labelYears } from '../model/label-deadlines.rules.ts';
import { noCallSlug } from '../model/no-call.rules.ts';
import { pastMoves } from '../model/past-step.rules.ts';
import { publicStates } from '../model/support-window.rules.ts';
import { Case, teamSection } from './case.component.tsx';
import { caseWords } from './case.messages.ts';

/** On which day the committee hears a candidature; nothing while it is not before it. */
export function CommitteeDay({ visit, day }: { visit: Visit; day: string | null }) {
  if (day === null) return null;
  return <p>{agendaWords.heardOn[visit.lang](formatPartialDate(day, visit.lang))}</p>;
}

type CouncilSupportProps = { readonly visit: Visit; readonly deliberations: readonly CitedDeliberation[] };

/** What the council deliberated about this candidature, as the council's own pages say it. */
function CouncilSupport({ visit, deliberations }: CouncilSupportProps) {
  const w = inLang(labelWords, visit.lang);
  return (
    <section class="stack" data-gap="small" aria-labelledby="council-support">
      <h2 id="council-support">{w.council}</h2>
      {deliberations.length === 0 && <p>{w.councilNone}</p>}
      {deliberations.map((one) => (
        <DeliberationCard key={one.id} visit={visit} deliberation={one} featured />
      ))}
    </section>
  );
}

type HistoryProps = {
  readonly parameters: CallParameters;
  readonly visit: Visit;
  readonly history: readonly HistoryItem<RecordedStep>[];
};

/** What happened to a candidature, in order: dates as precise as the sources, gaps said instead of hidden. */
export function History({ visit, history, parameters }: HistoryProps) {
  const w = inLang(labelWords, visit.lang);
  if (history.length === 0) return <p>{w.historyNone}</p>;
  return (
    <ol class="timeline" data-wide="yes">
      {history.map((item, rank) =>
        item.kind === 'known' ? (
          <Known key={item.step.number} visit={visit} step={item.step} parameters={parameters} />
        ) : (
          <li key={item.steps.map((one) => one.id).join()} class="moment" data-certainty="unknown">
            <p class="moment-date">
              <span class="unknown">{w.dateNotKnown}</span>
            </p>
            <p>
              {(rank === 0 ? w.deducedBefore : w.deduced)(stepNames(item.steps, visit.lang))}{' '}
              <Mark visit={visit} mark="I" />
            </p>
            <p class="moment-note">{w.deducedNote}</p>
          </li>
        ),
      )}
    </ol>
  );
}

function Known({ visit, step, parameters }: Omit<HistoryProps, 'history'> & { step: RecordedStep }) {
  const { lang } = visit;
  const w = inLang(labelWords, lang);
  const { participants = [], quotes = [], rivalDates = [], notes = [] } = step.details;
  const given = dayOf(step);
  const years =
    step.event === 'labelled' && given !== null
      ? labelYears(parameters, given, step.details.until ?? null)
      : null;
  const exact = step.at !== null || (step.knownDate?.length ?? 0) === 10;
  return (
    <li class="moment" data-certainty={exact ? 'exact' : 'between'}>
      <p class="moment-date">
        <StepDate visit={visit} step={step} />
      </p>
      <h3>
        {eventNames[step.event][lang]}
        {years !== null && ` ${w.forYears(years)}`}
      </h3>
      <p>
        {step.basis[lang]} {step.mark && <Mark visit={visit} mark={step.mark} />}
      </p>
      <p class="moment-note">{w.by((step.by ?? actorNames[step.actor])[lang])}</p>
      {participants.length > 0 && (
        <p class="moment-note">
          {w.participants} {participants.map((one) => one[lang]).join(', ')}
        </p>
      )}
      {quotes.map((quote) => (
        <p key={quote.text}>
          « {quote.text} », {quote.by[lang]}.
        </p>
      ))}
      {notes.map((note) => (
        <p key={note.said.fr}>{note.said[lang]}</p>
      ))}
      {rivalDates.map((rival) => (
        <p key={rival.date} class="moment-note">
          {w.rivalDate(formatPartialDate(rival.date, lang), rival.source.name)}
        </p>
      ))}
      <Cited visit={visit} sources={step.sources} />
    </li>
  );
}

function StepDate({ visit, step }: { visit: Visit; step: RecordedStep }) {
  const { lang } = visit;
  if (step.at !== null) return <time datetime={step.at.toISOString()}>{formatInstant(step.at, lang)}</time>;
  if (step.dateWords !== null) return <>{step.dateWords[lang]}</>;
  return <Day visit={visit} date={step.knownDate} />;
}

function stepNames(steps: readonly Step[], lang: Lang): string {
  return steps.map((one) => lowered(eventNames[one.event][lang])).join(', ');
}

function lowered(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}

/** From a candidature to what follows its label: for everybody its commitments, for its team and the office what waits for them. */
export function LifeLinks({
  visit,
  candidature,
  hasSources,
}: {
  hasSources: boolean;
  visit: Visit;
  candidature: Candidature;
}) {
  const { lang, viewer } = visit;
  const { slug, standing, organisationId } = candidature;
  const lasts = isFollowed(candidature);
  if (!lasts && standing !== 'historical') return null;
  const ours = may(viewer, labelPermissions, 'candidature.edit', organisationId);
  const recordsPast = standing === 'historical' && mayInstruct(viewer);
  const isExample = standing === 'rehearsal' && candidature.call.slug === noCallSlug;
  const links = [
    { path: `/candidatures/${slug}/engagements`, said: inLang(engagementWords, lang).title },
    { path: `/candidatures/${slug}/suivi`, said: inLang(followUpWords, lang).title },
    ...(recordsPast && pastMoves(candidature.state).length > 0
      ? [{ path: `/labels/anterieurs/${slug}`, said: pastWords.addStep[lang] }]
      : []),
    ...(recordsPast && hasSources
      ? [{ path: `/labels/anterieurs/${slug}/engagement`, said: pastWords.addCommitment[lang] }]
      : []),
    ...(ours && lasts
      ? [{ path: `/candidatures/${slug}/dossier/observations`, said: inLang(noticeWords, lang).title }]
      : []),
    ...(ours && mayAskRenewal(candidature)
      ? [{ path: `/candidatures/${slug}/renouvellement`, said: inLang(renewalWords, lang).title }]
      : []),
    ...(may(viewer, lifePermissions, 'label.act') && lasts && !isExample
      ? [
          { path: `/instruction/${slug}/audit`, said: inLang(auditWords, lang).title },
          { path: `/decisions/${slug}`, said: inLang(decisionWords, lang).title },
          { path: `/instruction/${slug}/label`, said: inLang(labelActWords, lang).title },
        ]
      : []),
  ];
  return (
    <ul class="row">
      {offered(visit.ctx, links).map(({ path, said }) => (
        <li key={path}>
          <a href={visit.href(path)}>{said}</a>
        </li>
      ))}
    </ul>
  );
}

/** GET /candidatures/:slug: what everybody may know. The content of a draft, and of a filed version, is not here. */
export const showCandidature: Screen = async (visit) => {
  const announced = await announcedAt(visit);
  if (announced) {
    const known = await findKnownCandidature(visit.ctx, eyesOf(visit.viewer), announced.slug);
    if (!known || known.isExternal) return announcedPage(visit, announced);
    const { actions, body } = await recordPage(visit, known, true);
    const isLabelled = withValidity(known, visit.ctx.now()).isInForce;
    const grant = isLabelled && (
      <GrantLine visit={visit} candidature={known} decisions={await readDecisions(visit.ctx, [known.id])} />
    );
    if (publicStates.includes(known.state)) return announcedPage(visit, announced, { actions, body, grant });
    const votes = await citedDeliberations(visit.ctx, `label/candidature/${known.id}`);
    const council = votes.length > 0 && <CouncilSupport visit={visit} deliberations={votes} />;
    return announcedPage(visit, announced, { actions, body: council });
  }
  const candidature = await knownCandidature(visit);
  if (candidature.isExternal) return redirect(visit, `/candidatures/${candidature.slug}/dossier`);
  return page(visit, await recordPage(visit, candidature, false));
};

async function pageActions(
  visit: Visit,
  candidature: Candidature,
  isLabelled: boolean,
  isAnnounced: boolean,
): Promise<PageAction[]> {
  const { lang, viewer } = visit;
  const { slug, organisationId, standing, state } = candidature;
  const ours = may(viewer, labelPermissions, 'candidature.edit', organisationId);
  if (isAnnounced && !ours && !publicStates.includes(state)) return [];
  return [
    await correctionAction(visit, candidature),
    ours && { path: `/candidatures/${slug}/dossier`, label: labelWords.openDossier[lang], main: true },
    ours &&
      standing !== 'historical' && {
        path: announcementPath(slug),
        label: campaignWords[isAnnounced ? 'edit' : 'announce'][lang],
      },
    isLabelled && {
      path: `/programme/territoires/${candidature.renews ?? slug}`,
      label: caseWords.results[lang],
      main: true,
    },
    { path: `/candidatures/${slug}/fil`, label: dossierNavWords.thread[lang] },
  ];
}

async function recordPage(
  visit: Visit,
  candidature: Candidature,
  isAnnounced: boolean,
): Promise<PageOptions> {
  const { ctx, lang } = visit;
  const w = inLang(labelWords, lang);
  const isPublic = (await findKnownCandidature(ctx, publicEyes, candidature.slug)) !== null;
  const map = await onTheMap(ctx, candidature, eyesOf(visit.viewer));
  const history = await candidatureHistory(ctx, candidature.id);
  const waivers = await listWaivers(ctx, candidature.id);
  const deposits = await listDeposits(ctx, candidature.id);
  const subject = `label/candidature/${candidature.id}`;
  const deliberations = await citedDeliberations(ctx, subject);
  const commitments = await followUpWithResolutions(ctx, candidature);
  const decisions = await readDecisions(ctx, [candidature.id]);
  const isLabelled = (await grantedLabels(ctx, candidature.slug)).length > 0;
  const ours = may(visit.viewer, labelPermissions, 'candidature.edit', candidature.organisationId);
  const hasSources = mayInstruct(visit.viewer) && (await pastSources(ctx, candidature)).length > 0;
  const isPast = candidature.standing === 'historical';
  const steps = history.flatMap((item) => (item.kind === 'known' ? item.step : []));
  const days = steps.flatMap((one) => dayOf(one) ?? []);
  const team = await teamSection(visit, candidature, days, isAnnounced);
  const standing = await standingSection(visit, candidature, steps, isLabelled);
  const council = <CouncilSupport visit={visit} deliberations={deliberations} />;
  const pledges = <PublicCommitments visit={visit} published={commitments} />;
  const decided = <PublicDecisions {...{ visit, candidature, decisions, ours }} />;
  return {
    title: candidature.title[lang],
    description: candidature.about[lang] || candidature.title[lang],
    crumbs: [{ path: '/candidatures', label: w.candidatures }],
    heading: {
      kicker: candidature.call.slug !== noCallSlug && (
        <AreaLink visit={visit} path={`/appels/${candidature.call.slug}`}>
          {candidature.call.name[lang]}
        </AreaLink>
      ),
    },
    actions: await pageActions(visit, candidature, isLabelled, isAnnounced),
    body: (
      <>
        {!isPast && !isAnnounced && <StandingNotice visit={visit} candidature={candidature} />}
        {!isPublic && <Notice kind="info" text={openingWords.onlyYou[lang]} />}
        <div class="columns">
          <Case visit={visit} candidature={candidature} map={map} />
          {isPast ? standing : team}
        </div>
        <div class="columns">
          {deliberations.length > 0 && council}
          {isPast ? await groupStances(visit, subject) : standing}
        </div>
        {!isAnnounced && (await visit.site.publishedReview?.(visit, candidature))}
        {commitments.length > 0 && pledges}
        {isPast && team}
        <LifeLinks hasSources={hasSources} visit={visit} candidature={candidature} />
        {ours
          ? decided
          : notified(decisions).length > 0 && <Fold title={caseWords.decision[lang]}>{decided}</Fold>}
        <Fold title={caseWords.procedure[lang]} open={isPast && mayInstruct(visit.viewer)}>
          {isPast && <StandingNotice visit={visit} candidature={candidature} />}
          <section aria-labelledby="history">
            <h2 id="history">{w.history}</h2>
            <History visit={visit} history={history} parameters={candidature.call.content.parameters} />
          </section>
          {deliberations.length === 0 && council}
          {commitments.length === 0 && pledges}
          <Criteria visit={visit} candidature={candidature} waivers={waivers} />
          <Deposits visit={visit} deposits={deposits} />
          <Corrections visit={visit} corrections={await correctionsOn(ctx, visit.path)} mayEdit={false} />
        </Fold>
        {deliberations.length > 0 && <MarksKey visit={visit} />}
      </>
    ),
  };
}

/** A past application's dossier is not known, so its page gives what the groups said beside the vote. */
async function groupStances(visit: Visit, subject: string): Promise<VNode | null> {
  const debated = (await deliberationsOf(visit.ctx, subject)).find((one) => one.positions.length > 0);
  return debated ? <GroupStances visit={visit} deliberation={debated} /> : null;
}

function dayOf(step: RecordedStep): string | null {
  return step.at === null ? step.knownDate : civilDay(step.at);
}

/** When the label was given, where it stands today, and what is awaited. */
async function standingSection(
  visit: Visit,
  candidature: Candidature,
  steps: readonly RecordedStep[],
  isLabelled: boolean,
): Promise<VNode> {
  const { ctx, lang } = visit;
  const w = inLang(caseWords, lang);
  const file = candidature.standing === 'historical' ? null : await fileNow(ctx, candidature.slug);
  const renewed = candidature.renews === null ? null : await findCandidature(ctx, candidature.renews);
  const grant = steps.find((one) => one.event === 'labelled');
  const grantedOn = grant ? dayOf(grant) : null;
  return (
    <section class="stack" data-gap="small" aria-labelledby="standing">
      <h2 id="standing">{isLabelled ? w.label : w.status}</h2>
      <div class="panel">
        <p class="row">
          <StateBadge visit={visit} candidature={candidature} />{' '}
          <StandingBadge visit={visit} candidature={candidature} />
        </p>
        {(isLabelled || renewed !== null) && <LabelToday {...{ visit, candidature, renewed, grantedOn }} />}
        {file && <ExpectedLine visit={visit} expected={publicExpectations(file.expected)} />}
        <CommitteeDay visit={visit} day={await committeeDay(ctx, candidature)} />
        {isLabelled && hasArea(ctx, 'labels') && <CredentialLink visit={visit} slug={candidature.slug} />}
      </div>
    </section>
  );
}

/** The office corrects a past label; a team's lead corrects its title and its territory. */
async function correctionAction({ ctx, viewer, lang }: Visit, candidature: Candidature): Promise<PageAction> {
  const { slug, standing, organisationId } = candidature;
  if (standing === 'historical')
    return mayInstruct(viewer) && { path: correctionPath(slug), label: pastWords.correct[lang] };
  const isLead = !candidature.isExternal && may(viewer, labelPermissions, 'candidature.file', organisationId);
  return (
    isLead &&
    (await mayCorrectOpening(ctx, candidature)) && {
      path: `/candidatures/${slug}/intitule`,
      label: recordWords.editTitle[lang],
    }
  );
}

type CriteriaProps = { visit: Visit; candidature: Candidature; waivers: readonly Waiver[] };

function Criteria({ visit, candidature, waivers }: CriteriaProps) {
  const { lang } = visit;
  const w = inLang(labelWords, lang);
  if (candidature.call.slug === noCallSlug) return null;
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
          <Fact key={one.number} term={w.deposit(one.number)}>
            <time datetime={one.at.toISOString()}>{formatInstant(one.at, lang)}</time>
            <Fingerprint lang={visit.lang} sha256={one.sha256} />
          </Fact>
        ))}
      </dl>
    </section>
  );
}

/** GET /sujets/label/candidature/:id: where the opaque reference that lower modules keep leads. */
export const redirectCandidature: Screen = async (visit) => {
  const all = await listCandidatures(visit.ctx, eyesOf(visit.viewer));
  const { slug } = found(all.find((one) => one.id === visit.params['id']));
  return redirect(visit, `/candidatures/${slug}`);
};
