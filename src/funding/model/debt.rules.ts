// What a beneficiary may have to pay back, and who may know of it.

import { memoize } from '#kit/base/memoize.ts';
import type { Cents } from '#kit/base/money.ts';
import type { Application } from './application.rules.ts';
import { awardCosts, type CostFigures } from './costs.rules.ts';
import { balancesAfter } from './entry.rules.ts';
import { dueAt, type Rate, rateOf } from './rate.rules.ts';
import { openClaim, openRecovery } from './recovery.rules.ts';

/** More was paid than the costs of the final report justify. */
export interface Overpayment extends Rate {
  /** Less what came back or was written off. */
  readonly paid: Cents;
  readonly costs: Cents;
  readonly due: Cents;
  readonly cents: Cents;
  /** When the final report was accepted. */
  readonly day: string;
}

/** A grant whose call sets no share may cover all its costs, and no more. */
export const overpaymentOf = memoize((application: Application): Overpayment | null => {
  const { reports, entries } = application;
  const rate = rateOf(application);
  const final = reports.findLast((one) => one.kind === 'final' && one.review?.outcome === 'accepted');
  const costs = awardCosts(application)?.accepted ?? null;
  if (rate === null || costs === null || !final?.review) return null;
  const paid = balancesAfter(entries).outstanding;
  const due = dueAt(rate, costs);
  return paid > due ? { ...rate, paid, costs, due, cents: paid - due, day: final.review.day } : null;
});

/**
 * The overpayment that the beneficiary has not been told of. What the manager lowered or dropped after a notice is not asked again.
 * It waits while another recovery is open.
 */
export function overpaymentToNotify(application: Application): Overpayment | null {
  const over = overpaymentOf(application);
  if (!over || openRecovery(application)) return null;
  const isNotified = application.recoveries.some(({ overpaidCents, day }) =>
    overpaidCents === null ? day >= over.day : overpaidCents >= over.cents,
  );
  return isNotified ? null : over;
}

/** `unanswered`: the time to reply has ended. */
export type DebtStage = 'to_notify' | 'notified' | 'replied' | 'unanswered' | 'claimed';

export interface Debt {
  readonly stage: DebtStage;
  /** Not repaid yet. */
  readonly cents: Cents;
  /** The last day to reply, or to repay a claim. */
  readonly until: string | null;
}

/** Null when nothing is owed or under discussion. */
export function debtOf(application: Application, today: string): Debt | null {
  const recovery = openRecovery(application);
  if (!recovery) {
    const over = overpaymentToNotify(application);
    return over && { stage: 'to_notify', cents: over.cents, until: null };
  }
  if (recovery.claim) return { stage: 'claimed', cents: recovery.left, until: recovery.claim.dueOn };
  const waiting = today > recovery.replyUntil ? 'unanswered' : 'notified';
  const stage = recovery.state === 'replied' ? 'replied' : waiting;
  return { stage, cents: recovery.left, until: recovery.replyUntil };
}

/** An award with an open debt is not closed. */
export function hasOpenDebt(application: Application): boolean {
  return openRecovery(application) !== null || overpaymentToNotify(application) !== null;
}

/**
 * All that the public may read of a debt, beside the ledger's entries: what is left of an overpayment that the manager has claimed.
 * A claim comes after the beneficiary's reply or the end of the time to reply (code des relations entre le public et
 * l'administration, art. L121-1). A recovery on other grounds is never public.
 */
export function publicDebt(application: Application): Cents {
  const [claimed, over] = [openClaim(application)?.left ?? 0n, overpaymentOf(application)?.cents ?? 0n];
  return claimed < over ? claimed : over;
}

/** The costs would give away an overpayment on which the manager has not decided. */
export function withholdsCosts(application: Application): boolean {
  return overpaymentOf(application) !== null && hasOpenDebt(application) && openClaim(application) === null;
}

/** The award's costs as the public may read them. */
export function publicCosts(application: Application): CostFigures | null {
  return withholdsCosts(application) ? null : awardCosts(application);
}
