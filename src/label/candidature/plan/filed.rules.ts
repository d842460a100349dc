// What a filed version keeps of the plan.
import type { Plan } from '../../model/plan.rules.ts';

/** The commitments and the board are filed in any case, and do not make a plan alone. */
function isStarted({ ambition, priorities, actions, funding, posts, place }: Plan): boolean {
  const hasYears = funding.some((line) => Object.keys(line.amount.byYear).length > 0);
  return (
    ambition !== '' || priorities.length + actions.length + posts.length > 0 || place !== null || hasYears
  );
}

/** Null until the team has started it. An erasure does not reach a filed version, so it holds no name and no portrait. */
export function filedPlan(plan: Plan): Plan | null {
  if (!isStarted(plan)) return null;
  return { ...plan, posts: plan.posts.map((post) => ({ ...post, name: null, portrait: null })) };
}
