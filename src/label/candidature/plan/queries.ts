import { sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { colleges } from '../../model/governance.rules.ts';
import type { FundingLine, Plan, PlanAction } from '../../model/plan.rules.ts';
import { type DossierCommitment, dossierCommitments, isCounted } from '../commitments/status.queries.ts';
import { findGovernance } from '../dossier/governance/queries.ts';
import { type CommitmentDetails, fundingOf, isFunding, targetOf } from './commitment.rules.ts';
import { type PlanDraft, type PlanHead, planYears } from './draft.rules.ts';
import { completedDetails } from './origin.queries.ts';
import { fundingStates } from './state.queries.ts';
import { readTeamAndPlace } from './team/queries.ts';

type Reader = Pick<Ctx, 'db'>;

export interface StoredPlan extends PlanDraft {
  /** Those of its funding lines and targets, by id. */
  readonly commitments: ReadonlyMap<string, DossierCommitment>;
  readonly details: Readonly<Record<string, CommitmentDetails>>;
}

async function readHead(ctx: Reader, candidatureId: string): Promise<PlanHead & Pick<StoredPlan, 'details'>> {
  const { rows } = await sql<PlanHead & Pick<StoredPlan, 'details'>>`
    select ambition, priorities, details,
      case when first_year is not null then jsonb_build_object('first', first_year, 'last', last_year) end as period
    from label.plan where candidature_id = ${candidatureId}`.execute(ctx.db);
  return rows[0] ?? { ambition: '', period: null, priorities: [], details: {} };
}

export async function readActions(
  ctx: Reader,
  candidatureId: string,
  areRemoved: boolean,
): Promise<PlanAction[]> {
  const { rows } = await sql<PlanAction>`
    select id, title, description, priority, lead, starts as start, ends as "end", cost,
      is_running_costs as "isRunningCosts", finding
    from label.plan_action where candidature_id = ${candidatureId} and (removed_at is not null) = ${areRemoved}
    order by position, id`.execute(ctx.db);
  return rows;
}

/** What the team entered, which `planFaults` and `writePlan` start from. A pledge that its council did not vote is left out. */
export async function readPlanDraft(ctx: Reader, candidatureId: string): Promise<StoredPlan> {
  const { details, ...head } = await readHead(ctx, candidatureId);
  const actions = await readActions(ctx, candidatureId, false);
  const commitments = (await dossierCommitments(ctx, candidatureId)).filter(isCounted);
  const actionIds = new Set(actions.map(({ id }) => id));
  const completed = await completedDetails(ctx, candidatureId, commitments.filter(isFunding), details);
  const detailsOf = ({ id }: DossierCommitment): CommitmentDetails => {
    const saved = completed[id] ?? {};
    return actionIds.has(saved.actionId ?? '') ? saved : { ...saved, actionId: null };
  };
  return {
    head,
    actions,
    funding: commitments.filter(isFunding).map((one) => fundingOf(one, detailsOf(one))),
    targets: commitments.filter((one) => !isFunding(one)).map((one) => targetOf(one, detailsOf(one))),
    commitments: new Map(commitments.map((one) => [one.id, one])),
    details,
  };
}

async function readFunding(ctx: Reader, candidatureId: string, draft: StoredPlan): Promise<FundingLine[]> {
  const commitments = draft.funding.map((line) => ({
    ...present(draft.commitments.get(line.id), 'a funding line is a commitment'),
    line,
  }));
  const states = await fundingStates(ctx, candidatureId, commitments);
  return draft.funding.map(({ statedState, statedDay, mayBeNamed, ...line }) => {
    const state = present(states.get(line.id), 'each funding line has a state');
    return { ...line, ...state };
  });
}

/** The plan as it stands today, which is private: the caller checks who may read it. It is empty if nobody began it. */
export async function readPlan(ctx: Reader, candidatureId: string): Promise<Plan> {
  const draft = await readPlanDraft(ctx, candidatureId);
  const governance = await findGovernance(ctx, candidatureId);
  return {
    ambition: draft.head.ambition,
    years: planYears(draft),
    priorities: draft.head.priorities,
    actions: draft.actions,
    targets: draft.targets,
    funding: await readFunding(ctx, candidatureId, draft),
    ...(await readTeamAndPlace(ctx, candidatureId)),
    board: colleges(governance?.content.seats ?? []).map(({ college, seats }) => ({ college, seats })),
  };
}
