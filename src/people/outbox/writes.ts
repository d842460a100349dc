import { type RawBuilder, sql } from 'kysely';
import { sha256 } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import {
  type MailboxLimit,
  type MailboxRequest,
  mailboxOf,
  mailboxRetryAt,
  mailboxWindowMs,
} from '../mail-status/mailbox.rules.ts';

/**
 * Counts an anonymous request for mail to this address. Answers null when it may be sent, else when the mailbox accepts one again;
 * a refused request is not counted. The lock makes requests for one mailbox wait for each other, across processes.
 */
export async function countMailboxRequest(
  tx: Tx,
  address: string,
  at: Date,
  limit: MailboxLimit,
): Promise<Date | null> {
  const hash = sha256(mailboxOf(address));
  await sql`select pg_advisory_xact_lock(hashtext('people.mailbox_request'), hashtext(${hash}))`.execute(tx);
  const { rows } = await sql<MailboxRequest>`
    select form, at from people.mailbox_request
    where mailbox_hash = ${hash} and at > ${new Date(at.getTime() - mailboxWindowMs)}
    order by at desc`.execute(tx);
  const retryAt = mailboxRetryAt(rows, limit);
  if (retryAt) return retryAt;
  await sql`insert into people.mailbox_request (mailbox_hash, form, at) values (${hash}, ${limit.form}, ${at})`.execute(
    tx,
  );
  return null;
}

/** Erases the recipient and the text of the messages that match; those still waiting will not leave. Answers how many. */
export async function eraseMessages(tx: Tx, which: RawBuilder<unknown>, at: Date): Promise<number> {
  const done = await sql`
    update people.outbox_message
    set recipient = '', subject = '', body = '', kept_text = null, attachment = null, reply_to = null, last_error = null, erased_at = ${at},
      state = case state when 'waiting' then 'given_up' else state end
    where erased_at is null and (${which})`.execute(tx);
  return Number(done.numAffectedRows);
}
