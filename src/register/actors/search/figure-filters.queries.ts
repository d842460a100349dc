import { memoize } from '#kit/base/memoize.ts';
import type { Reader } from '../core/territory.queries.ts';
import type { Bracket } from '../figures/data/bracket.rules.ts';
import { type FiguresRow, publicFigureRows } from '../figures/data/cache.queries.ts';
import type { FactsByType } from '../figures/data/fact.rules.ts';
import { latestOf } from '../figures/data/summary.rules.ts';
import { type FigureFilters, figureLimits } from '../model/figure-filters.rules.ts';

/** Public figures by actor rank: the latest headcount (a bracket's lower end), and the euros raised. An actor whose figure is unknown is absent. */
export type SortableFigures = Readonly<Record<'headcount' | 'raised', ReadonlyMap<number, number>>>;

export async function sortableFigures(ctx: Reader): Promise<SortableFigures> {
  return sortableOf(await publicFigureRows(ctx));
}

const byRank = memoize((rows: readonly FiguresRow[]) => new Map(rows.map((row) => [row.rank, row.facts])));

export async function figuresByRank(ctx: Reader): Promise<ReadonlyMap<number, FactsByType>> {
  return byRank(await publicFigureRows(ctx));
}

const latestOfRow = memoize((row: FiguresRow) => {
  const { headcount, raised } = latestOf(row.facts);
  return { people: headcount?.number ?? null, bracket: headcount?.bracket, cents: raised.euroCents };
});

const sortableOf = memoize((rows: readonly FiguresRow[]): SortableFigures => {
  const figures = { headcount: new Map<number, number>(), raised: new Map<number, number>() };
  for (const row of rows) {
    const { rank } = row;
    const { people, cents } = latestOfRow(row);
    if (people !== null) figures.headcount.set(rank, people);
    if (cents !== null) figures.raised.set(rank, Number(cents) / 100);
  }
  return figures;
});

/** By rank, the latest headcounts that are brackets. */
const latestBrackets = memoize((rows: readonly FiguresRow[]): ReadonlyMap<number, Bracket> => {
  const latest = rows.flatMap((row) => {
    const { bracket } = latestOfRow(row);
    return bracket ? [[row.rank, bracket] as const] : [];
  });
  return new Map(latest);
});

/**
 * The ranks of the actors within the limits; null when none is set. An unknown figure is within no limit, and a bracket only if
 * all of it is.
 */
export async function withinLimits(ctx: Reader, filters: FigureFilters): Promise<Set<number> | null> {
  const limits = figureLimits(filters);
  if (limits.length === 0) return null;
  const { headcount, raised } = await sortableFigures(ctx);
  const brackets = latestBrackets(await publicFigureRows(ctx));
  const passes = (rank: number): boolean =>
    limits.every(([name, limit]) => {
      const bracketEnd = brackets.get(rank)?.[name === 'headcountMax' ? 'high' : 'low'];
      const value = name === 'raisedMin' ? raised.get(rank) : (bracketEnd ?? headcount.get(rank));
      return value !== undefined && (name === 'headcountMax' ? value <= limit : value >= limit);
    });
  return new Set([...headcount.keys(), ...raised.keys()].filter(passes));
}
