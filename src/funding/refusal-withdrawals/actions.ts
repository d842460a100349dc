import { sql } from 'kysely';
import { assert, ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import type { Objection } from '#kit/http/objection.ts';
import { aboutLatest } from '#people/public.ts';
import { type News, tell } from '../applications/notify.actions.ts';
import { applicationsById } from '../applications/queries.ts';
import { stepAction } from '../applications/step.actions.ts';
import { mailWords } from '../core/mail.messages.ts';
import type { FundingRefusal } from '../core/refusals.messages.ts';
import { holdEnvelopes } from '../ledger/locking.queries.ts';
import { recordAct } from '../ledger/record.actions.ts';
import { decisionRound } from '../model/application.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { stopUnlessMayTake } from '../model/rights.rules.ts';
import { isRefused, type Refused, refusalsVersion } from './rules.ts';

/** The journal is public, and does not say that there was a refusal. */
const event = 'application.examined';

function readReasons(form: Form): Result<string, Objection<FieldRefusal>> {
  const read = new FormReader(form);
  return read.result(read.text('reasons', 5000));
}

function newsOf({ id, decision }: Refused, reasons: string): News {
  return {
    to: ['applicant', 'manager'],
    toManager: 'copy',
    subject: 'refusalWithdrawn',
    about: aboutLatest(`funding/refusal/${id}`),
    says: mailWords.refusalWithdrawn,
    day: decision.day,
    text: reasons,
  };
}

/** Sends the application back to review. The refusal and its letter are kept. */
export const withdrawRefusal = stepAction('withdrawRefusal', async ({ application, form, row }) => {
  assert(isRefused(application), 'only a refusal is withdrawn');
  if (form.text('seen') !== refusalsVersion([application]))
    return refuse({ field: null, code: 'CHANGED_MEANWHILE' });
  const reasons = readReasons(form);
  if (!reasons.ok) return reasons;
  return ok({
    event,
    rows: { refusal_withdrawal: [{ ...row, round: decisionRound(application), reasons: reasons.value }] },
    news: newsOf(application, reasons.value),
  });
});

/** Withdraws all the refusals that the form showed, or none if one of them has changed. */
export function withdrawRefusals(
  hand: ActionContext,
  seen: readonly Refused[],
  sent: Sent,
): ReturnType<typeof recordAct<FundingRefusal>> {
  return recordAct<FundingRefusal>(hand, 'envelope.manage', sent, async (tx) => {
    await holdEnvelopes(tx, [...new Set(seen.map((one) => one.call.envelope.id))]);
    const ids = seen.map((one) => one.id);
    const refused = (await applicationsById({ db: readOnly(tx) }, ids)).filter(isRefused);
    for (const one of refused) stopUnlessMayTake(hand, one, 'withdrawRefusal');
    if (refused.length === 0 || sent.form.text('seen') !== refusalsVersion(refused))
      return refuse({ field: null, code: 'ROWS_CHANGED' });
    const reasons = readReasons(sent.form);
    if (!reasons.ok) return reasons;
    const rounds = refused.map((one) => ({ id: one.id, round: decisionRound(one) }));
    await sql`insert into funding.refusal_withdrawal (application_id, round, reasons, on_day, at)
      select id, round, ${reasons.value}::text, ${hand.today}::date, ${hand.ctx.now()}::timestamptz
      from jsonb_to_recordset(${rowsAsJson(rounds)}::jsonb) as given (id uuid, round integer)`.execute(tx);
    await tell(
      tx,
      refused.map((application) => ({ ...newsOf(application, reasons.value), hand, application })),
    );
    const [first, ...also] = refused.map(({ id }) => ({ event, subject: applicationSubject(id) }));
    return ok({ ...present(first, 'a refusal was selected'), also });
  });
}
