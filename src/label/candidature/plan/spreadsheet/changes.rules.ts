// The differences between two plans, and how an import is taken back.
import { isDeepStrictEqual } from 'node:util';
import { type FundingLine, fundingStates, type Plan } from '../../../model/plan.rules.ts';
import { type FundingDraft, type PlanChange, type PlanDraft, planFaults, planYears } from '../draft.rules.ts';

interface Identified {
  readonly id: string;
}

function changed<Row extends Identified>(before: readonly Row[], after: readonly Row[]): Row[] {
  const stored = new Map(before.map((row) => [row.id, row]));
  return after.filter((row) => !isDeepStrictEqual(stored.get(row.id), row));
}

function removed(before: readonly Identified[], after: readonly Identified[]): string[] {
  const kept = new Set(after.map(({ id }) => id));
  return before.map(({ id }) => id).filter((id) => !kept.has(id));
}

export function changesBetween(before: PlanDraft, after: PlanDraft): PlanChange[] {
  return [
    ...(isDeepStrictEqual(before.head, after.head) ? [] : [{ kind: 'head', head: after.head } as const]),
    ...changed(before.actions, after.actions).map((action) => ({ kind: 'action', action }) as const),
    ...changed(before.funding, after.funding).map((line) => ({ kind: 'funding', line }) as const),
    ...changed(before.targets, after.targets).map((target) => ({ kind: 'target', target }) as const),
    ...removed(before.targets, after.targets).map((id) => ({ kind: 'remove', of: 'target', id }) as const),
    ...removed(before.funding, after.funding).map((id) => ({ kind: 'remove', of: 'funding', id }) as const),
    ...removed(before.actions, after.actions).map((id) => ({ kind: 'remove', of: 'action', id }) as const),
  ];
}

/** Its state comes from a request, a letter or a vote in Totem. */
export function hasEvidence({ state, isStatedByTeam }: FundingLine): boolean {
  return state !== 'planned' && !isStatedByTeam;
}

/** The plan as it will read once `after` is stored. A line keeps its evidence while its amount stays. */
export function previewedPlan(plan: Plan, after: PlanDraft): Plan {
  const funding = after.funding.map(({ statedState, statedDay, mayBeNamed, ...line }): FundingLine => {
    const stored = plan.funding.find(({ id }) => id === line.id);
    const isProven = stored && hasEvidence(stored) && stored.amount.totalCents === line.amount.totalCents;
    if (isProven && fundingStates.indexOf(stored.state) >= fundingStates.indexOf(statedState))
      return { ...stored, ...line };
    const isStatedByTeam = statedState !== 'planned';
    return { ...line, state: statedState, stateDay: statedDay, isStatedByTeam, isNamedInPublic: mayBeNamed };
  });
  const { head, actions, targets } = after;
  return {
    ...plan,
    ambition: head.ambition,
    priorities: head.priorities,
    years: planYears(after),
    actions,
    targets,
    funding,
  };
}

/** The records of `plan` that `other` lacks or holds otherwise. */
export function differingPart(plan: PlanDraft, other: PlanDraft): PlanDraft {
  return {
    head: plan.head,
    actions: changed(other.actions, plan.actions),
    funding: changed(other.funding, plan.funding),
    targets: changed(other.targets, plan.targets),
  };
}

/** The records that an import changed, before and after it. */
export interface ImportRecord {
  readonly before: PlanDraft;
  readonly after: PlanDraft;
}

/** A field goes back unless it was edited since. */
function withFieldsBack<Row extends object>(before: Row, after: Row, current: Row): Row {
  const keys = Object.keys(before) as (keyof Row)[];
  const unedited = keys.filter((key) => isDeepStrictEqual(current[key], after[key]));
  return { ...current, ...Object.fromEntries(unedited.map((key) => [key, before[key]])) };
}

/** A state is that of one funder and one total, so these go back together. They stay if a letter or a vote has come since. */
function withLineBack(
  before: FundingDraft,
  after: FundingDraft,
  current: FundingDraft,
  isEvidenced: boolean,
): FundingDraft {
  const hasTerms = (one: FundingDraft, other: FundingDraft): boolean =>
    one.funder === other.funder &&
    one.kind === other.kind &&
    one.amount.totalCents === other.amount.totalCents;
  const line = withFieldsBack(before, after, current);
  const { funder, kind, amount, statedState, statedDay } = current;
  if (isEvidenced && !hasTerms(line, current))
    return { ...line, funder, kind, amount, statedState, statedDay };
  return hasTerms(line, before) ? line : { ...line, statedState, statedDay };
}

function withRowsBack<Row extends Identified>(
  [before, after, current]: readonly (readonly Row[])[],
  isInUse: (id: string) => boolean,
  withRowBack: (before: Row, after: Row, current: Row) => Row = withFieldsBack,
): Row[] {
  const find = (rows: readonly Row[] | undefined, id: string): Row | undefined =>
    rows?.find((row) => row.id === id);
  const kept = (current ?? []).flatMap((row) => {
    const former = find(before, row.id);
    const imported = find(after, row.id);
    if (!imported) return [row];
    if (former) return [withRowBack(former, imported, row)];
    return isDeepStrictEqual(row, imported) && !isInUse(row.id) ? [] : [row];
  });
  return [...kept, ...(before ?? []).filter(({ id }) => !find(after, id) && !find(current, id))];
}

/**
 * Takes an import back, and spares what was done since: an edited field, an added line that was edited or is now
 * used, and a line that would no longer be valid. `evidenced` are the funding lines that have a letter or a vote,
 * and `followed` the records that have news.
 */
export function undoChanges(
  { before, after }: ImportRecord,
  current: PlanDraft,
  evidenced: ReadonlySet<string>,
  followed: ReadonlySet<string> = new Set(),
): PlanChange[] {
  const plans = [before, after, current];
  const funding = withRowsBack(
    plans.map((plan) => plan.funding),
    (id) => evidenced.has(id) || followed.has(id),
    (former, imported, line) => withLineBack(former, imported, line, evidenced.has(line.id)),
  );
  const targets = withRowsBack(
    plans.map((plan) => plan.targets),
    (id) => followed.has(id),
  );
  const links = new Set([...funding, ...targets].map(({ actionId }) => actionId));
  const restored = withRowsBack(
    plans.map((plan) => plan.actions),
    (id) => links.has(id) || followed.has(id),
  );
  const head = withFieldsBack(before.head, after.head, current.head);
  const changesWith = (actions: PlanDraft['actions']): PlanChange[] => {
    const priorities = [
      ...new Set([...head.priorities, ...actions.flatMap(({ priority }) => priority ?? [])]),
    ];
    const isLinked = (id: string | null): boolean =>
      id === null || actions.some((action) => action.id === id);
    return changesBetween(current, {
      head: { ...head, priorities },
      actions,
      funding: funding.map((line) => (isLinked(line.actionId) ? line : { ...line, actionId: null })),
      targets: targets.filter(({ actionId }) => isLinked(actionId)),
    });
  };
  const faulty = new Set(planFaults(current, changesWith(restored)).map(({ id }) => id));
  return changesWith(
    restored.flatMap((action) =>
      faulty.has(action.id) ? current.actions.filter(({ id }) => id === action.id) : [action],
    ),
  );
}
