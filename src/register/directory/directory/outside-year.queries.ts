import { isOutsideYear } from '#register/actors/actors/active-years.rules.ts';
import { keptByArguments } from '#register/actors/core/last-change.queries.ts';
import { listedRows } from '#register/actors/core/listed.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { ActorFilters } from '#register/actors/model/filters.rules.ts';
import { matchedActors } from '#register/actors/search/filters.queries.ts';

const ranksOutside = keptByArguments(async (ctx: Reader, year: number): Promise<number[]> => {
  const rows = await listedRows(ctx);
  return rows.filter((row) => isOutsideYear(row, year)).map((row) => row.rank);
});

/** How many of the actors that pass these filters were not active at any time of this year. */
export async function countOutsideYear(ctx: Reader, filters: ActorFilters, year: number): Promise<number> {
  const ranks = await ranksOutside(ctx, year);
  return ranks.length === 0 ? 0 : (await matchedActors(ctx, filters, ranks)).total;
}
