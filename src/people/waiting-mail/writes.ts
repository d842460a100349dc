import { type RawBuilder, sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import type { DropReason } from './rules.ts';

/** These messages will not leave, and are no failure for anybody to look at. Answers their ids. */
export async function dropMessages(
  tx: Tx,
  which: RawBuilder<unknown>,
  reason: DropReason,
): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`
    update people.outbox_message
    set state = 'given_up', failure = ${reason}, last_error = null, body = '', attachment = null, reply_to = null
    where state <> 'sent' and erased_at is null and (${which}) returning id`.execute(tx);
  return rows.map((row) => row.id);
}
