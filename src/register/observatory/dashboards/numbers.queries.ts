import { memoize } from '#kit/base/memoize.ts';
import { rowCounter } from '#kit/cache/row-counter.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Span } from '#register/actors/actors/active-years.rules.ts';
import type { ActorName } from '#register/actors/core/actor.rules.ts';
import { keptByArguments } from '#register/actors/core/last-change.queries.ts';
import { byName, communeCounts, type ListedRow, listedRows } from '#register/actors/core/listed.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { unknownValue } from '#register/actors/core/vocabulary.rules.ts';
import type { TypedIndicator } from '#register/actors/figures/built-in.rules.ts';
import type { Figure, YearFigures } from '#register/actors/figures/data/figures.rules.ts';
import { listedFigures } from '#register/actors/figures/figures.queries.ts';
import { latestKnown } from '#register/actors/figures/latest.rules.ts';
import { atLowerBound } from '#register/actors/figures/lower-bounds.rules.ts';
import { type FigureTotal, yearQuantity, yearsOf } from '#register/actors/figures/totals.rules.ts';
import type { ActorFilters, Facet as FacetOfList } from '#register/actors/model/filters.rules.ts';
import { isAmongSectors, topSectors } from '#register/actors/model/subdomain.rules.ts';
import { passingRows } from '#register/actors/search/passing-rows.queries.ts';
import { kindCounts, layerCounts } from '#register/actors/search/whole-counts.queries.ts';
import type { CountedLine } from './counted-lines.rules.ts';
import type { TermCounts } from './dashboard.rules.ts';
import { countTerms, hasOwnTerms } from './terms.queries.ts';
import { figureTotals } from './totals.queries.ts';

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
  const all = (await hasOwnTerms(ctx)) ? await countTerms(ctx, rows) : null;
  const terms = all && {
    ...all,
    domain: all.domain.filter((one) => isAmongSectors(one.code, filters.domain)),
  };
  const counts = countsOf(rows);
  const ownNames = new Map(terms?.domain.filter((one) => one.isOwn).map((one) => [one.code, one.name.fr]));
  const domain = counts.groups.domain
    .filter((one) => isAmongSectors(one.value, filters.domain))
    .map((one) => ({ ...one, label: ownNames.get(one.value) ?? null }));
  return { ...counts, groups: { ...counts.groups, domain }, terms, totals };
}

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
      kind: groupsOf(kindCounts(rows)),
      layer: groupsOf(layerCounts(rows)),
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
  const lines = (await listedFigures(ctx, filters)).map((row) => ({
    row,
    figures: isLatest
      ? latestKnown(row, indicator, year)
      : yearsOf(indicator, row.years).find((one) => one.year === year),
  }));
  return firstLines(lines);
}

/** With each organisation's name and town, in the order of names. */
export async function namedLines(ctx: Reader, lines: readonly CountedLine[]): Promise<NamedLine[]> {
  const byId = new Map(lines.map((one) => [one.id, one]));
  return (await listedRows(ctx)).flatMap((row) => {
    const line = byId.get(row.id);
    return line ? { id: row.id, reason: line.reason, figures: line.figures, row } : [];
  });
}

export interface NamedLine extends CountedLine {
  readonly row: ListedRow;
}

export function firstLines(
  all: readonly { readonly row: ActorName; readonly figures: YearFigures | undefined }[],
): FigureBehind[] {
  const lines = all.flatMap(({ row: { slug, name }, figures }): (FigureBehind & { size: number })[] => {
    const size = Number((figures && yearQuantity(atLowerBound(figures))) ?? -Number.MAX_VALUE);
    return (figures?.shown ?? [null]).map((figure) => ({ slug, name, figure, size }));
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
