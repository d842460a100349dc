import { memoize } from '#kit/base/memoize.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import { rowCounter } from '#kit/cache/row-counter.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Span } from '../actors/active-years.rules.ts';
import type { ActorName } from '../core/actor.rules.ts';
import { keptByArguments } from '../core/last-change.queries.ts';
import { byName, communeCounts, type ListedRow, listedRows } from '../core/listed.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { unknownValue } from '../core/vocabulary.rules.ts';
import { type FiguresRow, publicFigureRows } from '../figure-data/cache.queries.ts';
import type { Figure } from '../figure-data/figures.rules.ts';
import type { TypedIndicator } from '../figures/built-in.rules.ts';
import { type ActorWithFigures, listedFigures } from '../figures/figures.queries.ts';
import { totalledIndicators } from '../figures/indicators.queries.ts';
import { type LatestTotal, latestKnown, latestKnownTotal } from '../figures/latest.rules.ts';
import { atLowerBound } from '../figures/lower-bounds.rules.ts';
import { defaultYear, type FigureTotal, totalsOf, yearQuantity, yearsOf } from '../figures/totals.rules.ts';
import {
  type ActorFilters,
  countFilters,
  everyActor,
  type Facet as FacetOfList,
} from '../model/filters.rules.ts';
import { topSectors } from '../model/subdomain.rules.ts';
import { passingRows } from '../search/passing-rows.queries.ts';
import type { TermCounts } from './dashboard.rules.ts';
import { countTerms, hasOwnTerms } from './terms.queries.ts';

/** What a dashboard groups by: why an actor is listed is the matter of the page of the perimeter. */
type Facet = Exclude<FacetOfList, 'inclusion'>;

export interface GroupCount {
  readonly value: string;
  /** Of a commune or an own sector, as the register names it. */
  readonly label: string | null;
  readonly count: number;
}

/** Every number of a dashboard but those of its year, which rules draw from these. */
export interface DashboardNumbers {
  readonly total: number;
  readonly groups: Readonly<Record<Facet, readonly GroupCount[]>>;
  /** Kinds and sectors with the territory's own. Null while it has none. */
  readonly terms: TermCounts | null;
  readonly spans: readonly Span[];
  /** By indicator and year; what is not here is not known. */
  readonly totals: readonly FigureTotal[];
}

export const dashboardNumbers = keptByArguments(readNumbers);

async function readNumbers(ctx: Reader, filters: ActorFilters): Promise<DashboardNumbers> {
  const [rows, totals] = await Promise.all([passingRows(ctx, filters), figureTotals(ctx, filters)]);
  const terms = (await hasOwnTerms(ctx)) ? await countTerms(ctx, rows) : null;
  const counts = countsOf(rows);
  const ownNames = new Map(terms?.domain.filter((one) => one.isOwn).map((one) => [one.code, one.name.fr]));
  const domain = counts.groups.domain.map((one) => ({ ...one, label: ownNames.get(one.value) ?? null }));
  return { ...counts, groups: { ...counts.groups, domain }, terms, totals };
}

const kinds = rowCounter<ListedRow>(byName, (row) => [row.kind]);
const layers = rowCounter<ListedRow>(byName, (row) => [row.layer ?? unknownValue]);
const domains = rowCounter<ListedRow>(byName, (row) =>
  topSectors(row).length > 0 ? topSectors(row) : [unknownValue],
);
const spans = rowCounter<ListedRow>(byName, (row) => [
  `${row.activeFrom?.slice(0, 4) ?? ''}/${row.activeUntil?.slice(0, 4) ?? ''}`,
]);

const countsOf = memoize((rows: readonly ListedRow[]): Omit<DashboardNumbers, 'terms' | 'totals'> => {
  const groupsOf = (counts: ReadonlyMap<string, number>): GroupCount[] =>
    [...counts].map(([value, count]) => ({ value, label: null, count }));
  const commune = [...communeCounts(rows)].map(([code, { name, count }]) => ({
    value: code ?? unknownValue,
    label: name,
    count,
  }));
  return {
    total: rows.length,
    groups: {
      kind: groupsOf(kinds(rows)),
      layer: groupsOf(layers(rows)),
      domain: groupsOf(domains(rows)),
      commune,
    },
    spans: groupsOf(spans(rows)).map(spanOf),
  };
});

function spanOf({ value, count }: GroupCount): Span {
  const [from = '', until = ''] = value.split('/');
  return { from: from === '' ? null : Number(from), until: until === '' ? null : Number(until), count };
}

/** The sums of the public figures shown of these actors, by indicator and year. */
export const figureTotals = keptByArguments(readFigureTotals);

async function readFigureTotals(ctx: Reader, filters: ActorFilters): Promise<FigureTotal[]> {
  const [indicators, actors] = await Promise.all([totalledIndicators(ctx), totalledActors(ctx, filters)]);
  return keptTotals(actors, indicators);
}

const keptTotals = memoize(totalsOf);

type TotalledActor = Pick<ActorWithFigures, 'activeUntil' | 'years'>;

/** Without a filter, the array is the same while the figures and the closing dates are, so an edit adds nothing up again. */
async function totalledActors(ctx: Reader, filters: ActorFilters): Promise<readonly TotalledActor[]> {
  if (countFilters(filters) > 0) return listedFigures(ctx, filters);
  const [figures, rows] = await Promise.all([publicFigureRows(ctx), listedRows(ctx)]);
  return withClosings(figures, [...closings(rows).keys()].join(','));
}

const closings = rowCounter<ListedRow>(byName, ({ id, activeUntil }) =>
  activeUntil === null ? [] : [`${id} ${activeUntil}`],
);

const withClosings = memoize((figures: readonly FiguresRow[], closed: string): TotalledActor[] => {
  const dates = new Map(closed.split(',').map((one) => one.split(' ') as [string, PartialDate]));
  return figures.map(({ id, years }) => ({ years, activeUntil: dates.get(id) ?? null }));
});

/** By indicator's code, the sum of these actors' latest public figures up to this year. For a yearly flow, the year's total. */
export const latestTotals = keptByArguments(readLatestTotals);

type LatestTotals = ReadonlyMap<string, LatestTotal>;

async function readLatestTotals(ctx: Reader, filters: ActorFilters, year: number): Promise<LatestTotals> {
  const [indicators, actors] = await Promise.all([totalledIndicators(ctx), totalledActors(ctx, filters)]);
  return latestByYear(actors, indicators)(String(year), () => {
    const known = actors.filter((one) => one.years.length > 0);
    return new Map(indicators.map((one) => [one.code, latestKnownTotal(known, one, year)]));
  });
}

const latestByYear = memoize((_actors: readonly TotalledActor[], _indicators: readonly TypedIndicator[]) =>
  recentResults<LatestTotals>(4),
);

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

/**
 * Who a total counts, in the order of names: first the known, then those in words, then those not known. A round has its own line.
 * If a page cannot hold all the figures, the largest come first.
 */
export const figuresBehind = keptByArguments(readFiguresBehind);

async function readFiguresBehind(
  ctx: Reader,
  filters: ActorFilters,
  indicator: TypedIndicator,
  year: number,
  isLatest: boolean,
): Promise<FigureBehind[]> {
  const lines = (await listedFigures(ctx, filters)).flatMap((actor): (FigureBehind & { size: number })[] => {
    const { slug, name, years } = actor;
    const counted = isLatest
      ? latestKnown(actor, indicator, year)
      : yearsOf(indicator, years).find((one) => one.year === year);
    const size = Number((counted && yearQuantity(atLowerBound(counted))) ?? -Number.MAX_VALUE);
    return (counted?.shown ?? [null]).map((figure) => ({ slug, name, figure, size }));
  });
  const place = ({ figure }: FigureBehind): number => contentOrder[figure?.content.is ?? 'none'];
  const isCut = lines.filter((one) => one.figure !== null).length > linesMax;
  return lines.sort((a, b) => (isCut && b.size - a.size) || place(a) - place(b)).slice(0, linesMax);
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
  const yearOf = (date: PartialDate): number => Number(date.slice(0, 4));
  const counts = ({ activeFrom: from, activeUntil: until }: ListedRow): boolean =>
    from !== null &&
    (what === 'creations'
      ? yearOf(from) === year
      : yearOf(from) <= year && (until === null || yearOf(until) >= year));
  return (await passingRows(ctx, filters))
    .filter(counts)
    .slice(0, linesMax)
    .map(({ slug, name, activeFrom, activeUntil }) => ({ slug, name, from: activeFrom, until: activeUntil }));
}
