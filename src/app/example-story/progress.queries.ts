// Progress is read from the records and never stored, so an action counts wherever it was done.
import { sql } from 'kysely';
import { type CitedDeliberation, citedDeliberations } from '#council/public.ts';
import { cached, chainedRows } from '#journal/public.ts';
import { pointsOf } from '#jury/reviews/scale.rules.ts';
import { exampleId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { listDeposits } from '#label/candidature/candidatures/deposits.queries.ts';
import { findCandidature } from '#label/candidature/candidatures/queries.ts';
import { findAnswer } from '#label/candidature/dossier/draft.queries.ts';
import { teamLetters } from '#label/candidature/letters/requests/queries.ts';
import { cellName } from '#label/candidature/plan/cell-names.rules.ts';
import { readNews } from '#label/candidature/plan/news.queries.ts';
import { planPath } from '#label/candidature/plan/paths.rules.ts';
import { readPlan } from '#label/candidature/plan/queries.ts';
import { planSums } from '#label/candidature/plan/sums.rules.ts';
import { readDecisions } from '#label/examination/decisions/queries.ts';
import { type Review, sessionReviews } from '#label/examination/scoring/reviews.queries.ts';
import { examplePlanId } from '#label/example/plan.example.ts';
import type { CandidatureState } from '#label/model/candidature-states.rules.ts';
import type { Plan } from '#label/model/plan.rules.ts';
import { storySubject } from '#people/public.ts';
import { findingsPath } from '#register/observatory/findings/kept.rules.ts';
import {
  type ActionState,
  applicationId,
  applicationPath,
  applicationSlug,
  applicationSubject,
  beginningSubject,
  juryMeeting,
  type Progress,
  partnersKey,
  projectPath,
  scoreScale,
  talkPath,
} from './rules.ts';

const territoryId = exampleId('organisation/digital-grenoble');
/** As many as `example/announcement.json` has. */
const firstSupporters = 6;
const labelled: readonly CandidatureState[] = ['labelled_trial', 'in_audit', 'confirmed'];
const examined: readonly CandidatureState[] = ['advised', ...labelled];
const stopped: readonly CandidatureState[] = [
  'back_in_play',
  'suspended',
  'refused',
  'not_confirmed',
  'expired',
  'abandoned',
  'closed',
];

export const hasStory: (ctx: Ctx) => Promise<boolean> = cached({
  dependsOn: ['people/example'],
  load: async (ctx: Ctx) =>
    (await chainedRows(ctx, { subject: storySubject, events: ['example.loaded'] })).length > 0,
});

const cachedBeginning: (ctx: Ctx) => Promise<boolean> = cached({
  dependsOn: ['register/kept_finding', 'people/example'],
  load: async (ctx: Ctx) =>
    (await hasKeptFinding(ctx)) ||
    (await chainedRows(ctx, { subject: beginningSubject, events: ['example.loaded'] })).length > 0,
});

const cachedProgress: (ctx: Ctx) => Promise<Progress> = cached({
  dependsOn: ['register/kept_finding', 'label', 'council'],
  load: loadProgress,
});

/** Null for an instance that was not loaded with the story. */
export async function readProgress(ctx: Ctx): Promise<Progress | null> {
  return (await hasStory(ctx)) ? cachedProgress({ ...ctx, territory: undefined }) : null;
}

/** Much quicker to read than the progress, which no page but the story's own needs until then. */
export function isStoryBegun(ctx: Ctx): Promise<boolean> {
  return cachedBeginning({ ...ctx, territory: undefined });
}

async function loadProgress(ctx: Ctx): Promise<Progress> {
  const { state } = present(await findCandidature(ctx, applicationSlug), 'the story has its application');
  const hasKept = await hasKeptFinding(ctx);
  const filed = (await listDeposits(ctx, applicationId)).length;
  const plan = await readPlan(ctx, applicationId);
  const vote = await voteState(ctx);
  const beforeFiling = (one: ActionState): ActionState =>
    one.outcome === null && filed > 0 ? { ...one, outcome: 'skipped' } : one;
  const states: Progress['states'] = {
    finding: beforeFiling({
      outcome: hasKept ? { numbers: [], path: '/territoire' } : null,
      formPath: findingsPath,
      anchor: 'proposes',
    }),
    budget: budgetState(plan, filed > 0 || vote.outcome !== null),
    support: beforeFiling(await supportState(ctx)),
    vote: beforeFiling(vote),
    dossier: beforeFiling(await dossierState(ctx)),
    filing: {
      outcome:
        filed > 0
          ? { numbers: [], path: `${applicationPath}/depots/${filed}`, reader: 'territory-lead' }
          : null,
      formPath: `${applicationPath}/depot`,
      anchor: 'f-attests',
    },
    score: await scoreState(ctx, examined.includes(state)),
    decision: await decisionState(ctx, labelled.includes(state)),
    followUp: await followUpState(ctx, plan),
  };
  return { states, isStopped: stopped.includes(state) };
}

/** Whether a person kept a finding. The example's own have no author, or were given a title. */
async function hasKeptFinding({ db }: Ctx): Promise<boolean> {
  const { rows } = await sql`select 1 from journal.entry
    where subject = ${`register/kept_finding/${territoryId}`} and mandate_id is not null
      and event = 'territory_finding.kept'`.execute(db);
  return rows.length > 0;
}

/** An example that was loaded before release 0.12 has no plan. */
function budgetState(plan: Plan, isTooLate: boolean): ActionState {
  if (plan.actions.length === 0) return { outcome: 'skipped', formPath: null };
  const { costs, council, funding, years } = planSums(plan);
  const short = years.find(({ gap }) => (gap.amount ?? 0) > 0);
  const formPath = planPath(applicationSlug);
  if (!short) {
    const numbers = [costs, council, funding].map(({ amount }) => amount ?? 0);
    return { outcome: { numbers, path: talkPath, reader: 'territory-lead' }, formPath };
  }
  const line = plan.funding.find(({ id }) => id === examplePlanId(partnersKey));
  const gap = short.gap.amount ?? 0;
  return {
    outcome: isTooLate ? 'skipped' : null,
    formPath,
    anchor: line ? `f-${cellName(line.id, short.year)}` : 'financeurs',
    numbers: [gap, short.year, (line?.amount.byYear[short.year] ?? 0) + gap],
  };
}

async function dossierState(ctx: Ctx): Promise<ActionState> {
  const answer = await findAnswer(ctx, applicationId, 'directeur');
  const isAnswered = answer !== null && (answer.text.trim() !== '' || answer.blankReason !== null);
  return {
    outcome: isAnswered
      ? { numbers: [], path: `${applicationPath}/dossier/lecture`, reader: 'territory-lead' }
      : null,
    formPath: `${applicationPath}/dossier/questions/directeur`,
    anchor: 'f-text',
  };
}

async function supportState(ctx: Ctx): Promise<ActionState> {
  const letters = await teamLetters(ctx, applicationId);
  const signed = letters.filter(({ state }) => state === 'signed').length;
  const everSigned = letters.filter(({ version }) => version > 0).length;
  return {
    outcome: everSigned > firstSupporters ? { numbers: [signed], path: applicationPath } : null,
    formPath: '/lettres/',
  };
}

interface PendingVote {
  /** The meeting's. */
  readonly slug: string;
  readonly rank: number;
  readonly state: 'open' | 'closed';
  readonly hasBallot: boolean;
}

/** The latest public vote on the application whose result is not announced. */
export async function pendingVote({ db }: Ctx): Promise<PendingVote | null> {
  const { rows } = await sql<PendingVote>`
    select sitting.slug, item.rank, vote.state,
      exists (select from council.ballot where vote_id = vote.id) as "hasBallot"
    from council.vote as vote join council.item as item on item.id = vote.item_id
    join council.sitting as sitting on sitting.id = item.sitting_id
    where item.subject = ${applicationSubject} and sitting.standing = 'rehearsal' and sitting.state = 'opened'
      and vote.mode = 'public' and vote.state in ('open', 'closed')
    order by vote.opened_at desc, vote.id desc limit 1`.execute(db);
  const [vote] = rows;
  return vote && (vote.state === 'open' || vote.hasBallot) ? vote : null;
}

export async function adoptedResolution(ctx: Ctx): Promise<CitedDeliberation | undefined> {
  const all = await citedDeliberations(ctx, applicationSubject);
  return all.find(({ outcome, standing }) => outcome === 'adopted' && standing === 'rehearsal');
}

/** After a rejection nothing is pending, so the step is to do again. */
async function voteState(ctx: Ctx): Promise<ActionState> {
  const adopted = await adoptedResolution(ctx);
  if (adopted) {
    const { counts, slug } = adopted;
    const numbers = [counts.for, counts.against, counts.abstain].flatMap(({ value }) => value ?? []);
    return { outcome: { numbers, path: `/conseil/deliberations/${slug}` }, formPath: null };
  }
  const vote = await pendingVote(ctx);
  if (!vote) return { outcome: null, formPath: null };
  const path = `/conseil/seances/${vote.slug}`;
  return { outcome: vote.hasBallot ? { numbers: [], path } : null, formPath: `${path}/ma-place` };
}

/** The reviews of the application that still count. */
export async function storyReviews(ctx: Ctx): Promise<Review[]> {
  const all = await sessionReviews(ctx, exampleId(`session/${juryMeeting}`));
  return all.filter((one) => one.candidatureId === applicationId && one.withdrawnWhy === null);
}

/** Of one criterion, or of all. Null until a review with such a score is given. */
export function averageScore(reviews: readonly Review[], criterion?: string): number | null {
  const given = reviews.filter(({ state }) => state === 'given');
  const scores = given
    .flatMap(({ lines }) => lines)
    .filter((line) => criterion === undefined || line.criterion === criterion)
    .flatMap(({ score }) => score ?? []);
  if (scores.length === 0) return null;
  const sum = scores.reduce((total, kept) => total + pointsOf(kept, scoreScale), 0);
  return Math.round((10 * sum) / scores.length) / 10;
}

export async function isExpertRecused(ctx: Ctx): Promise<boolean> {
  const all = await sessionReviews(ctx, exampleId(`session/${juryMeeting}`));
  const own = all.filter(
    (one) => one.candidatureId === applicationId && one.expertId === exampleId('person/expert'),
  );
  return own.at(-1)?.withdrawnWhy === 'conflict';
}

async function scoreState(ctx: Ctx, isExamined: boolean): Promise<ActionState> {
  const reviews = await storyReviews(ctx);
  const own = reviews.find(({ expertId }) => expertId === exampleId('person/expert'));
  const formPath = own ? `/expertise/${own.assignmentId}` : null;
  const average = averageScore(reviews);
  if (average === null) {
    const isOver = isExamined || own?.state === 'given' || (await isExpertRecused(ctx));
    return { outcome: isOver ? 'skipped' : null, formPath };
  }
  const page = isExamined
    ? ({ path: `/decisions/${applicationSlug}`, reader: 'deciding-authority' } as const)
    : ({ path: formPath ?? '/expertise', reader: 'expert' } as const);
  return { outcome: { numbers: [average], ...page }, formPath };
}

async function decisionState(ctx: Ctx, isLabelled: boolean): Promise<ActionState> {
  const draft = (await readDecisions(ctx, [applicationId])).at(-1);
  return {
    outcome: isLabelled ? { numbers: [], path: applicationPath } : null,
    formPath: draft?.state === 'in_approval' ? `/decisions/${applicationSlug}` : null,
  };
}

async function followUpState(ctx: Ctx, { actions, years: [year] }: Plan): Promise<ActionState> {
  if (actions.length === 0 || !year) return { outcome: 'skipped', formPath: null };
  const hasNews = (await readNews(ctx, applicationId)).some(({ cents }) => cents !== null);
  const path = `${projectPath}?annee=${year}`;
  return { outcome: hasNews ? { numbers: [year], path, reader: 'territory-lead' } : null, formPath: path };
}
