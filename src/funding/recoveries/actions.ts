import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { addDays } from '#kit/dates/calendar.ts';
import type { Tx } from '#kit/db/database.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { type StepScene, stepAction } from '../applications/step.actions.ts';
import type { FundingRefusal } from '../core/refusals.messages.ts';
import type { Application } from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import type { Posting } from '../model/entry.rules.ts';
import { openClaim, openRecovery, type RecoveryNow, recoveryVersion } from '../model/recovery.rules.ts';
import { recoveryMails } from './messages.ts';

type Reader = FormReader<FundingRefusal>;

/** The journal is public, and a recovery is not: all its steps have the same event. */
const event = 'award.followed_up';

/** Tells the beneficiary why money may be asked back, and until when they can reply. */
export const notifyRecovery = stepAction('notifyRecovery', async ({ hand, form, application, row }) => {
  const read: Reader = new FormReader(form);
  const [amount, day, grounds] = [read.amount('amount'), read.day('replyUntil'), read.text('grounds', 5000)];
  const limit = awardTotals(application).outstanding;
  if (amount > limit) read.object('amount', 'OVER_OUTSTANDING', { amount, limit });
  const earliest = addDays(hand.today, 1);
  if (day < earliest) read.object('replyUntil', 'DAY_BEFORE', { day: earliest });
  const number = application.recoveries.length + 1;
  return read.result({
    event,
    rows: { recovery: [{ ...row, id: newId(row.at), number, cents: amount, grounds, reply_until: day }] },
    news: { to: ['applicant'], says: recoveryMails.notified, amount, day, text: grounds },
  });
});

/** The recovery that the form showed, with a reader that objects if it has changed since. */
function readOpen({ form, application }: StepScene): { read: Reader; recovery: RecoveryNow } {
  const recovery = present(openRecovery(application), 'a recovery is open');
  const read: Reader = new FormReader(form);
  if (form.text('seen') !== recoveryVersion(recovery)) read.object(null, 'CHANGED_MEANWHILE');
  return { read, recovery };
}

/** Accepted until the decision, even after the deadline. A further reply completes or corrects the first. */
export const replyToRecovery = stepAction('replyToRecovery', async (scene) => {
  const { read, recovery } = readOpen(scene);
  const { on_day, at } = scene.row;
  const id = newId(at);
  const reply = {
    id,
    recovery_id: recovery.id,
    said: read.text('said', 10_000),
    is_copied: false,
    on_day,
    at,
  };
  return read.result({
    event,
    rows: { recovery_reply: [reply] },
    slot: id,
    news: { to: ['manager'], says: recoveryMails.replied },
  });
});

/** Decides the recovery once the beneficiary has replied or could have, or corrects its claim. */
export const issueClaim = stepAction('claim', async (scene) => {
  const { read, recovery } = readOpen(scene);
  const { on_day, at } = scene.row;
  const shared = { recovery_id: recovery.id, on_day, at };
  const copied = !recovery.claim && read.has('reply') ? [read.text('reply', 10_000)] : [];
  if (recovery.replies.length + copied.length === 0 && on_day <= recovery.replyUntil)
    read.object(null, 'REPLY_AWAITED', { day: recovery.replyUntil });
  const amount = read.amount('amount');
  const settled = recovery.received + recovery.writtenOff;
  const limit = awardTotals(scene.application).outstanding + settled;
  if (amount > recovery.cents) read.object('amount', 'OVER_NOTICE', { amount, limit: recovery.cents });
  if (amount > limit) read.object('amount', 'OVER_OUTSTANDING', { amount, limit });
  if (amount < settled) read.object('amount', 'UNDER_SETTLED', { amount, limit: settled });
  const claim = {
    ...shared,
    version: recovery.claims.length + 1,
    cents: amount,
    reference: read.text('reference', 100),
    grounds: read.text('grounds', 5000),
    calculation: read.text('calculation', 5000),
    appeal: read.text('appeal', 2000),
    capacity: read.text('capacity'),
    due_on: read.day('dueOn'),
  };
  const first = recovery.claims[0]?.day ?? on_day;
  if (claim.due_on < first) read.object('dueOn', 'DAY_BEFORE', { day: first });
  const says = recovery.claim ? recoveryMails.corrected : recoveryMails.claimed;
  return read.result({
    event,
    rows: {
      recovery_reply: copied.map((said) => ({ ...shared, id: newId(at), said, is_copied: true })),
      recovery_claim: [claim],
    },
    news: { to: ['applicant'], says, amount, day: claim.due_on, text: claim.reference },
  });
});

/** Also withdraws a mistaken notice, or a claim on which nothing was received. */
export const abandonRecovery = stepAction('abandonRecovery', async (scene) => {
  const { read, recovery } = readOpen(scene);
  const { on_day, at } = scene.row;
  const reasons = read.text('reasons', 2000);
  return read.result({
    event,
    rows: { recovery_abandonment: [{ recovery_id: recovery.id, reasons, on_day, at }] },
    news: { to: ['applicant'], says: recoveryMails.abandoned, text: reasons },
  });
});

/** Records or corrects the dates. Left blank, they withdraw what was recorded. */
export const noteInsolvency = stepAction('noteInsolvency', async ({ hand, form, application, row }) => {
  const read: Reader = new FormReader(form);
  const isWithdrawn =
    application.insolvency?.publishedOn && !read.has('publishedOn') && !read.has('declaredOn');
  const dates = {
    published_on: isWithdrawn ? null : read.day('publishedOn', hand.today),
    declared_on: read.has('declaredOn') ? read.day('declaredOn', hand.today) : null,
  };
  return read.result({ event, rows: { insolvency: [{ ...row, ...dates }] } });
});

/**
 * Sets a receipt or a write-off against the open claim, if the form's field `claim` asks for it. A grant is written off in no other way.
 * `once` is the form's idempotency key, from which the entry's key is made.
 */
export function setAgainstClaim(
  application: Application,
  form: Form,
  once: string,
  [posting]: readonly Pick<Posting, 'kind' | 'cents' | 'day'>[],
): Result<{ readonly elsewhere?: (tx: Tx) => Promise<void> }, Objection<FundingRefusal>> {
  if (posting?.kind !== 'repayment' && posting?.kind !== 'write_off') return ok({});
  const asked = form.text('claim');
  if (asked === '' && (posting.kind === 'repayment' || application.instrument !== 'grant')) return ok({});
  const recovery = openClaim(application);
  if (!recovery || (asked !== '' && asked !== recovery.id))
    return refuse({ field: null, code: 'CHANGED_MEANWHILE' });
  if (posting.cents > recovery.left)
    return refuse({ field: 'amount', code: 'OVER_CLAIM', amount: posting.cents, limit: recovery.left });
  if (posting.day < recovery.day) return refuse({ field: 'day', code: 'DAY_BEFORE', day: recovery.day });
  return ok({
    elsewhere: async (tx) => {
      await sql`insert into funding.recovery_entry
        values ((select id from funding.entry where key = ${`${once}/0`}), ${recovery.id})`.execute(tx);
    },
  });
}
