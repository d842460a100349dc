import { ok, refuse } from '#kit/base/result.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import { readReturn, returnKindsOf } from '../applications/forms.rules.ts';
import type { News } from '../applications/notify.actions.ts';
import { stepAction } from '../applications/step.actions.ts';
import type { Posting } from '../model/entry.rules.ts';
import { openRecovery, type RecoveryNow } from '../model/recovery.rules.ts';
import { setAgainstClaim } from '../recoveries/actions.ts';
import { recoveryMails } from '../recoveries/messages.ts';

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
  if (!setAgainst.ok) return setAgainst;
  const repayment = typed.value.find((one) => one.kind === 'repayment');
  const recovery = setAgainst.value.elsewhere ? openRecovery(application) : null;
  return ok({
    event: 'return.recorded',
    postings: typed.value,
    ...setAgainst.value,
    ...(repayment && { news: acknowledgement(repayment, recovery) }),
  });
});

/** `recovery` is the one that this repayment is set against. What is left of a notice is not owed yet. */
function acknowledgement({ cents, day }: Pick<Posting, 'cents' | 'day'>, recovery: RecoveryNow | null): News {
  const limit = (recovery?.left ?? 0n) - cents;
  const unsettled = recovery?.claim ? recoveryMails.partlyRepaid : recoveryMails.repaid;
  const says = recovery && limit === 0n ? recoveryMails.settled : unsettled;
  return { to: ['applicant'], subject: 'repaid', says, amount: cents, day, limit };
}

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
