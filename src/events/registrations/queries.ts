import { sql } from 'kysely';
import { hasSecret } from '#people/public.ts';
import type { Reader } from '../core/queries.ts';
import { registrationLinkKind } from './link-kind.rules.ts';
import type { Registration } from './rules.ts';

const columns = sql`id, state, seat, rank, attended, name, email, organisation, lang, created_at as "createdAt",
  change_id as "changeId", earlier, imported`;

/** In order of arrival, removed ones included. The caller has read the event in its own territory. */
export async function readRegistrations(
  { db }: Pick<Reader, 'db'>,
  eventId: string,
): Promise<Registration[]> {
  const { rows } =
    await sql<Registration>`select ${columns} from events.registration where event_id = ${eventId} order by rank`.execute(
      db,
    );
  return rows;
}

/** Null once the registration is removed or erased. */
export async function findByLink(
  { db }: Pick<Reader, 'db'>,
  token: string,
): Promise<(Registration & { readonly eventId: string }) | null> {
  const { rows } = await sql<Registration & { eventId: string }>`
    select ${columns}, event_id as "eventId" from events.link join events.registration on id = registration_id
    where ${hasSecret(registrationLinkKind, token)} and name is not null and state <> 'removed'`.execute(db);
  return rows[0] ?? null;
}
