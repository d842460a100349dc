import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import type { Tx } from '#kit/db/database.ts';

function eventOf(event: string, territoryId: string): JournalEvent {
  return { event, subject: `people/organisation/${territoryId}`, topic: 'people/organisations' };
}

/** Closes the territory's public pages here, and deletes nothing. With an address, they redirect to it. */
export async function setOwnSite(tx: Tx, territoryId: string, url: string | null): Promise<JournalEvent> {
  await sql`insert into people.own_site (organisation_id, url) values (${territoryId}, ${url})
    on conflict (organisation_id) do update set url = excluded.url`.execute(tx);
  return eventOf('own_site.set', territoryId);
}

/** Opens its public pages again. */
export async function removeOwnSite(tx: Tx, territoryId: string): Promise<JournalEvent> {
  await sql`delete from people.own_site where organisation_id = ${territoryId}`.execute(tx);
  return eventOf('own_site.removed', territoryId);
}
