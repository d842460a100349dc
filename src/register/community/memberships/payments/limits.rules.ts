// The days and amounts that dues cannot have. Only what a change adds or alters is checked, so a stored value never blocks another edit.
import type { Cents } from '#kit/base/money.ts';
import { type Account, countedPayments, type DuesPayment, isRefund, totalOf } from './balance.rules.ts';

/** One million euros, for dues and for a payment. */
export const amountMax: Cents = 100_000_000n;

/** How long before its year a membership may be paid. */
const yearsAheadMax = 3;

/** Stands for dues that are unknown or free when an amount is compared with them. */
const usualDuesMax: Cents = 1_000_000n;

type DayFault = 'DAY_TO_COME' | 'DAY_TOO_OLD';

export interface MoneyFault {
  readonly field: 'duesCents' | 'cents' | 'paidOn';
  readonly code: DayFault | 'AMOUNT_ABSURD' | 'REFUND_TOO_LARGE' | 'REFUND_TOO_EARLY';
}

export const limitRefusals = {
  DAY_TO_COME: {
    fr: 'Cette date est dans le futur. Enregistrez le paiement le jour où il est effectué.',
    en: 'This date is in the future. Record the payment on the day it is made.',
  },
  DAY_TOO_OLD: {
    fr: 'Cette date précède l’adhésion de plus de trois ans. Vérifiez l’année.',
    en: 'This date is more than three years before the membership. Check the year.',
  },
  AMOUNT_ABSURD: {
    fr: 'Une cotisation ou un paiement ne peut pas dépasser un million d’euros. Vérifiez le montant.',
    en: 'Dues and payments cannot exceed one million euros. Check the amount.',
  },
  REFUND_TOO_LARGE: {
    fr: 'Les remboursements dépasseraient les paiements reçus. Corrigez ou supprimez le remboursement.',
    en: 'The refunds would exceed the payments received. Correct or delete the refund.',
  },
  REFUND_TOO_EARLY: {
    fr: 'Un remboursement ne peut pas précéder le premier paiement.',
    en: 'A refund cannot come before the first payment.',
  },
} as const;

export function dayFault(day: string | null, year: number, today: string): DayFault | null {
  if (day === null) return null;
  if (day > today) return 'DAY_TO_COME';
  return Number(day.slice(0, 4)) < Math.min(year, Number(today.slice(0, 4))) - yearsAheadMax
    ? 'DAY_TOO_OLD'
    : null;
}

export function isAbsurd(cents: Cents | null): boolean {
  return cents !== null && (cents > amountMax || -cents > amountMax);
}

/** Each of two merged memberships is checked alone, since they may be separated. */
export function isOverRefunded(row: Account): boolean {
  const own = Map.groupBy(countedPayments(row), (one) => one.membershipId);
  return [...own.values()].some((payments) => totalOf(payments) < 0n);
}

function isBeforeEveryPayment({ paidOn }: DuesPayment, counted: readonly DuesPayment[]): boolean {
  return paidOn !== null && counted.every((one) => isRefund(one) || (one.paidOn ?? '') > paidOn);
}

export function moneyFaults(
  before: Account | null | undefined,
  after: Account & { readonly year: number },
  today: string,
): MoneyFault[] {
  if (after.duesCents !== before?.duesCents && isAbsurd(after.duesCents))
    return [{ field: 'duesCents', code: 'AMOUNT_ABSURD' }];
  if (isOverRefunded(after)) return [{ field: 'cents', code: 'REFUND_TOO_LARGE' }];
  const counted = countedPayments(after);
  return counted.flatMap((one): MoneyFault[] => {
    const stored = before?.payments.find(({ id }) => id !== null && id === one.id);
    const isNewDay = one.paidOn !== stored?.paidOn;
    const isEarly = isRefund(one) && isBeforeEveryPayment(one, counted);
    const code = isNewDay && (dayFault(one.paidOn, after.year, today) ?? (isEarly && 'REFUND_TOO_EARLY'));
    const isTooLarge = one.cents !== stored?.cents && isAbsurd(one.cents);
    return [
      ...(isTooLarge ? [{ field: 'cents', code: 'AMOUNT_ABSURD' } as const] : []),
      ...(code ? [{ field: 'paidOn', code } as const] : []),
    ];
  });
}

/** Twice the dues or more is usually a typing mistake, or a payment that is entered again. */
export function isUnusualTotal(before: Account, after: Account): boolean {
  const total = totalOf(countedPayments(after));
  return total > totalOf(countedPayments(before)) && total >= 2n * (after.duesCents || usualDuesMax);
}
