import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { everybody } from '#kit/http/route-line.ts';
import { withLaterMailboxes } from '../mail-status/queries.ts';
import { dropMessages } from '../waiting-mail/writes.ts';
import { objectsToSenderOf, type UnsubscribeLink } from './unsubscribe.queries.ts';

/** Unsubscribing also cancels the bulk mail that has not left for this address. Subscribing again also lifts an objection. */
export function setSubscription(
  ctx: Ctx,
  { mailboxHash, messageId }: UnsubscribeLink,
  subscribed: boolean,
): Promise<Result<boolean, Repeated>> {
  const event = {
    event: subscribed ? 'mail.resubscribed' : 'mail.unsubscribed',
    subject: `people/message/${messageId}`,
  };
  const signed: Ctx = { ...ctx, author: { kind: 'link', id: messageId, mandateId: null } };
  return runAction<boolean>(signed, {
    allowed: everybody(),
    once: null,
    events: (changed) => (changed ? event : []),
    work: async (tx) => {
      const hashes = await withLaterMailboxes({ db: tx }, mailboxHash);
      // An old link lifts its own unsubscription and the copies of it, not one made from the new address.
      const { numAffectedRows } = await (subscribed
        ? sql`delete from people.unsubscription where mailbox_hash = any(${hashes}::text[])
            and at = (select at from people.unsubscription where mailbox_hash = ${mailboxHash})`
        : sql`insert into people.unsubscription select unnest(${hashes}::text[]), ${ctx.now()}::timestamptz on conflict do nothing`
      ).execute(tx);
      await sql`update people.address_change set own_unsubscription = ${!subscribed}
        where state = 'asked' and mailbox_hash = ${mailboxHash}`.execute(tx);
      if (subscribed || numAffectedRows)
        await sql`update people.outbox_message set unsubscribed = ${!subscribed} where id = ${messageId}`.execute(
          tx,
        );
      if (subscribed) {
        const lifted = await sql`delete from people.mail_refusal
          where mailbox_hash = ${mailboxHash} and ${objectsToSenderOf(sql`${messageId}`)}`.execute(tx);
        return ok(Boolean(numAffectedRows || lifted.numAffectedRows));
      }
      const theirs = sql`select message_id from people.unsubscribe_link where mailbox_hash = any(${hashes}::text[])`;
      await dropMessages(tx, sql`body <> '' and id in (${theirs})`, 'refused');
      return ok(Boolean(numAffectedRows));
    },
  });
}
