import { sql } from 'kysely';
import type { Page, PageRequest } from '#kit/api/paging.ts';
import { isId } from '#kit/base/ids.ts';
import type { Reader } from '../core/queries.ts';
import { type EventRegistration, registrationsWhere } from '../registrations/queries.ts';

export interface RegistrationFilters {
  event: string;
  email: string;
  state: ('registered' | 'waiting' | 'cancelled')[];
  attended: boolean;
}

function inTerritory({ territory }: Reader): ReturnType<typeof sql> {
  return sql`event_id in (select id from events.event where territory_id = ${territory?.id ?? null}::uuid)`;
}

export async function registrationsPage(
  ctx: Reader,
  { event, email, state, attended }: Partial<RegistrationFilters>,
  { after, limit, only }: PageRequest,
): Promise<Page<EventRegistration>> {
  const conditions = [inTerritory(ctx)];
  if (event !== undefined) conditions.push(sql`event_id = ${event}`);
  if (email !== undefined) conditions.push(sql`email = ${email.trim().toLowerCase()}`);
  if (state !== undefined) conditions.push(sql`state = any(${state}::text[])`);
  if (attended !== undefined) conditions.push(sql`attended = ${attended}`);
  if (only) conditions.push(sql`id = any(${[...only]}::uuid[])`);
  const matches = sql.join(conditions, sql` and `);
  const counted = await sql<{ total: number }>`
    select count(*)::int as total from events.registration where state <> 'removed' and ${matches}`.execute(
    ctx.db,
  );
  const rest = after !== null && isId(after) ? sql`${matches} and id > ${after}` : matches;
  const rows = await registrationsWhere(ctx, rest, limit + 1);
  const last = rows.length > limit ? (rows[limit - 1]?.id ?? null) : null;
  return { items: rows.slice(0, limit), total: counted.rows[0]?.total ?? 0, last };
}

interface RegistrationVersion {
  readonly id: string;
  readonly version: string;
  readonly identifiers: { readonly eventId: string };
}

/** For webhooks: a hash of what the API gives of each of the territory's registrations. */
export async function registrationVersions(ctx: Reader): Promise<RegistrationVersion[]> {
  const { rows } = await sql<RegistrationVersion>`
    select id, left(md5(row(state, attended, name, email, organisation, lang, answers, answers_version)::text), 16) as version,
      json_build_object('eventId', event_id) as identifiers
    from events.registration where state <> 'removed' and ${inTerritory(ctx)} order by id`.execute(ctx.db);
  return rows;
}
