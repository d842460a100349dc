import { sql } from 'kysely';
import { keptUntilAct } from '../core/last-change.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { latestFigures } from '../figure-data/figures.queries.ts';
import { type FigureFilters, figureLimits } from '../model/figure-filters.rules.ts';

/** Public figures by actor rank: the latest headcount, and the euros raised. An actor whose figure is unknown is absent. */
type SortableFigures = Readonly<Record<'headcount' | 'raised', ReadonlyMap<number, number>>>;

export const sortableFigures: (ctx: Reader) => Promise<SortableFigures> = keptUntilAct(async (ctx) => {
  const latest = await latestFigures(ctx, 'public', 'all');
  const { rows } = await sql<{ id: string; rank: number }>`
    select id, rank from register.actor where id = any(${[...latest.keys()]}::uuid[])`.execute(ctx.db);
  const figures = { headcount: new Map<number, number>(), raised: new Map<number, number>() };
  for (const { id, rank } of rows) {
    const people = latest.get(id)?.headcount?.number ?? null;
    const cents = latest.get(id)?.raised.euroCents ?? null;
    if (people !== null) figures.headcount.set(rank, people);
    if (cents !== null) figures.raised.set(rank, Number(cents) / 100);
  }
  return figures;
});

/** The ranks of the actors within the limits; null when none is set. An unknown figure is within no limit. */
export async function withinLimits(ctx: Reader, filters: FigureFilters): Promise<Set<number> | null> {
  const limits = figureLimits(filters);
  if (limits.length === 0) return null;
  const { headcount, raised } = await sortableFigures(ctx);
  const passes = (rank: number): boolean =>
    limits.every(([name, limit]) => {
      const value = (name === 'raisedMin' ? raised : headcount).get(rank);
      return value !== undefined && (name === 'headcountMax' ? value <= limit : value >= limit);
    });
  return new Set([...headcount.keys(), ...raised.keys()].filter(passes));
}
