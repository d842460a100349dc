// Turns what a form, a cell, a selection, a file or the API says about dues into payments that are recorded, corrected or removed.
import type { Cents } from '#kit/base/money.ts';
import { noPayment, type Payment, paymentKeys, paymentOf } from '../payment.rules.ts';
import {
  type Account,
  countedPayments,
  type DuesPayment,
  incomingPayments,
  isRefund,
  type Standing,
  totalOf,
  withStanding,
} from './balance.rules.ts';

type Held = Account & Standing;
type PaymentChange = Partial<Omit<DuesPayment, 'id'>>;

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

/** A balance that is restored beside other payments keeps the amount that it had. */
export function withRestored<Row extends Held>(row: Row, payment: DuesPayment): Row {
  const isRest = payment.cents === restAfter(row, countedPayments(row));
  return withChanged(row, payment, {
    isRemoved: false,
    isBalance: payment.isBalance && (isRest || payment.cents === null),
  });
}

/**
 * `cents` is negative. The payments then keep their amounts, whatever the dues become. After a merge, the refund is recorded on a
 * membership that received enough, so that it follows its payment when they are separated.
 */
export function withRefund<Row extends Held>(row: Row, given: PaymentChange): Row {
  const [amount, counted] = [-(given.cents ?? 0n), countedPayments(row)];
  const refunded = [...counted, ...counted.filter((one) => one.cents === amount)].findLast(
    ({ membershipId }) => totalOf(counted.filter((one) => one.membershipId === membershipId)) >= amount,
  );
  const payments = row.payments.map((one) =>
    one.isBalance && one.cents && !one.isRemoved ? { ...one, isBalance: false } : one,
  );
  return withPayment({ ...row, payments }, { ...given, membershipId: refunded?.membershipId ?? row.id });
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
  const last = incomingPayments(row).at(-1);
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

/** The payment that settled paid dues. */
export function settlingPayment(row: Held): DuesPayment | undefined {
  const incoming = row.paid ? incomingPayments(row) : [];
  return incoming.findLast((one) => one.isBalance) ?? incoming.at(-1);
}

/** Removes the payment that settled the dues, and a refund that nothing covers then. Earlier payments stay. */
export function markedUnpaid<Row extends Held>(row: Row): Row {
  const counted = countedPayments(row);
  const last = totalOf(counted) < 0n ? counted.findLast(isRefund) : settlingPayment(row);
  return last ? markedUnpaid(withChanged(row, last, { isRemoved: true })) : row;
}

/**
 * Brings back the payment that an earlier tick recorded, with its details. One that had its own amount, such as a cheque that was
 * refused, only comes back with an undo.
 */
export function markedPaidAgain<Row extends Held>(row: Row, isUndo: boolean): Row {
  if (row.paid) return row;
  const rest = restAfter(row, countedPayments(row));
  const fits = ({ isBalance, cents }: DuesPayment): boolean =>
    isBalance || (isUndo && rest !== null && (cents ?? 0n) >= rest);
  const removed = row.payments.findLast((one) => one.isRemoved && fits(one));
  if (!removed) return markedPaid(row);
  return withChanged(row, removed, { isRemoved: false, cents: removed.isBalance ? rest : removed.cents });
}

/** A higher total is a new payment. A lower one corrects the latest. */
function withTotal<Row extends Held>(row: Row, total: Cents): Row {
  const [excess, last] = [totalOf(countedPayments(row)) - total, incomingPayments(row).at(-1)];
  if (excess < 0n) return withPayment(row, { cents: -excess });
  if (excess === 0n || !last) return row;
  const cents = (last.cents ?? 0n) - excess;
  return withTotal(withCorrected(row, last, cents > 0n ? { cents } : { isRemoved: true }), total);
}

/** The details of paid dues go to their last payment, less what the membership shows of the others. */
export function withDetails<Row extends Held>(row: Row, details: Partial<Payment>): Row {
  const incoming = incomingPayments(row);
  const last = incoming.at(-1);
  if (!row.paid || !last) return row;
  const changed = paymentKeys.flatMap((key) => {
    const value = details[key];
    if (value === undefined || value === row[key] || (value !== null && value === last[key])) return [];
    const others = last.isBalance && key !== 'paymentMethod' ? [] : incoming.slice(0, -1);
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
  if (paid && !changed.paid) return markedPaid(changed, paymentOf({ ...noPayment, ...said }));
  if (paid) return withDetails(changed, said);
  const isTotal = partPaidCents !== undefined && (paid === false || !row.paid);
  return withDetails(isTotal ? withTotal(changed, partPaidCents ?? 0n) : changed, said);
}

/** Whether unpaid dues would be less than what was received, which is a mistake in one of the two amounts. */
export function isPartTooLarge(before: Held, after: Held): boolean {
  const isChanged = after.duesCents !== before.duesCents || after.receivedCents !== before.receivedCents;
  return isChanged && after.duesCents !== null && (after.receivedCents ?? 0n) > after.duesCents;
}
