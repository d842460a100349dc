import { type RawBuilder, sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { timeZone } from '#kit/dates/instant.ts';
import type { Period } from '#kit/dates/period.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { type CountedGroup, type Funnel, funnelOf, type PublicCounts, publicCounts } from './funnel.rules.ts';
import { afterTheirShow } from './shows.queries.ts';

/** An address that nobody confirmed counts as confirmed once the team has forwarded it. */
async function readGroups({ db }: Reader, which: RawBuilder<unknown>): Promise<CountedGroup[]> {
  const { rows } = await sql<CountedGroup>`
    select extract(year from at at time zone ${timeZone()}::text)::int as year,
      confirmed_at is not null or state = 'forwarded' as "isConfirmed",
      case answer when 'accepted' then register.survivor(actor_id) end as "acceptedBy",
      visitor_outcome as "visitorOutcome", company_outcome as "companyOutcome", team_outcome as "teamOutcome",
      count(*)::int as count
    from register.introduction where ${which} group by 1, 2, 3, 4, 5, 6 order by 1 desc`.execute(db);
  return rows;
}

export interface YearFunnel extends Funnel {
  readonly year: number;
}

/** By year of the request, the latest first. */
export async function funnelByYear(ctx: Reader): Promise<YearFunnel[]> {
  const byYear = Map.groupBy(await readGroups(ctx, owned(ctx)), (one) => one.year);
  return [...byYear].map(([year, groups]) => ({ year, ...funnelOf(groups) }));
}

/** What may be published of the requests made in this year. */
export async function introductionYear(ctx: Reader, year: number): Promise<PublicCounts> {
  return publicCounts((await readGroups(ctx, owned(ctx))).filter((one) => one.year === year));
}

/** How many requests of this period were accepted. Their outcomes are not given: they could be subtracted from the year's. */
export async function acceptedIntroductions(ctx: Reader, { from, to }: Period): Promise<number> {
  const isInPeriod = sql`(at at time zone ${timeZone()}::text)::date between ${from}::date and ${to}::date`;
  return funnelOf(await readGroups(ctx, sql`${owned(ctx)} and ${isInPeriod}`)).accepted;
}

/** Of the introductions tied to a mission, in every territory. `own` covers those of `territoryIds` only, without secrecy. */
export async function missionIntroductions(
  ctx: Reader,
  mission: string,
  territoryIds: readonly string[],
): Promise<{ readonly published: PublicCounts; readonly own: Funnel }> {
  const tied = sql`mission = ${mission}`;
  const ofReader = sql`${tied} and territory_id = any(${territoryIds}::uuid[])`;
  return {
    published: publicCounts(await readGroups(ctx, tied)),
    own: funnelOf(territoryIds.length === 0 ? [] : await readGroups(ctx, ofReader)),
  };
}

export interface FollowUpCounts {
  /** Sent to a company between a week and three months ago. */
  readonly unanswered: number;
  /** Accepted a month ago or more, after their show if they have one, for three months. */
  readonly withoutOutcome: number;
}

/** Older ones are left out, so that a task ends even if nobody ever answers. */
export async function followUpCounts(ctx: Ctx): Promise<FollowUpCounts> {
  const now = sql`${ctx.now()}::timestamptz`;
  const lacksOutcome = await afterTheirShow(
    ctx,
    sql`${owned(ctx)} and answer = 'accepted' and coalesce(team_outcome, visitor_outcome, company_outcome) is null
      and answered_at <= ${now} - interval '1 month'
      and (answered_at >= ${now} - interval '4 months' or mission is not null and asked_at >= ${now} - interval '3 months')`,
  );
  const { rows } = await sql<FollowUpCounts>`
    select count(*) filter (where answer is null and closed_at is null and confirmed_at is not null
        and decided_at between ${now} - interval '3 months' and ${now} - interval '7 days')::int as unanswered,
      count(*) filter (where ${lacksOutcome})::int as "withoutOutcome"
    from register.introduction as i where ${owned(ctx)} and state = 'forwarded' and email is not null`.execute(
    ctx.db,
  );
  return present(rows[0], 'an aggregate gives a row');
}
