import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { unsubscribeLinkKind } from '../links/kinds.rules.ts';
import { hasSecret } from '../links/queries.ts';
import { mailboxHash } from './bulk.rules.ts';

/** Those of these addresses that refuse bulk mail. */
export async function unsubscribedAmong(
  ctx: Pick<Ctx, 'db'>,
  addresses: readonly string[],
): Promise<Set<string>> {
  const { rows } = await sql<{
    hash: string;
  }>`select mailbox_hash as hash from people.unsubscription`.execute(ctx.db);
  const hashes = new Set(rows.map((row) => row.hash));
  return new Set(hashes.size === 0 ? [] : addresses.filter((address) => hashes.has(mailboxHash(address))));
}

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
    select mailbox_hash as "mailboxHash", message_id as "messageId", at is not null as "isUnsubscribed"
    from people.unsubscribe_link as link left join people.unsubscription using (mailbox_hash)
    where ${hasSecret(unsubscribeLinkKind, token)}`.execute(ctx.db);
  return rows[0] ?? null;
}
