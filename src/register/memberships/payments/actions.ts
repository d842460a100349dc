import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { applyChanges, type Changes, type FaultAt } from '#kit/fields/record.ts';
import { found } from '#kit/http/stop.ts';
import { change, type Done, keepImportedTerms, storeMemberships } from '../actions.ts';
import { countedPayments } from './balance.rules.ts';
import { withCorrected, withPayment } from './changes.rules.ts';
import { type PaymentValues, paymentFields } from './fields.rules.ts';

type Fault = FaultAt | { readonly field: 'cents'; readonly code: 'AMOUNT_NEEDED' };

/** Records a payment or, with its id, corrects it. Without `changes`, it is removed. */
export function savePayment(
  ctx: Ctx,
  { membershipId, id }: { readonly membershipId: string; readonly id: string | null },
  changes: Changes<PaymentValues> | null,
  once: string,
): Done<null, Fault> {
  const event = changes ? 'membership.payment_saved' : 'membership.payment_removed';
  return change<null, Fault>(ctx, event, once, async (tx, all) => {
    const row = found(all.find((one) => one.id === membershipId));
    const before = id === null ? null : found(countedPayments(row).find((one) => one.id === id));
    const changed = changes
      ? applyChanges(paymentFields, before, changes, ({ cents }) =>
          cents || (before && cents === before.cents)
            ? []
            : [{ field: 'cents', code: 'AMOUNT_NEEDED' } as const],
        )
      : ok({ isRemoved: true });
    if (!changed.ok) return changed;
    await keepImportedTerms(tx, [row.id]);
    const after = before ? withCorrected(row, before, changed.value) : withPayment(row, changed.value);
    await storeMemberships(tx, ctx, [after], null);
    return ok(null);
  });
}
