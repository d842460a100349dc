import type { Target } from '#evidence/public.ts';
import { newId } from '#kit/base/ids.ts';
import { assert } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { noAmount, type PlanChange } from '../../candidature/plan/draft.rules.ts';
import { readPlanDraft } from '../../candidature/plan/queries.ts';
import { writePlan } from '../../candidature/plan/store.actions.ts';
import type { CallContent } from '../../model/call-content.rules.ts';
import { directoryPrefix } from '../../model/definitions.rules.ts';
import type { TargetProgress } from '../../model/progress.rules.ts';
import { readPlanProgress } from './queries.ts';

/** Its result is the starting value. A value that was reached is left for the team to set again. */
function carriedTarget(
  { target, result }: TargetProgress,
  id: string,
  indicator: Target | undefined,
): PlanChange[] {
  const { value, startValue } = target;
  if (value === null) return [];
  const isReached = result !== null && (value < (startValue ?? 0) ? result <= value : result >= value);
  return [
    {
      kind: 'target',
      target: { ...target, id, startValue: result, value: isReached ? null : value, due: null },
      indicator,
    },
  ];
}

/** Starts a renewal's plan from the last one, without its done and dropped actions. Dates and money belong to the earlier period. */
export async function carryPlan(
  ctx: Ctx,
  tx: Tx,
  copy: { from: string; to: string; by: string; content: CallContent },
): Promise<void> {
  const at = ctx.now();
  const reader = { ...ctx, db: readOnly(tx) };
  const last = await readPlanProgress(reader, copy.from, civilDay(at));
  const { commitments, details } = await readPlanDraft(reader, copy.from);
  // The new call may no longer ask for one of the last call's figures.
  const indicatorOf = ({ target: { id } }: TargetProgress): Target | undefined => {
    const target = commitments.get(id)?.target ?? details[id]?.indicator;
    const isAsked = copy.content.indicators.some(({ key }) => key === target?.indicator);
    return isAsked || target?.indicator.startsWith(directoryPrefix) ? target : undefined;
  };
  const { ambition, priorities } = last.current;
  const unfinished = last.actions.filter(({ state }) => state !== 'done' && state !== 'dropped');
  const blank = { start: null, end: null, cost: noAmount, finding: null };
  const changes: PlanChange[] = [
    { kind: 'head', head: { ambition, priorities, period: null } },
    ...unfinished.map(({ action }): PlanChange => ({ kind: 'action', action: { ...action, ...blank } })),
    ...[last, ...unfinished]
      .flatMap(({ targets }) => targets)
      .flatMap((one) => carriedTarget(one, newId(at), indicatorOf(one))),
  ];
  const written = await writePlan(tx, { candidatureId: copy.to, at, addedBy: `person/${copy.by}` }, changes);
  assert(written.ok, 'a part of a stored plan is a valid plan');
}
