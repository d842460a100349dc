// Turns what a form, a cell, a selection, a file or the API says about dues into payments that are recorded, corrected or removed.
import type { Cents } from '#kit/base/money.ts';
import { noPayment, type Payment, paymentKeys } from '../payment.rules.ts';
import {
  type Account,
  countedPayments,
  type DuesPayment,
  type Standing,
  totalOf,
  withStanding,
} from './balance.rules.ts';

type Held = Account & Standing;
type PaymentChange = Partial<Omit<DuesPayment, 'id' | 'membershipId'>>;

export function withPayment<Row extends Account>(row: Row, given: PaymentChange): Row & Standing {
  const payment: DuesPayment = {
    ...noPayment,
    id: null,
    membershipId: row.id,
    cents: null,
    isBalance: false,
    isRemoved: false,
    imported: null,
    totalCents: null,
    ...given,
  };
  return withStanding({ ...row, payments: [...row.payments, payment] });
}

function withChanged<Row extends Held>(row: Row, payment: DuesPayment, change: PaymentChange): Row {
  const payments = row.payments.map((one) => (one === payment ? { ...one, ...change } : one));
  return withStanding({ ...row, payments });
}

/** A correction by hand. It keeps the total from before, which a file must not bring back. */
export function withCorrected<Row extends Held>(row: Row, payment: DuesPayment, change: PaymentChange): Row {
  const isLess = change.isRemoved || (change.cents ?? payment.cents ?? 0n) < (payment.cents ?? 0n);
  const totalCents = payment.totalCents ?? (isLess ? row.partPaidCents : null);
  const isOwnAmount = payment.cents !== null && (change.cents ?? payment.cents) !== payment.cents;
  const isBalance = payment.isBalance && !isOwnAmount;
  return withChanged(row, payment, { ...change, totalCents, isBalance });
}

/** What the dues leave to pay after these payments. */
function restAfter({ duesCents }: Account, payments: readonly DuesPayment[]): Cents | null {
  if (duesCents === null) return null;
  const rest = duesCents - totalOf(payments);
  return rest > 0n ? rest : 0n;
}

/** A payment keeps its amount, except one that never had any but the dues: correcting them corrects it. */
export function withDues<Row extends Held>(row: Row, duesCents: Cents | null): Row {
  if (duesCents === row.duesCents) return row;
  const counted = countedPayments(row);
  const balance = row.paid && counted.findLast((one) => one.isBalance);
  const changed = withStanding({ ...row, duesCents });
  const last = counted.at(-1);
  // Paid dues stay paid when their amount is emptied.
  if (!balance && last && duesCents === null && row.paid && totalOf(counted) === row.duesCents)
    return withChanged(changed, last, { isBalance: true });
  if (!balance) return changed;
  const others = counted.filter((one) => one !== balance);
  return withChanged(changed, balance, { cents: restAfter(changed, others) });
}

/** Records what is left to pay. */
export function markedPaid<Row extends Held>(row: Row, given: PaymentChange = {}): Row {
  if (row.paid) return row;
  return withPayment(row, { cents: restAfter(row, countedPayments(row)), isBalance: true, ...given });
}

/** Removes the payment that settled the dues. Earlier ones stay. */
export function markedUnpaid<Row extends Held>(row: Row): Row {
  const counted = countedPayments(row);
  const last = counted.findLast((one) => one.isBalance) ?? counted.at(-1);
  return row.paid && last ? markedUnpaid(withChanged(row, last, { isRemoved: true })) : row;
}

/**
 * Brings back the payment that `markedUnpaid` removed, with its details, where it is still what is left to pay. An undo also brings
 * back a larger one.
 */
export function markedPaidAgain<Row extends Held>(row: Row, isUndo: boolean): Row {
  if (row.paid) return row;
  const rest = restAfter(row, countedPayments(row));
  const fits = ({ isBalance, cents }: DuesPayment): boolean =>
    isBalance || cents === rest || (isUndo && rest !== null && (cents ?? 0n) > rest);
  const removed = row.payments.findLast((one) => one.isRemoved && fits(one));
  if (!removed) return markedPaid(row);
  return withChanged(row, removed, { isRemoved: false, cents: removed.isBalance ? rest : removed.cents });
}

/** A higher total is a new payment. A lower one corrects the latest. */
function withTotal<Row extends Held>(row: Row, total: Cents): Row {
  const counted = countedPayments(row);
  const [excess, last] = [totalOf(counted) - total, counted.at(-1)];
  if (excess < 0n) return withPayment(row, { cents: -excess });
  if (excess === 0n || !last) return row;
  const cents = (last.cents ?? 0n) - excess;
  return withTotal(withCorrected(row, last, cents > 0n ? { cents } : { isRemoved: true }), total);
}

/** The details of paid dues go to their last payment, less what the membership shows of the others. */
export function withDetails<Row extends Held>(row: Row, details: Partial<Payment>): Row {
  const counted = countedPayments(row);
  const last = counted.at(-1);
  if (!row.paid || !last) return row;
  const others = last.isBalance ? [] : counted.slice(0, -1);
  const changed = paymentKeys.flatMap((key) => {
    const value = details[key];
    if (value === undefined || value === row[key]) return [];
    const own = value
      ?.split(', ')
      .filter((part) => key === 'paidOn' || others.every((one) => one[key] !== part));
    return [[key, own?.join(', ') || null] as const];
  });
  return changed.length === 0 ? row : withChanged(row, last, Object.fromEntries(changed));
}

/** A membership's own fields about money. One that is left out says nothing. */
export interface Statement extends Partial<Payment> {
  readonly duesCents?: Cents | null | undefined;
  readonly paid?: boolean | undefined;
  readonly partPaidCents?: Cents | null | undefined;
}

export function withStatement<Row extends Held>(row: Row, said: Statement): Row {
  const { duesCents = row.duesCents, paid, partPaidCents } = said;
  // Before the dues change, so that lowering them to what is left does not cost an earlier payment.
  const changed = withDues(paid === false ? markedUnpaid(row) : row, duesCents);
  if (paid) return withDetails(markedPaid(changed), said);
  const isTotal = partPaidCents !== undefined && (paid === false || !row.paid);
  return withDetails(isTotal ? withTotal(changed, partPaidCents ?? 0n) : changed, said);
}

/** Whether unpaid dues would be less than what was received, which is a mistake in one of the two amounts. */
export function isPartTooLarge(before: Held, after: Held): boolean {
  const isChanged = after.duesCents !== before.duesCents || after.receivedCents !== before.receivedCents;
  return isChanged && after.duesCents !== null && (after.receivedCents ?? 0n) > after.duesCents;
}
