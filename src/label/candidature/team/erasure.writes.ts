import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';

/** Erases the name of each guest reader whose message was erased: without the address, no request could find that name. */
export async function eraseReaderNames(tx: Tx): Promise<void> {
  const erased = sql`
    select recipient.link_id from label.reading_recipient as recipient
    join people.outbox_message as message on message.id = recipient.message_id where message.erased_at is not null`;
  await sql`update label.reading_link set reader = null where reader is not null and id in (${erased})`.execute(
    tx,
  );
  await sql`update label.reading_recipient set reader = null where reader is not null and link_id in (${erased})`.execute(
    tx,
  );
}
