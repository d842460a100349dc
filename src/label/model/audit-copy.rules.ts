import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { CommitmentStanding } from './commitment-standing.rules.ts';
import type { DepositCommitment, DepositFigure, Filled } from './deposit-content.rules.ts';
import type { PlanOutcome } from './plan-outcome.rules.ts';

/** Something recorded about a commitment, with where it is read: what a change of it rests on. */
export interface CopiedFact {
  readonly at: PartialDate | null;
  readonly said: string;
  readonly source: { readonly name: string; readonly url: string | null } | null;
}

export interface CopiedCommitment extends DepositCommitment {
  /** Null in a copy made before the label: nothing was followed yet. */
  readonly standing: CommitmentStanding | null;
  readonly facts: readonly CopiedFact[];
}

export interface AuditFigure extends DepositFigure {
  /** Set on a figure that the audit took from the directory. */
  readonly hasBrackets?: boolean;
  /** How much of the change since the label comes from a longer list. */
  readonly newlyListed?: number;
}

/** What the office adds to an indicator: a present value, and why it can be compared with the baseline. */
export interface AuditMeasure {
  readonly indicator: string;
  readonly figure: AuditFigure | null;
  readonly reason: string | null;
}

/** One side of an audit, frozen when it opens: figures and commitments as they were, or as they are. */
export interface AuditCopy {
  /** ISO 8601, UTC: the moment that this copy tells. */
  readonly at: string;
  /** The filed version it was taken from; null for the copy of the day. */
  readonly deposit: number | null;
  readonly figures: readonly { readonly indicator: string; readonly figure: Filled<AuditFigure> }[];
  /** In the copy of the day: the directory's baselines, which come before the filed figures. */
  readonly baselines?: readonly { readonly indicator: string; readonly figure: AuditFigure }[];
  readonly commitments: readonly CopiedCommitment[];
  /** In the copy of the day, where it is known. */
  readonly plan?: PlanOutcome;
}
