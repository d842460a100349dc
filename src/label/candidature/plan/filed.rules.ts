// What a filed version keeps of the plan.
import type { Plan } from '../../model/plan.rules.ts';

/** The commitments and the board are filed in any case. They make a plan once a line has years, or is not yet a pledge. */
function isStarted({ ambition, priorities, actions, funding, posts, place }: Plan): boolean {
  const hasPlannedLine = funding.some(
    ({ amount, state, funderKind }) =>
      Object.keys(amount.byYear).length > 0 ||
      state === 'asked' ||
      (state === 'planned' && funderKind !== 'council'),
  );
  return (
    ambition !== '' ||
    priorities.length + actions.length + posts.length > 0 ||
    place !== null ||
    hasPlannedLine
  );
}

/** Null until the team has started it. An erasure does not reach a filed version, so it holds no name and no portrait. */
export function filedPlan(plan: Plan): Plan | null {
  if (!isStarted(plan)) return null;
  return { ...plan, posts: plan.posts.map((post) => ({ ...post, name: null, portrait: null })) };
}
