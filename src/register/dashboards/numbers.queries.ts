import { sql } from 'kysely';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Span } from '../actors/active-years.rules.ts';
import type { ActorName } from '../core/actor.rules.ts';
import { keptByArguments } from '../core/last-change.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { unknownValue } from '../core/vocabulary.rules.ts';
import type { Figure } from '../figure-data/figures.rules.ts';
import type { TypedIndicator } from '../figures/built-in.rules.ts';
import { listedFigures } from '../figures/figures.queries.ts';
import { totalledIndicators } from '../figures/indicators.queries.ts';
import { defaultYear, type FigureTotal, totalsOf, yearsOf } from '../figures/totals.rules.ts';
import { type ActorFilters, everyActor, type Facet as FacetOfList } from '../model/filters.rules.ts';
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

/** The sums of the public figures shown of these actors, by indicator and year. */
export const figureTotals = keptByArguments(readFigureTotals);

async function readFigureTotals(ctx: Reader, filters: ActorFilters): Promise<FigureTotal[]> {
  const indicators = await totalledIndicators(ctx);
  return totalsOf(await listedFigures(ctx, filters), indicators);
}

/** The year that the register's figures are shown for by default, not after this one; null when it holds none. */
export async function lastFigureYear(ctx: Reader, thisYear: number): Promise<number | null> {
  return defaultYear(await figureTotals(ctx, everyActor), await totalledIndicators(ctx), thisYear);
}

/** As many lines as a page holds; files hold them all. */
export const linesMax = 300;

/** An actor behind a total, with a figure that it brings; null where nothing is known of it. */
export interface FigureBehind extends ActorName {
  readonly figure: Figure | null;
}

const contentOrder = { number: 0, money: 0, words: 1, unknown: 2, none: 3 } as const;

/** Who a total counts, in the order of names: first the known, then those in words, then those not known. A round has its own line. */
export const figuresBehind = keptByArguments(readFiguresBehind);

async function readFiguresBehind(
  ctx: Reader,
  filters: ActorFilters,
  indicator: TypedIndicator,
  year: number,
): Promise<FigureBehind[]> {
  const lines = (await listedFigures(ctx, filters)).flatMap(({ slug, name, years }): FigureBehind[] => {
    const shown = yearsOf(indicator, years).find((one) => one.year === year)?.shown ?? [null];
    return shown.map((figure) => ({ slug, name, figure }));
  });
  const place = ({ figure }: FigureBehind): number => contentOrder[figure?.content.is ?? 'none'];
  return lines.sort((a, b) => place(a) - place(b)).slice(0, linesMax);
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
