import { sql } from 'kysely';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Span } from '../actors/active-years.rules.ts';
import { readSource, type SourceJson } from '../actors/actor.queries.ts';
import type { ActorName, FactSource, Mark } from '../core/actor.rules.ts';
import { keptByArguments } from '../core/last-change.queries.ts';
import { ownedActor, type Reader } from '../core/territory.queries.ts';
import { unknownValue } from '../core/vocabulary.rules.ts';
import type { FigureTotal } from '../figures/totals.rules.ts';
import { type ContentColumns, contentOf, type FigureContent } from '../model/figure.rules.ts';
import type { ActorFilters, Facet as FacetOfList } from '../model/filters.rules.ts';
import type { Indicator } from '../model/indicator.rules.ts';
import { passingActors } from '../search/filters.queries.ts';

/** What a dashboard groups by: why an actor is listed is the matter of the page of the perimeter. */
type Facet = Exclude<FacetOfList, 'inclusion'>;

export interface GroupCount {
  readonly value: string;
  /** Of a commune, as the register names it. */
  readonly label: string | null;
  readonly count: number;
}

/** Every number of a dashboard but those of its year, which rules draw from these. */
export interface DashboardNumbers {
  readonly total: number;
  readonly groups: Readonly<Record<Facet, readonly GroupCount[]>>;
  readonly spans: readonly Span[];
  /** By indicator and year; what is not here is not known. */
  readonly totals: readonly FigureTotal[];
}

interface CountRow {
  readonly side: Facet | 'total' | 'span';
  readonly value: string;
  readonly label: string | null;
  readonly count: number;
}

export const dashboardNumbers = keptByArguments(readNumbers);

async function readNumbers(ctx: Reader, filters: ActorFilters): Promise<DashboardNumbers> {
  const { rows } = await sql<CountRow>`${await passingActors(ctx, filters)}
    select 'total' as side, '' as value, null as label, count(*)::int as count from mine
    union all select 'kind', kind, null, count(*)::int from mine group by kind
    union all select 'layer', coalesce(layer, ${unknownValue}), null, count(*)::int from mine group by layer
    union all select 'domain', one.domain, null, count(*)::int from mine,
      unnest(case when domains = '{}' then array[${unknownValue}::text] else domains end) as one(domain) group by one.domain
    union all select 'commune', coalesce(commune_code, ${unknownValue}), max(commune), count(*)::int from mine group by commune_code
    union all select 'span', coalesce(left(a.active_from, 4), '') || '/' || coalesce(left(a.active_until, 4), ''), null,
      count(*)::int from mine as m join register.actor as a on a.id = m.id group by 2`.execute(ctx.db);
  const of = (side: CountRow['side']) => rows.filter((row) => row.side === side);
  return {
    total: of('total')[0]?.count ?? 0,
    groups: { kind: of('kind'), layer: of('layer'), domain: of('domain'), commune: of('commune') },
    spans: of('span').map(spanOf),
    totals: await figureTotals(ctx, filters),
  };
}

function spanOf({ value, count }: CountRow): Span {
  const [from = '', until = ''] = value.split('/');
  return { from: from === '' ? null : Number(from), until: until === '' ? null : Number(until), count };
}

interface TotalRow {
  readonly code: string;
  readonly year: number;
  readonly sum: string | null;
  readonly known: number;
  readonly in_words: number;
  readonly told_unknown: number;
  readonly contested: number;
  readonly sources: readonly string[] | null;
  readonly read_on: string | null;
}

/** The sums of the figures shown of these actors, by indicator and year. */
export const figureTotals = keptByArguments(readFigureTotals);

async function readFigureTotals(ctx: Reader, filters: ActorFilters): Promise<FigureTotal[]> {
  // `in` and `not in` read their subquery once. As joins, on tables too small to have statistics, the planner expects one figure
  // and may group the whole table again for each.
  const { rows } = await sql<TotalRow>`${await passingActors(ctx, filters)},
    shown as (
      select i.code, f.year, f.id, f.actor_id, f.indicator_id, f.number, f.amount_cents, f.words, f.unknown_reason, f.read_on,
        s.title, coalesce(f.number, f.amount_cents) as value, (f.actor_id, f.indicator_id, f.year) in (
          select actor_id, indicator_id, left(period, 4)::int from register.standing_figure
          group by 1, 2, 3 having count(*) > 1 and count(distinct (number, amount_cents, words, unknown_reason)) > 1
        ) as is_contested
      from mine as m join register.shown_figure as f on f.actor_id = m.id
      join register.indicator as i on i.id = f.indicator_id
      join register.source as s on s.id = f.source_id
      where i.id not in (select indicator_id from register.indicator_withdrawal)
    )
    select code, year, sum(value)::text as sum, (count(value))::int as known, (count(words))::int as in_words,
      (count(unknown_reason))::int as told_unknown,
      (count(*) filter (where is_contested))::int as contested,
      array_agg(distinct title) filter (where value is not null) as sources,
      (max(read_on) filter (where value is not null))::text as read_on
    from shown group by code, year order by code, year`.execute(ctx.db);
  return rows.map(({ in_words: inWords, told_unknown: toldUnknown, read_on: readOn, sources, ...row }) => ({
    ...row,
    inWords,
    toldUnknown,
    readOn,
    sources: sources ?? [],
  }));
}

/** The last year of which the register holds a figure, not after this one; null when it holds none. */
export const lastFigureYear = keptByArguments(readLastFigureYear);

async function readLastFigureYear(ctx: Reader, thisYear: number): Promise<number | null> {
  const { rows } = await sql<{ year: number | null }>`
    select max(left(period, 4))::int as year from register.standing_figure where left(period, 4)::int <= ${thisYear}
      and ${ownedActor(ctx, 'actor_id')}`.execute(ctx.db);
  return rows[0]?.year ?? null;
}

/** As many lines as a page holds; files hold them all. */
export const linesMax = 300;

/** An actor behind a total, with the figure that it brings; null where nothing is known of it. */
export interface FigureBehind extends ActorName {
  readonly content: FigureContent | null;
  readonly period: PartialDate | null;
  readonly mark: Mark | null;
  readonly source: FactSource | null;
}

interface FigureRow extends ContentColumns {
  readonly slug: string;
  readonly name: string;
  readonly period: PartialDate | null;
  readonly mark: Mark | null;
  readonly source: SourceJson | null;
}

/** Who a total counts, in the order of names: first the known, then those in words, then those not known. */
export const figuresBehind = keptByArguments(readFiguresBehind);

async function readFiguresBehind(
  ctx: Reader,
  filters: ActorFilters,
  indicator: Pick<Indicator, 'id'>,
  year: number,
): Promise<FigureBehind[]> {
  const { rows } = await sql<FigureRow>`${await passingActors(ctx, filters)}
    select a.slug, a.name, f.period, f.mark, f.number::text as number, f.amount_cents, f.words, f.unknown_reason,
      to_jsonb(s) as source
    from mine as m join register.actor as a on a.id = m.id
    left join register.shown_figure as f on f.actor_id = m.id and f.indicator_id = ${indicator.id}::uuid and f.year = ${year}
    left join register.source as s on s.id = f.source_id
    order by (coalesce(f.number, f.amount_cents) is null), (f.words is null), (f.unknown_reason is null),
      m.sort_name collate "C", a.slug limit ${linesMax}`.execute(ctx.db);
  return rows.map((row) => ({
    slug: row.slug,
    name: row.name,
    content: row.period === null ? null : contentOf(row),
    period: row.period,
    mark: row.mark,
    source: row.source === null ? null : readSource(row.source),
  }));
}

export interface ActorBehind extends ActorName {
  readonly from: PartialDate | null;
  readonly until: PartialDate | null;
}

/** Who began in a year, or was active in it as far as dates tell. */
export const actorsBehind = keptByArguments(readActorsBehind);

async function readActorsBehind(
  ctx: Reader,
  filters: ActorFilters,
  what: 'actives' | 'creations',
  year: number,
): Promise<ActorBehind[]> {
  const condition =
    what === 'creations'
      ? sql`left(a.active_from, 4)::int = ${year}`
      : sql`left(a.active_from, 4)::int <= ${year} and (a.active_until is null or left(a.active_until, 4)::int >= ${year})`;
  const { rows } = await sql<ActorBehind>`${await passingActors(ctx, filters)}
    select a.slug, a.name, a.active_from as "from", a.active_until as until
    from mine as m join register.actor as a on a.id = m.id where ${condition}
    order by m.sort_name collate "C", a.slug limit ${linesMax}`.execute(ctx.db);
  return rows;
}
