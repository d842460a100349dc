import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { personalLinks } from './inventory.rules.ts';
import { refersTo } from './subject.queries.ts';

/** Closes the links sent to a person. Call it before their address is erased: it is how the links are found. */
export async function closeLinks(tx: Tx, keys: readonly string[]): Promise<void> {
  for (const link of personalLinks)
    await sql`
      insert into people.closed_link (token_hash)
      select ${sql.ref(link.hash)} from ${sql.table(link.table)}
      where ${sql.ref(link.hash)} is not null and ${refersTo(link, keys)}
      on conflict do nothing`.execute(tx);
}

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
