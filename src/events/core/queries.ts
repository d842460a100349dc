import { type RawBuilder, sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import type { Period } from '#kit/dates/period.ts';
import { selectFields } from '#kit/fields/sql.ts';
import { findScope } from '#people/public.ts';
import { eventFields } from './fields.rules.ts';
import { type EventYear, heldIn, isOver, type TerritoryEvent, yearTotals } from './rules.ts';

export type Reader = Pick<Ctx, 'db' | 'territory'>;
type ClockReader = Reader & Pick<Ctx, 'now'>;

/** The territory's events, drafts included, earliest first. */
export async function readEvents(
  { db, territory }: Reader,
  which: RawBuilder<unknown> = sql`true`,
): Promise<TerritoryEvent[]> {
  const { rows } = await sql<TerritoryEvent>`
    select e.id, e.slug, e.former_slugs as "formerSlugs", e.state, ${selectFields(eventFields, 'e')}, revision, updated_at as "updatedAt", counts.*,
      picture, reminded_for::text as "remindedFor"
    from events.event as e, lateral (
      select count(seat)::int as registered, count(*) filter (where r.state = 'waiting')::int as waiting,
        nullif(count(seat) filter (where r.attended), 0)::int as attended
      from events.registration as r where r.event_id = e.id) as counts
    where territory_id = ${territory?.id ?? null}::uuid and ${which} order by starts_at, e.id`.execute(db);
  return rows;
}

export async function findEvent(ctx: Reader, id: string): Promise<TerritoryEvent | null> {
  return isId(id) ? ((await readEvents(ctx, sql`e.id = ${id}`))[0] ?? null) : null;
}

/** By the end of any public address that it has had: its id, its slug, or its slug before a rename. */
export async function findEventAt(ctx: Reader, address: string): Promise<TerritoryEvent | null> {
  if (isId(address)) return findEvent(ctx, address);
  if (!/^[a-z0-9-]+$/.test(address)) return null;
  return (await readEvents(ctx, sql`(e.slug = ${address} or ${address} = any(e.former_slugs))`))[0] ?? null;
}

/** For a task or an API address, which names no territory. */
export async function findEventAnywhere(
  ctx: Pick<Ctx, 'db'>,
  id: string,
): Promise<(TerritoryEvent & { readonly territory: Scope }) | null> {
  if (!isId(id)) return null;
  const { rows } = await sql<{ id: string }>`
    select territory_id as id from events.event where id = ${id}`.execute(ctx.db);
  const territory = rows[0] && (await findScope(ctx, 'territory', rows[0].id));
  const event = territory && (await findEvent({ db: ctx.db, territory }, id));
  return event ? { ...event, territory } : null;
}

/** Every write to an event or to its registrations takes this lock first. */
export async function lockEvent(ctx: Reader, id: string): Promise<TerritoryEvent | null> {
  await sql`select from events.event where id = ${id} for update`.execute(ctx.db);
  return findEvent(ctx, id);
}

/** Cancelled events stay on the agenda. */
export function publicEvents(ctx: Reader): Promise<TerritoryEvent[]> {
  return readEvents(ctx, sql`e.state <> 'draft'`);
}

/** The published events that are not over, earliest first. */
export async function nextEvents(ctx: ClockReader, limit: number): Promise<TerritoryEvent[]> {
  const recent = sql`e.state = 'published' and coalesce(ends_at, starts_at + interval '2 days') > ${ctx.now()}`;
  return (await readEvents(ctx, recent)).filter((one) => !isOver(one, ctx.now())).slice(0, limit);
}

/** The totals of a year or a period; null if no event was held, since the team may not have recorded them. */
export async function eventYear(ctx: ClockReader, when: number | Period): Promise<EventYear | null> {
  return yearTotals(await publicEvents(ctx), when, ctx.now());
}

/** The events that those totals count, earliest first. */
export async function eventsHeld(ctx: ClockReader, when: number | Period): Promise<TerritoryEvent[]> {
  return heldIn(await publicEvents(ctx), when, ctx.now());
}

/** The ids of the territories whose agenda has an event. */
export async function territoriesWithAgenda({ db }: Pick<Ctx, 'db'>): Promise<Set<string>> {
  const { rows } = await sql<{
    id: string;
  }>`select distinct territory_id as id from events.event where state <> 'draft'`.execute(db);
  return new Set(rows.map((row) => row.id));
}

/**
 * The different people at these events: those who came or, where nobody was checked in, those who had a place. Null if there is none,
 * since registrations may have been taken elsewhere. Somebody who was erased counts at each event.
 */
export async function countParticipants(
  { db }: Reader,
  held: readonly TerritoryEvent[],
): Promise<number | null> {
  const ids = (isCheckedIn: boolean): string[] =>
    held.flatMap(({ id, attended }) => ((attended !== null) === isCheckedIn ? id : []));
  const { rows } = await sql<{ count: number }>`
    select count(distinct coalesce(lower(email), lower(name), id::text))::int as count from events.registration
    where seat is not null and (event_id = any(${ids(false)}::uuid[]) or attended and event_id = any(${ids(true)}::uuid[]))`.execute(
    db,
  );
  return rows[0]?.count || null;
}
