// Merged profiles each keep their own main contact, for the day they are separated. `readContacts` shows one.

import { type RawBuilder, sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';

/** Before a contact becomes the main one of the profile `shownId`. The contact need not be stored yet. */
export async function clearFormerMain(tx: Tx, contactId: string, shownId: string): Promise<void> {
  const isOfAbsorbed = sql`exists (select from register.contact where id = ${contactId} and actor_id <> ${shownId})`;
  await sql`update register.contact set main = false where main and deleted_at is null and id <> ${contactId}
    and actor_id in (select id from register.actor
      where id = ${shownId} or survivor_id = ${shownId} and ${isOfAbsorbed})`.execute(tx);
}

/** What to store as `main`. An absorbed profile's main contact is not shown as one, so its form cannot unset it. */
export function storedMain(isMain: boolean, shownId: string): RawBuilder<boolean> {
  return sql`(${isMain} or main and actor_id <> ${shownId} and exists (
    select from register.contact as kept where kept.actor_id = ${shownId} and kept.main and kept.deleted_at is null))`;
}

/** After a separation, a profile gets back the main contact that one of the other profile's had replaced. */
export async function restoreReplacedMain(tx: Tx, keptId: string, absorbedId: string): Promise<void> {
  await sql`update register.contact set main = true where id = (
      select former.id from register.actor_change as line
      join register.change on change.id = line.change_id
      cross join jsonb_array_elements(line.cells) as cell
      join register.contact as successor on successor.id::text = cell ->> 'recordId' and successor.actor_id = ${absorbedId}
      join register.contact as former on former.actor_id = ${keptId} and former.deleted_at is null
        and cell -> 'replaced' @> to_jsonb(former.id)
      where line.actor_id = ${keptId} order by change.at desc limit 1)
    and not exists (select from register.contact where actor_id = ${keptId} and main and deleted_at is null)`.execute(
    tx,
  );
}
