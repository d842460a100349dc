import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { those } from '#kit/http/route-line.ts';
import { mailboxWindowMs } from '../mail-status/mailbox.rules.ts';
import { eraseMailingsBefore } from '../outbox/mailings/writes.ts';
import { eraseMessages } from '../outbox/writes.ts';
import { privacyPermissions } from './permissions.ts';
import { findRetention } from './retention.queries.ts';
import { expiredBefore, type RetentionPeriods } from './retention.rules.ts';

export function setRetention(
  ctx: Ctx,
  { mailDays, withdrawnFileDays, callDays }: RetentionPeriods,
  once: string,
): Promise<Result<null, Repeated>> {
  return runAction(ctx, {
    allowed: those(privacyPermissions, 'personal_data.manage'),
    once,
    events: {
      event: 'retention.changed',
      subject: 'people/retention',
      data: { mailDays, withdrawnFileDays, callDays },
    },
    work: async (tx) => {
      await sql`
        insert into people.retention (mail_days, withdrawn_file_days) values (${mailDays}, ${withdrawnFileDays})
        on conflict (only_row) do update
        set mail_days = excluded.mail_days, withdrawn_file_days = excluded.withdrawn_file_days`.execute(tx);
      await sql`update people.retention set call_days = ${callDays}, asks_call_days = false`.execute(tx);
      return ok(null);
    },
  });
}

/** Erases the messages past their period, and the addresses that limits and confirmations no longer need. Answers how many messages. */
export async function eraseExpiredMail(ctx: Ctx): Promise<number> {
  const at = ctx.now();
  const retention = await findRetention(ctx);
  const before = expiredBefore(retention, 'mailDays', at);
  const done = await runAction<number, never>(ctx, {
    allowed: those(privacyPermissions, 'personal_data.manage'),
    once: null,
    events: (count) =>
      count === 0
        ? []
        : { event: 'mail.erased', subject: 'people/retention', data: { count, days: retention.mailDays } },
    work: async (tx) => {
      await sql`delete from people.mailbox_request where at <= ${new Date(at.getTime() - mailboxWindowMs)}`.execute(
        tx,
      );
      if (before !== null)
        await sql`delete from people.email_change where created_at < ${before}`.execute(tx);
      const count = before === null ? 0 : await eraseMessages(tx, sql`created_at < ${before}`, at);
      if (before !== null) await eraseMailingsBefore(tx, before);
      await sql`delete from people.unsubscribe_link where message_id in (
        select id from people.outbox_message where erased_at is not null)`.execute(tx);
      for (const { afterMailErased } of ctx.data) await afterMailErased?.(tx);
      return ok(count);
    },
  });
  return done.ok ? done.value : 0;
}
