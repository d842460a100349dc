// What is new for a search: the one read of the feed and of the monthly mail. It is the same for every reader.

import { type RawBuilder, sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { publicFacts } from '#register/actors/company-facts/facts.queries.ts';
import { listedFor, publicReader } from '#register/actors/core/visibility.queries.ts';
import { filtersSaid, namesIn } from '#register/actors/model/facet-label.rules.ts';
import { type ActorFilters, facets } from '#register/actors/model/filters.rules.ts';
import type { Need } from '#register/actors/needs/need.rules.ts';
import { currentNeeds, publicNeeds } from '#register/actors/needs/queries.ts';
import { countActors, countOwnFacets, matchedActors } from '#register/actors/search/filters.queries.ts';
import { listedActors } from '#register/actors/search/list.queries.ts';
import { appliedOwnFilters } from '#register/actors/search/own-filters.queries.ts';
import { announcedRounds, firstReported } from './rounds.queries.ts';
import { isNeedAsked, type News } from './rules.ts';

type Reader = Pick<Ctx, 'db' | 'territory' | 'now'>;

/** The filters in words; empty for the whole directory. */
export async function describeSearch(ctx: Reader, filters: ActorFilters, lang: Lang): Promise<string> {
  const own = await countOwnFacets(publicReader(ctx), filters);
  const counts = await countActors(publicReader(ctx), filters);
  return filtersSaid(filters, lang, namesIn(counts.facets), own);
}

/**
 * The directory widens a search that finds nothing: it shows similar names, and ignores a town where nobody is listed or a column
 * that is gone. It says so on the page. A feed or a mail would pass those off as matches, so here they find nobody.
 */
async function matchingRanks(ctx: Reader, filters: ActorFilters): Promise<number[]> {
  const { own = [] } = filters;
  const applied = new Set((await appliedOwnFilters(ctx, own)).map(([name]) => name));
  const { match, ignored, total, ranks } = await matchedActors(ctx, filters);
  const isWidened =
    match === 'near' ||
    own.some(([name]) => !applied.has(name)) ||
    facets.some((facet) => {
      const asked = filters[facet].length;
      return asked > 0 && ignored.filter((one) => one.facet === facet).length === asked;
    });
  return isWidened ? [] : ranks('name', new Map(), 0, total);
}

/** When the actor `a` became public. An id holds the time of its creation, except in the example. */
const publicSince: RawBuilder<Date> = sql`coalesce(a.public_since, case when substr(a.id::text, 15, 1) = '7'
  then to_timestamp(('x0000' || translate(left(a.id::text, 13), '-', ''))::bit(64)::bigint / 1000.0)
  else (select min(entered_at) from register.field_value where actor_id = a.id) end)`;

interface NewsRow {
  readonly slug: string;
  readonly kind: Need['kind'] | null;
  readonly roundId: string | null;
  readonly firstId: string;
  readonly at: Date;
  readonly total: number;
}

export interface NewsPeriod {
  /** Excluded. Null for no start. */
  readonly from: Date | null;
  readonly limit: number;
}

/** Up to `ctx.now()`. A need that was there when its organisation became public is told with the organisation. */
export async function readNews(
  asking: Reader,
  filters: ActorFilters,
  { from, limit }: NewsPeriod,
): Promise<News> {
  const ctx = publicReader(asking);
  const now = ctx.now();
  const ranks = await matchingRanks(ctx, filters);
  if (ranks.length === 0) return { items: [], total: 0 };
  const open = (await currentNeeds(ctx)).flatMap(({ id, needs }) =>
    needs.filter((need) => isNeedAsked(filters, need)).map(({ kind }) => ({ id, kind })),
  );
  const { rows } = await sql<NewsRow>`
    with matching as materialized (
      select a.id, a.slug, ${publicSince} as at from unnest(${ranks}::int[]) as given (rank)
      join register.actor as a on a.rank = given.rank
      where ${listedFor(ctx, 'a')} and (a.active_until is null or a.active_until > ${civilDay(now)})
    ), news as (
      select slug, null::text as kind, at, null::uuid as round_id, null::uuid as first_id from matching
      union all
      select matching.slug, shown.kind, coalesce(stored.public_since, stored.at), null, null
      from jsonb_to_recordset(${JSON.stringify(open)}::jsonb) as asked (id uuid, kind text)
      join matching on matching.id = asked.id
      join register.standing_need as shown on shown.actor_id = asked.id and shown.kind = asked.kind
      join register.need as stored on stored.id = shown.id
      where coalesce(stored.public_since, stored.at) > matching.at
      union all
      select matching.slug, null, round.at, round.id, round.first_id from (${announcedRounds}) as round
      join matching on matching.id = round.actor_id
      where round.at > matching.at or (round.at = matching.at and round.import_id is null)
    )
    select slug, kind, at, round_id as "roundId", first_id as "firstId", count(*) over ()::int as total from news
    where at > coalesce(${from}::timestamptz, '-infinity') and at <= ${now}::timestamptz
    order by at desc, slug, kind, round_id limit ${limit}`.execute(ctx.db);
  const slugs = [...new Set(rows.map((row) => row.slug))];
  const actors = new Map((await listedActors(ctx, slugs)).map((one) => [one.slug, one]));
  const needsBySlug = await publicNeeds(ctx, slugs, civilDay(now));
  const funded = rows.filter((row) => row.roundId !== null).map((row) => row.slug);
  const facts = funded.length > 0 ? await publicFacts(ctx, funded) : undefined;
  const items = rows.flatMap(({ slug, kind, at, roundId, firstId }) => {
    const [actor, needs = []] = [actors.get(slug), needsBySlug.get(slug)];
    const need = kind === null ? null : needs.find((one) => one.kind === kind);
    const fact = roundId === null ? null : firstReported(facts?.get(slug), roundId);
    if (!actor || need === undefined || fact === undefined) return [];
    return { at, actor, need, needs, round: fact && { firstId, fact } };
  });
  return { items, total: (rows[0]?.total ?? 0) - (rows.length - items.length) };
}
