import { commitmentsOf } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { fundingOf, isFunding, targetOf } from './commitment.rules.ts';
import type { PlanChange, PlanRecordKind } from './draft.rules.ts';
import { readActions, type StoredPlan } from './queries.ts';

export interface RemovedRecord {
  readonly id: string;
  readonly kind: PlanRecordKind;
  readonly title: string;
  /** They bring it back, an action with the targets that left with it. */
  readonly changes: readonly PlanChange[];
}

/** The removed actions and the withdrawn commitments, without their links to what is no longer in the plan. */
export async function readRemoved(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  { head, actions, details }: StoredPlan,
): Promise<RemovedRecord[]> {
  const subject = `label/candidature/${candidatureId}`;
  const kept = new Set((await commitmentsOf(ctx, subject)).map(({ id }) => id));
  const withdrawn = (await commitmentsOf(ctx, subject, { withdrawn: true })).filter(
    ({ id }) => !kept.has(id),
  );
  const removedActions = await readActions(ctx, candidatureId, true);
  const leftWith = (id: string): string | undefined =>
    removedActions.find((action) => details[id]?.leftWithAction && details[id].actionId === action.id)?.id;
  const ofActions = removedActions.map((action): RemovedRecord => {
    const priority = head.priorities.find((one) => one === action.priority) ?? null;
    const targets = withdrawn
      .filter(({ id }) => leftWith(id) === action.id)
      .map((one): PlanChange => ({ kind: 'target', target: targetOf(one, details[one.id] ?? {}) }));
    const changes: PlanChange[] = [{ kind: 'action', action: { ...action, priority } }, ...targets];
    return { id: action.id, kind: 'action', title: action.title, changes };
  });
  const ofCommitments = withdrawn
    .filter(({ id }) => !leftWith(id))
    .map((one): RemovedRecord => {
      const { id, owner, wording } = one;
      const actionId = actions.find((action) => action.id === details[id]?.actionId)?.id ?? null;
      const own = { ...details[id], actionId };
      return isFunding(one)
        ? { id, kind: 'funding', title: owner, changes: [{ kind: 'funding', line: fundingOf(one, own) }] }
        : {
            id,
            kind: 'target',
            title: wording.fr,
            changes: [{ kind: 'target', target: targetOf(one, own) }],
          };
    });
  return [...ofActions, ...ofCommitments];
}
