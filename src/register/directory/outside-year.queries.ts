import { isOutsideYear } from '../actors/active-years.rules.ts';
import { keptByArguments } from '../core/last-change.queries.ts';
import { listedRows } from '../core/listed.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import type { ActorFilters } from '../model/filters.rules.ts';
import { matchedActors } from '../search/filters.queries.ts';

const ranksOutside = keptByArguments(async (ctx: Reader, year: number): Promise<number[]> => {
  const rows = await listedRows(ctx);
  return rows.filter((row) => isOutsideYear(row, year)).map((row) => row.rank);
});

/** How many of the actors that pass these filters were not active at any time of this year. */
export async function countOutsideYear(ctx: Reader, filters: ActorFilters, year: number): Promise<number> {
  const ranks = await ranksOutside(ctx, year);
  return ranks.length === 0 ? 0 : (await matchedActors(ctx, filters, ranks)).total;
}
