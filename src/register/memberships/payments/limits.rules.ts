// The days and amounts that dues cannot have. Only what a change adds or alters is checked, so a stored value never blocks another edit.
import type { Cents } from '#kit/base/money.ts';
import { type Account, countedPayments, type DuesPayment, isRefund, totalOf } from './balance.rules.ts';

/** One million euros, for dues and for a payment. */
export const amountMax: Cents = 100_000_000n;

/** How long before its year a membership may be paid. */
const yearsAheadMax = 3;

/** Stands for dues that are unknown or free when an amount is compared with them. */
const usualDuesMax: Cents = 1_000_000n;

export type DayFault = 'DAY_TO_COME' | 'DAY_TOO_OLD';

export interface MoneyFault {
  readonly field: 'duesCents' | 'cents' | 'paidOn';
  readonly code: DayFault | 'AMOUNT_ABSURD' | 'REFUND_TOO_LARGE' | 'REFUND_TOO_EARLY';
}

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
