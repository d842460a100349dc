import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { TradeShow } from '#kit/context/trade-show.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Introduction } from './rules.ts';

type Tied = Pick<Introduction, 'mission'>;

export type ShowOf = (row: Tied) => TradeShow | null;

/** The missions that these introductions are tied to. `outreach` declares how to read them. */
export async function readShows(ctx: Ctx, rows: readonly Tied[]): Promise<ShowOf> {
  const find = ctx.data.find((one) => one.findTradeShow)?.findTradeShow;
  const shows = new Map<string | null, TradeShow | null | undefined>();
  for (const slug of new Set(rows.flatMap((row) => row.mission ?? [])))
    shows.set(slug, await find?.(ctx, slug));
  return (row) => shows.get(row.mission) ?? null;
}

/** Time to come home and follow up. */
const daysAfterShow = 7;

/** Narrows a condition on the introductions `i` to those without a show, or whose show ended a week ago. */
export async function afterTheirShow(ctx: Ctx, which: RawBuilder<unknown>): Promise<RawBuilder<unknown>> {
  const { rows } = await sql<{ mission: string }>`
    select distinct mission from register.introduction as i where mission is not null and ${which}`.execute(
    ctx.db,
  );
  const showOf = await readShows(ctx, rows);
  const notHeld = rows.flatMap((row) => {
    const show = showOf(row);
    return show && (show.isCancelled || civilDay(ctx.now()) < addDays(show.endsOn, daysAfterShow))
      ? row.mission
      : [];
  });
  return sql`${which} and (i.mission is null or i.mission <> all(${notHeld}::text[]))`;
}

/** The introductions `i` on which somebody still counts for this mission: with these companies, or with any. */
export function plannedAt(mission: string, companies: readonly string[] | null): RawBuilder<unknown> {
  return sql`i.mission = ${mission} and i.email is not null and i.confirmed_at is not null
    and (i.answer = 'accepted' or i.answer is null and i.closed_at is null and i.state in ('waiting', 'forwarded'))
    and (${companies === null}::boolean or register.survivor(i.actor_id) in (
      select coalesce(survivor_id, id) from register.actor where slug = any(${companies ?? []}::text[])))`;
}

/** How many visitors a change to the mission, or to these companies of it, concerns. */
export async function countMeetingVisitors(
  { db }: Pick<Ctx, 'db'>,
  mission: string,
  companies: readonly string[] | null = null,
): Promise<number> {
  const { rows } = await sql<{ count: number }>`
    select count(distinct email)::int as count from register.introduction as i
    where ${plannedAt(mission, companies)}`.execute(db);
  return rows[0]?.count ?? 0;
}
