// A followed plan as the office and the next candidature read it. It is plain data, so that an audit can keep it.
import type { Value } from '#kit/blocks/value.ts';
import type { ActionState } from './progress.rules.ts';

export type OutcomeSums = Readonly<Record<'planned' | 'spent' | 'due' | 'received', Value>>;

export interface OutcomeTarget {
  readonly wording: string;
  readonly value: number;
  readonly result: number | null;
}

export interface OutcomeRow {
  readonly title: string;
  /** Null for the running costs. */
  readonly state: ActionState | null;
  readonly whole: OutcomeSums;
  readonly targets: readonly OutcomeTarget[];
}

export interface PlanOutcome {
  readonly day: string;
  /** The territory's own site, if the records come from it. */
  readonly site: string | null;
  /** `actions` leaves out the dropped ones. */
  readonly counts: Readonly<Record<'actions' | 'onCourse' | 'late' | 'silent' | 'dropped', number>>;
  readonly year: number;
  readonly ofYear: OutcomeSums;
  readonly whole: OutcomeSums;
  readonly rows: readonly OutcomeRow[];
  readonly targets: readonly OutcomeTarget[];
}
