import { ok, refuse } from '#kit/base/result.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import { readReturn, returnKindsOf } from '../applications/forms.rules.ts';
import { stepAction } from '../applications/step.actions.ts';
import { setAgainstClaim } from '../recoveries/actions.ts';

/** A repayment, interest, a sale or a write-off. What comes back does not reopen the envelope: that takes an act. */
export const recordReturn = stepAction('recover', async ({ hand, form, once, application }) => {
  const typed = readReturn(form, returnKindsOf(application), hand.today);
  if (!typed.ok) return typed;
  // One transfer may hold capital and interest, but not the same thing twice.
  const standing = application.entries.filter((one) => one.bankReference && !one.reverses && !one.reversedBy);
  if (
    typed.value.some((one) =>
      standing.some(({ kind, bankReference }) => kind === one.kind && bankReference === one.bankReference),
    )
  )
    return refuse({ field: 'bankReference', code: 'RETURN_KNOWN' });
  const setAgainst = setAgainstClaim(application, form, once, typed.value);
  return setAgainst.ok
    ? ok({ event: 'return.recorded', postings: typed.value, ...setAgainst.value })
    : setAgainst;
});

/** Says what a holding is worth on a day, and by which method. The ledger stays at cost. */
export const valueHolding = stepAction('value', async ({ hand, form, row }) => {
  const read = new FormReader(form);
  const typed = read.result({
    cents: read.amountOrZero('amount'),
    on_day: read.day('day', hand.today),
    method: read.text('method'),
  });
  if (!typed.ok) return typed;
  return ok({ event: 'holding.valued', rows: { valuation: [{ ...row, ...typed.value }] } });
});
