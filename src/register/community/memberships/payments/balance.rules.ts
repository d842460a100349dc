// What a membership has received, and whether that settles it. Every reader and writer derives both here, from the payments.
import type { Cents } from '#kit/base/money.ts';
import { joinedPayments, noPayment, type Payment, paymentOf } from '../payment.rules.ts';

/** What a file said of a payment. It has no amount if the file gave none, or only a total. */
export interface ImportedPayment extends Pick<Payment, 'paidOn' | 'paymentReference'> {
  readonly cents: Cents | null;
}

export interface DuesPayment extends Payment {
  /** Null until it is stored. */
  readonly id: string | null;
  /** Where it was recorded. After a merge, it may count for another membership. */
  readonly membershipId: string;
  /** Negative for a refund. Null for dues that were marked as paid without an amount. */
  readonly cents: Cents | null;
  /** Recorded by marking the dues as paid: its amount is what the other payments left. */
  readonly isBalance: boolean;
  readonly isRemoved: boolean;
  readonly imported: ImportedPayment | null;
  /** The total received that a file gave with it, or that stood before its first correction. */
  readonly totalCents: Cents | null;
}

export interface Account {
  readonly id: string;
  readonly duesCents: Cents | null;
  /** In the order in which they were recorded, removed ones included. */
  readonly payments: readonly DuesPayment[];
}

/** The details are those of paid dues. */
export interface Standing extends Payment {
  readonly paid: boolean;
  /** Less the refunds. Null if a payment has no amount. */
  readonly receivedCents: Cents | null;
  /** What was received of dues that are not settled. */
  readonly partPaidCents: Cents | null;
}

export function countedPayments({ payments }: Pick<Account, 'payments'>): DuesPayment[] {
  return payments.filter((one) => !one.isRemoved);
}

export function isRefund({ cents }: Pick<DuesPayment, 'cents'>): boolean {
  return cents !== null && cents < 0n;
}

/** The counted ones, without the refunds. */
export function incomingPayments(row: Pick<Account, 'payments'>): DuesPayment[] {
  return countedPayments(row).filter((one) => !isRefund(one));
}

/** Of those that have an amount. */
export function totalOf(payments: readonly Pick<DuesPayment, 'cents'>[]): Cents {
  return payments.reduce((sum, one) => sum + (one.cents ?? 0n), 0n);
}

function isSettled(
  duesCents: Cents | null,
  counted: readonly Pick<DuesPayment, 'cents' | 'isBalance'>[],
): boolean {
  if (duesCents === null) return counted.some((one) => one.isBalance);
  return counted.length > 0 && (totalOf(counted) >= duesCents || counted.some((one) => one.cents === null));
}

/** Dues that were marked as paid have the day and the reference given then. The methods are those of every payment. */
function detailsOf(incoming: readonly DuesPayment[]): Payment {
  const [all, last] = [joinedPayments(incoming), incoming.at(-1)];
  return last?.isBalance ? { ...paymentOf(last), paymentMethod: all.paymentMethod } : all;
}

export function withStanding<Row extends Omit<Account, 'id'>>(row: Row): Row & Standing {
  const counted = countedPayments(row);
  const [paid, total] = [isSettled(row.duesCents, counted), totalOf(counted)];
  return {
    ...row,
    ...(paid ? detailsOf(incomingPayments(row)) : noPayment),
    paid,
    receivedCents: counted.some((one) => one.cents === null) ? null : total,
    partPaidCents: paid ? null : total || null,
  };
}
