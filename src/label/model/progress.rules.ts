// Where a labelled plan stands on a day. The team's page, the yearly review, the office and the summary all read it.
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { FundingLine, Plan, PlanAction, PlanTarget } from './plan.rules.ts';

/** What the team or an action's lead says. */
export const reportedStates = ['upcoming', 'underWay', 'late', 'done', 'dropped'] as const;
export type ReportedState = (typeof reportedStates)[number];

/** `late` and `silent` are computed from the dates, and stand beside what was reported. */
export type ActionState = ReportedState | 'silent';

/** Integer cents. Null is unknown. */
export interface YearAmounts {
  readonly year: number;
  readonly filedCents: number | null;
  readonly plannedCents: number | null;
  /** Spent on an action, or received from a funder. */
  readonly actualCents: number | null;
}

export interface TargetProgress {
  readonly target: PlanTarget;
  /** Null if it was added after the filing. */
  readonly filed: PlanTarget | null;
  readonly result: number | null;
  readonly resultDay: string | null;
  /** Totem counted the result, and nobody typed it. */
  readonly isCounted: boolean;
}

export interface ActionProgress {
  /** As it stands. For one that was removed, as it was filed. */
  readonly action: PlanAction;
  /** Null if it was added after the filing. */
  readonly filed: PlanAction | null;
  readonly state: ActionState;
  readonly reportedState: ReportedState | null;
  readonly expectedEnd: PartialDate | null;
  readonly years: readonly YearAmounts[];
  readonly targets: readonly TargetProgress[];
  readonly lastNews: { readonly day: string; readonly text: string } | null;
}

export interface FunderProgress {
  /** As it stands. For one that was withdrawn, as it was filed. */
  readonly line: FundingLine;
  /** Null if it was added after the filing. */
  readonly filed: FundingLine | null;
  readonly isWithdrawn: boolean;
  readonly years: readonly YearAmounts[];
  /** What was received in no stated year, such as a delivery that an earlier release stored. */
  readonly undatedCents: number | null;
}

export interface PlanChange {
  readonly day: string;
  readonly reason: string;
  /** The title of the action, or the name of the funder. Null for the plan as a whole. */
  readonly subject: string | null;
}

/** It is private: a public reader gets only what the team has published. */
export interface PlanProgress {
  readonly day: string;
  /** Null for a label whose filed version has no plan. */
  readonly filed: Plan | null;
  readonly current: Plan;
  readonly actions: readonly ActionProgress[];
  readonly funders: readonly FunderProgress[];
  /** The plan's main targets. */
  readonly targets: readonly TargetProgress[];
  readonly changes: readonly PlanChange[];
}
