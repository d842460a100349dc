import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { unsubscribeLinkKind } from '../links/kinds.rules.ts';
import { hasSecret } from '../links/queries.ts';

export interface UnsubscribeLink {
  readonly mailboxHash: string;
  readonly messageId: string;
  readonly isUnsubscribed: boolean;
}

export async function findUnsubscribeLink(
  ctx: Pick<Ctx, 'db'>,
  token: string,
): Promise<UnsubscribeLink | null> {
  const { rows } = await sql<UnsubscribeLink>`
    select mailbox_hash as "mailboxHash", message_id as "messageId",
      at is not null or exists (select from people.mail_refusal
        where mailbox_hash = link.mailbox_hash and ${objectsToSenderOf(sql`link.message_id`)}) as "isUnsubscribed"
    from people.unsubscribe_link as link left join people.unsubscription using (mailbox_hash)
    where ${hasSecret(unsubscribeLinkKind, token)}`.execute(ctx.db);
  return rows[0] ?? null;
}

/** SQL condition on `people.mail_refusal`: an objection recorded by the organisation that sent this message. */
export function objectsToSenderOf(messageId: RawBuilder<unknown>): RawBuilder<boolean> {
  return sql`status = 'objected' and organisation_id = (select coalesce(held.organisation_id, m.organisation_id)
    from people.outbox_message as m left join people.mandate as held on held.id = m.mandate_id where m.id = ${messageId})`;
}
