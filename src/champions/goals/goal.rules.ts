import type { Said } from '#kit/base/i18n.ts';
import { evaluate, type Operator, type Truth } from '../evaluator/condition.rules.ts';
import { type Company, factsOf, measurerOf, type Reference } from '../metrics/measure.rules.ts';

export const goalFacts = ['headcount', 'turnover', 'raised', 'valuation'] as const;

/** So many champions newly past a threshold, by a year. */
export interface GoalContent {
  readonly title: Said;
  readonly target: number;
  readonly fact: (typeof goalFacts)[number];
  readonly op: Operator;
  readonly value: string;
  readonly startYear: number;
  readonly endYear: number;
  readonly source: string;
  readonly url: string | null;
}

export interface Goal extends GoalContent {
  readonly id: string;
}

export interface Progress {
  /** Past the threshold, and not known to have been so in the starting year. */
  readonly reached: number;
  /** Members with no public figure to compare. */
  readonly unknown: number;
}

/** A cohort's members against a goal. They must carry public facts only, since the counts are published. */
export function progressOf(
  goal: GoalContent,
  cohort: Reference & { selected: number },
  members: readonly Company[],
): Progress {
  const { fact, op, value, startYear } = goal;
  const meetsAt = (reference: Reference): ((company: Company) => Truth) => {
    const measure = measurerOf(fact, reference);
    return (company) => evaluate({ fact, op, value }, factsOf({ [fact]: measure(company) }));
  };
  const [now, atStart] = [meetsAt(cohort), meetsAt({ asOf: `${startYear}-12-31`, year: startYear })];
  return {
    reached: members.filter((one) => now(one) === true && atStart(one) !== true).length,
    unknown: cohort.selected - members.filter((one) => now(one) !== null).length,
  };
}
