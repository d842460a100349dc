// Which receipt is valid. A receipt is valid while no later one cancels it, and it gives the membership's payments as they are stored.
import type { Cents } from '#kit/base/money.ts';
import { erasedReference, type Payment, paymentKeys, paymentOf } from './payment.rules.ts';
import { paymentLines } from './payments/lines.rules.ts';
import { amountDue, type Membership } from './rules.ts';

type PrintedLine = Payment & { readonly cents: string };

interface PrintedPayments {
  readonly duesCents: string | null;
  readonly lines: readonly PrintedLine[];
}

/** What receipts up to release 0.10 print: one day, method and reference for the total, and what a part payment left to pay. */
type PrintedSummary = Payment & { readonly dueCents?: string };

export interface Receipt {
  readonly territoryId: string;
  readonly number: number;
  readonly membershipId: string;
  /** After a merge, the other memberships whose payments it lists. */
  readonly alsoFor: readonly string[];
  /** After merges. */
  readonly actorId: string;
  /** Its membership was deleted, or is now another organisation's. */
  readonly hasLostMembership: boolean;
  /** The first receipt that cancelled it. */
  readonly replacedBy: number | null;
  readonly replaces: readonly number[];
  readonly year: number;
  /** Zero for one that only cancels others. */
  readonly cents: Cents;
  /** Null in the oldest receipts. */
  readonly payment: PrintedPayments | PrintedSummary | null;
  /** A `PdfDocument` as JSON. */
  readonly document: string;
  readonly at: Date;
}

export function printedPayments(row: Membership): PrintedPayments {
  return {
    duesCents: row.duesCents?.toString() ?? null,
    lines: paymentLines(row).map((one) => ({ cents: String(one.cents), ...paymentOf(one) })),
  };
}

/** Its own id, then those of the duplicates whose payments count for it. */
export function membershipsCovered({ id, payments }: Membership): string[] {
  return [...new Set([id, ...payments.map((one) => one.membershipId)])];
}

export function earnsReceipt(membership: Membership): boolean {
  return Boolean(membership.receivedCents);
}

function isFor({ membershipId, alsoFor }: Receipt, id: string): boolean {
  return membershipId === id || alsoFor.includes(id);
}

function linesOf({ payment, cents }: Receipt): readonly PrintedLine[] {
  if (payment === null) return [];
  return 'lines' in payment ? payment.lines : [{ ...payment, cents: String(cents) }];
}

/** Its membership was deleted and entered again: for the same year, or with one of its payments. */
function isPredecessor(receipt: Receipt, row: Membership): boolean {
  if (!receipt.hasLostMembership || receipt.actorId !== row.actorId) return false;
  const isReentered = ({ cents, paidOn }: PrintedLine): boolean =>
    paidOn !== null && paymentLines(row).some((one) => String(one.cents) === cents && one.paidOn === paidOn);
  return receipt.year === row.year || linesOf(receipt).some(isReentered);
}

/** Those that attest, or attested, this membership's payments. `receipts` go from the oldest, here and below. */
export function receiptsOf(row: Membership, receipts: readonly Receipt[]): Receipt[] {
  const ids = membershipsCovered(row);
  return receipts.filter((one) => ids.some((id) => isFor(one, id)) || isPredecessor(one, row));
}

/** A detail that was added or erased since does not make a receipt wrong. */
function isStillTrue(printed: Payment, stored: Payment): boolean {
  return paymentKeys.every(
    (key) => !printed[key] || printed[key] === stored[key] || stored[key]?.includes(erasedReference),
  );
}

function listsExactly({ payment }: Receipt, row: Membership): boolean {
  const { lines } = printedPayments(row);
  const texts = (some: readonly PrintedLine[]): string =>
    JSON.stringify(some.map((one) => [one.cents, ...paymentKeys.map((key) => one[key])]));
  return payment !== null && 'lines' in payment && texts(payment.lines) === texts(lines);
}

function describes(receipt: Receipt, row: Membership): boolean {
  const { payment, cents, year, actorId } = receipt;
  if (cents !== (row.receivedCents ?? 0n) || year !== row.year || actorId !== row.actorId) return false;
  const { duesCents, lines } = printedPayments(row);
  if (payment === null || !('lines' in payment)) {
    const isTrue = payment === null || [row, ...lines].some((one) => isStillTrue(payment, one));
    return isTrue && (payment?.dueCents ?? '0') === String(amountDue(row));
  }
  if (payment.duesCents !== duesCents) return false;
  const left = new Set(lines);
  const isStored = (printed: PrintedLine): boolean => {
    const stored = [...left].find((one) => one.cents === printed.cents && isStillTrue(printed, one));
    return stored !== undefined && left.delete(stored);
  };
  return listsExactly(receipt, row) || (payment.lines.every(isStored) && left.size === 0);
}

function notCancelled(row: Membership, receipts: readonly Receipt[]): Receipt[] {
  return row.passedOn ? [] : receiptsOf(row, receipts).filter((one) => one.replacedBy === null);
}

/** The membership's valid receipt, or the notice that cancelled its last one. */
export function currentReceipt(row: Membership, receipts: readonly Receipt[]): Receipt | null {
  const last = notCancelled(row, receipts).findLast((one) => one.membershipId === row.id);
  return last && describes(last, row) ? last : null;
}

/** Those that the member may hold, which are no longer true and which nothing has cancelled yet. */
export function outdatedReceipts(row: Membership, receipts: readonly Receipt[]): Receipt[] {
  const current = currentReceipt(row, receipts);
  return notCancelled(row, receipts).filter((one) => one !== current && one.cents > 0n);
}

/** Whether a new receipt would say something that the current one does not. */
export function needsReceipt(row: Membership, receipts: readonly Receipt[]): boolean {
  if (outdatedReceipts(row, receipts).length > 0) return true;
  const current = currentReceipt(row, receipts);
  if (!current) return earnsReceipt(row);
  const isSummary = current.payment === null || !('lines' in current.payment);
  return isSummary
    ? paymentLines(row).length > 1 || row.receivedCents !== row.duesCents
    : !listsExactly(current, row);
}

/** What a new receipt cancels. After a separation, each organisation's receipt names the one that they shared. */
export function replacedNumbers(row: Membership, receipts: readonly Receipt[]): number[] {
  const latest = membershipsCovered(row).flatMap((id) => receipts.findLast((one) => isFor(one, id)) ?? []);
  const numbers = [...latest, ...notCancelled(row, receipts)].map((one) => one.number);
  return [...new Set(numbers)].sort((a, b) => a - b);
}

export function receiptFileName({ year, number }: Receipt): string {
  return `recu-cotisation-${year}-${number}.pdf`;
}
