import type { OutcomeSums, OutcomeTarget, PlanOutcome } from '../../../model/plan-outcome.rules.ts';
import type { ActionState, PlanProgress, TargetProgress } from '../../../model/progress.rules.ts';
import { progressSums, reviewedYear } from '../sums.rules.ts';

function sumsOf(progress: PlanProgress, year: number | null): OutcomeSums {
  const { planned, spent, due, received } = progressSums(progress, year);
  return { planned, spent, due, received };
}

function targetsOf(all: readonly TargetProgress[]): OutcomeTarget[] {
  return all.flatMap(({ target: { wording, value }, result }) =>
    value === null ? [] : { wording, value, result },
  );
}

/** Null for a plan without actions. */
export function outcomeOf(progress: PlanProgress, site: string | null): PlanOutcome | null {
  if (progress.actions.length === 0) return null;
  const rows = progress.actions.map((one) => ({
    title: one.action.title,
    state: one.action.isRunningCosts ? null : one.state,
    whole: sumsOf({ ...progress, actions: [one], funders: [] }, null),
    targets: targetsOf(one.targets),
  }));
  const count = (state: ActionState): number => rows.filter((row) => row.state === state).length;
  const { actions, onCourse } = progressSums(progress, null);
  const counts = { actions: actions.amount ?? 0, onCourse: onCourse.amount ?? 0 };
  const year = reviewedYear(progress);
  return {
    day: progress.day,
    site,
    counts: { ...counts, late: count('late'), silent: count('silent'), dropped: count('dropped') },
    year,
    ofYear: sumsOf(progress, year),
    whole: sumsOf(progress, null),
    rows,
    targets: targetsOf(progress.targets),
  };
}
