import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { applyChanges, type Changes, type FaultAt } from '#kit/fields/record.ts';
import type { Objection } from '#kit/http/objection.ts';
import { found } from '#kit/http/stop.ts';
import { change, type Done, keepImportedTerms, storeMemberships, undoChange } from '../actions.ts';
import { noteOutdatedReceipts } from '../outdated-receipts.actions.ts';
import type { Membership } from '../rules.ts';
import { countedPayments, isRefund } from './balance.rules.ts';
import { withCorrected, withPayment, withRefund, withRestored } from './changes.rules.ts';
import { type PaymentValues, paymentFields, refundFields, typedPayment } from './fields.rules.ts';
import { isUnusualTotal, type MoneyFault, moneyFaults } from './limits.rules.ts';

type Fault = FaultAt | MoneyFault | Objection<'AMOUNT_NEEDED' | 'AMOUNT_UNUSUAL'>;

/** Answers the id that undoes it. */
function changePayments(
  ctx: Ctx,
  {
    membershipId,
    event,
    once,
    notify = true,
  }: Pick<SavedPayment, 'membershipId' | 'notify'> & { readonly event: string; readonly once: string },
  changed: (row: Membership) => Result<Membership, Fault>,
): Done<string, Fault> {
  return change<string, Fault>(ctx, event, once, async (tx, all) => {
    const row = found(all.find((one) => one.id === membershipId && !one.passedOn));
    const after = changed(row);
    if (!after.ok) return after;
    const faults = moneyFaults(row, after.value, civilDay(ctx.now()));
    if (faults.length > 0) return refuse(...faults);
    const changeId = newId(ctx.now());
    await keepImportedTerms(tx, [row.id]);
    await storeMemberships(tx, ctx, [after.value], changeId);
    if (notify) await noteOutdatedReceipts(tx, ctx, row.id);
    return ok(changeId);
  });
}

interface SavedPayment {
  readonly membershipId: string;
  /** Null for a new one. */
  readonly id: string | null;
  /** Of a new one. A refund's amount is given without its sign. */
  readonly isNewRefund: boolean;
  /** The person has confirmed a total that is far above the dues. */
  readonly isConfirmed: boolean;
  /** False: the member is not mailed a new receipt. */
  readonly notify?: boolean | undefined;
}

/** Records a payment or a refund or, with its id, corrects it. */
export function savePayment(
  ctx: Ctx,
  { membershipId, id, isNewRefund, isConfirmed, notify }: SavedPayment,
  changes: Changes<PaymentValues>,
  once: string,
): Done<string, Fault> {
  return changePayments(ctx, { membershipId, event: 'membership.payment_saved', once, notify }, (row) => {
    const before = id === null ? null : found(countedPayments(row).find((one) => one.id === id));
    const [refunds, shown] = [before ? isRefund(before) : isNewRefund, before && typedPayment(before)];
    const read = applyChanges(refunds ? refundFields : paymentFields, shown, changes, ({ cents }) =>
      cents || cents === shown?.cents ? [] : [{ field: 'cents', code: 'AMOUNT_NEEDED' } as const],
    );
    if (!read.ok) return read;
    const values = refunds ? { ...read.value, cents: -(read.value.cents ?? 0n) } : read.value;
    const after = before
      ? withCorrected(row, before, values)
      : (refunds ? withRefund : withPayment)(row, values);
    const isAsked = !refunds && !isConfirmed && isUnusualTotal(row, after);
    return isAsked && moneyFaults(row, after, civilDay(ctx.now())).length === 0
      ? refuse({ field: 'cents', code: 'AMOUNT_UNUSUAL', amount: after.receivedCents ?? 0n })
      : ok(after);
  });
}

/** Deletes a payment or a refund, or restores one that was deleted. */
export function setPaymentRemoved(
  ctx: Ctx,
  { membershipId, id }: { readonly membershipId: string; readonly id: string | null },
  isRemoved: boolean,
  once: string,
): Done<string, Fault> {
  const event = isRemoved ? 'membership.payment_removed' : 'membership.payment_saved';
  return changePayments(ctx, { membershipId, event, once }, (row) => {
    const payment = found(row.payments.find((one) => one.id === id));
    return ok(isRemoved ? withCorrected(row, payment, { isRemoved }) : withRestored(row, payment));
  });
}

export function undoPaymentChange(
  ctx: Ctx,
  membershipId: string,
  changeId: string,
  once: string,
): Done<null, 'REFUND_TOO_LARGE'> {
  return undoChange(ctx, changeId, once, (tx) => noteOutdatedReceipts(tx, ctx, membershipId));
}
