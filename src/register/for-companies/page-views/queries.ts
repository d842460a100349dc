import { type RawBuilder, sql } from 'kysely';
import { predates } from '#kit/context/releases.ts';
import { timeZone } from '#kit/dates/instant.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { MonthViews, PageViews } from './rules.ts';

/** An upgraded site waits for its team, since the privacy notice that it saved may say that nothing is measured. */
export async function countsViews(ctx: Reader): Promise<boolean> {
  const { rows } = await sql<{ isOn: boolean }>`
    select coalesce((select (content ->> 'countsViews')::boolean from register.company_settings where ${owned(ctx)}),
      not ${predates('1741')}) as "isOn"`.execute(ctx.db);
  return rows[0]?.isOn ?? false;
}

/** A booklet counts for each of its companies, and once for the site. */
function sums(scope: 'page' | 'site'): RawBuilder<unknown> {
  return sql`coalesce(sum(count) filter (where kind = 'view' and lang = 'fr'), 0)::int as fr,
    coalesce(sum(count) filter (where kind = 'view' and lang = 'en'), 0)::int as en,
    coalesce(sum(count) filter (where kind = 'booklet' or kind = 'in_booklet' and ${scope === 'page'}::boolean), 0)::int as booklets`;
}

/** A company knows only of the requests that were passed on to it. */
function introductions(ctx: Reader): RawBuilder<unknown> {
  return sql`(select actor_id, to_char(at at time zone ${timeZone()}::text, 'YYYY-MM') as month
    from register.introduction where ${owned(ctx)} and state = 'forwarded') as sent`;
}

/** Of the whole site or of one organisation, the latest month first. */
export async function viewsByMonth(ctx: Reader, actorId?: string): Promise<MonthViews[]> {
  const isWanted = actorId
    ? sql`actor_id in (select id from register.actor where id = ${actorId} or survivor_id = ${actorId} and register.holder(id) = ${actorId})`
    : sql`true`;
  const { rows } = await sql<MonthViews>`
    select month, fr, en, booklets, coalesce(introductions, 0) as introductions
    from (
      select month, ${sums(actorId ? 'page' : 'site')}
      from (select distinct month from register.page_view where ${owned(ctx)}) as counted
      left join (select * from register.page_view where ${owned(ctx)} and ${isWanted}) as wanted using (month) group by month
    ) as views
    full join (select month, count(*)::int as introductions from ${introductions(ctx)} where ${isWanted} group by month) as asked using (month)
    order by month desc`.execute(ctx.db);
  return rows;
}

/** The most read first. */
export async function viewsByPage(ctx: Reader, month: string): Promise<PageViews[]> {
  const { rows } = await sql<PageViews>`
    select coalesce(path, '/acteurs/' || slug) as path, name, fr, en, booklets,
      case when id is not null then coalesce(introductions, 0) end as introductions
    from (
      select path, register.holder(actor_id) as id, ${sums('page')} from register.page_view
      where ${owned(ctx)} and month = ${month} group by 1, 2
    ) as views
    left join register.actor using (id)
    left join (select register.holder(actor_id) as id, count(*)::int as introductions
      from ${introductions(ctx)} where month = ${month} group by 1) as asked using (id)
    order by fr + en desc, booklets desc, 1`.execute(ctx.db);
  return rows;
}
