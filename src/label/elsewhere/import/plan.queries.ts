// What an import would change in the plan. The file's plan replaces the draft's, and a file without one leaves it as it is.
import { isDeepStrictEqual } from 'node:util';
import { nameBasedId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import {
  type PlanChange,
  type PlanDraft,
  planFaults,
  withChanges,
} from '../../candidature/plan/draft.rules.ts';
import { filedPlan } from '../../candidature/plan/filed.rules.ts';
import { readPlan, readPlanDraft } from '../../candidature/plan/queries.ts';
import { readLocalTeam } from '../../candidature/plan/team/queries.ts';
import type { LocalTeam } from '../../candidature/plan/team/rules.ts';
import { isSecured, type Plan } from '../../model/plan.rules.ts';

export interface PlanImport {
  readonly content: Plan;
  readonly before: Plan | null;
  readonly changes: readonly PlanChange[];
  /** The place's picture is still the file's, which must be encoded again. */
  readonly team: LocalTeam;
}

/** The evidence that the file does not bring stays on the territory's site, so each state is also stated. */
function changesOf(plan: Plan, draft: PlanDraft, localIds: ReadonlyMap<string, string>): PlanChange[] {
  const localAction = (id: string | null): string | null => id && nameBasedId(`imported-action/${id}`);
  const actions = plan.actions.map((action) => ({ ...action, id: localAction(action.id) ?? '' }));
  const actionIds = actions.map(({ id }) => id);
  const first = plan.years[0];
  const last = plan.years.at(-1);
  const period = first && last ? { first, last } : null;
  const funding = plan.funding.flatMap(({ state, stateDay, isStatedByTeam: _, isNamedInPublic, ...line }) => {
    const id = localIds.get(line.id);
    if (!id) return [];
    const mayBeNamed = isNamedInPublic && !isSecured({ state });
    return {
      ...line,
      id,
      actionId: localAction(line.actionId),
      statedState: state,
      statedDay: stateDay,
      mayBeNamed,
    };
  });
  const targets = plan.targets.flatMap((target) => {
    const id = localIds.get(target.id);
    return id ? { ...target, id, actionId: localAction(target.actionId) } : [];
  });
  const removed = draft.actions.filter(({ id }) => !actionIds.includes(id));
  return [
    ...removed.map(({ id }): PlanChange => ({ kind: 'remove', of: 'action', id })),
    { kind: 'head', head: { ambition: plan.ambition, priorities: plan.priorities, period } },
    ...actions.map((action): PlanChange => ({ kind: 'action', action })),
    { kind: 'order', actionIds },
    ...funding.map((line): PlanChange => ({ kind: 'funding', line })),
    ...targets.map((target): PlanChange => ({ kind: 'target', target })),
  ];
}

/** A post that was imported before keeps the holder who was named here. */
function teamOf({ posts, place }: Plan, stored: LocalTeam): LocalTeam {
  const imported = posts.map(({ name: _name, portrait: _portrait, ...post }) => {
    const id = nameBasedId(`imported-post/${post.id}`);
    const before = stored.posts.find((one) => one.id === id);
    return { name: null, portrait: null, isLeader: false, source: null, ...before, ...post, id };
  });
  if (posts.length === 0 && place === null) return stored;
  return { posts: imported, place, building: place?.name === stored.place?.name ? stored.building : null };
}

function withoutPictureHash({ place, ...team }: LocalTeam): object {
  return {
    ...team,
    place: place && { ...place, picture: place.picture && { ...place.picture, sha256: '' } },
  };
}

/** `localIds` gives this site's id for each commitment of the file that is imported. */
export async function readPlanImport(
  ctx: Ctx,
  candidatureId: string,
  content: Plan | undefined,
  localIds: ReadonlyMap<string, string>,
): Promise<PlanImport | 'left_out' | null> {
  if (!content) return null;
  const { head, actions, funding, targets } = await readPlanDraft(ctx, candidatureId);
  const draft = { head, actions, funding, targets };
  const changes = changesOf(content, draft, localIds);
  // Letters and notes may add commitments beyond the plan's limits, and all of them are imported before the plan.
  const faults = planFaults(draft, changes).filter(
    ({ code }) => code !== 'TOO_MANY_FUNDERS' && code !== 'TOO_MANY_TARGETS',
  );
  if (faults.length > 0) return 'left_out';
  const stored = await readLocalTeam(ctx, candidatureId);
  const team = teamOf(content, stored);
  const isSameTeam = isDeepStrictEqual(withoutPictureHash(team), withoutPictureHash(stored));
  if (isSameTeam && isDeepStrictEqual(withChanges(draft, changes), draft)) return null;
  return { content, before: filedPlan(await readPlan(ctx, candidatureId)), changes, team };
}
