import { type RawBuilder, sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import { hasSecret } from '#people/public.ts';
import type { Reader } from '../core/queries.ts';
import { registrationLinkKind } from './link-kind.rules.ts';
import type { Registration } from './rules.ts';

const columns = sql`id, state, seat, rank, attended, name, email, organisation, lang, created_at as "createdAt",
  change_id as "changeId", earlier, imported, revision`;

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
): Promise<EventRegistration | null> {
  const { rows } = await sql<EventRegistration>`
    select ${columns}, event_id as "eventId" from events.link join events.registration on id = registration_id
    where ${hasSecret(registrationLinkKind, token)} and name is not null and state <> 'removed'`.execute(db);
  return rows[0] ?? null;
}

export interface EventRegistration extends Registration {
  readonly eventId: string;
}

/** By id, without the removed ones. */
export async function registrationsWhere(
  { db }: Pick<Reader, 'db'>,
  condition: RawBuilder<unknown>,
  limit: number,
): Promise<EventRegistration[]> {
  const { rows } =
    await sql<EventRegistration>`select ${columns}, event_id as "eventId" from events.registration
    where state <> 'removed' and ${condition} order by id limit ${limit}`.execute(db);
  return rows;
}

/** In any territory. */
export async function findRegistration(
  ctx: Pick<Reader, 'db'>,
  id: string,
): Promise<EventRegistration | null> {
  return isId(id) ? ((await registrationsWhere(ctx, sql`id = ${id}`, 1))[0] ?? null) : null;
}

/** The one that has a seat or waits for one. */
export async function findByAddress(
  ctx: Pick<Reader, 'db'>,
  eventId: string,
  email: string,
): Promise<Registration | null> {
  const active = sql`event_id = ${eventId} and email = ${email} and state <> 'cancelled'`;
  return (await registrationsWhere(ctx, active, 1))[0] ?? null;
}
