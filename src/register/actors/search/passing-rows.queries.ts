import { memoize } from '#kit/base/memoize.ts';
import { isFictitiousName, realOrAll } from '#kit/formats/fictitious.ts';
import { type ListedRow, listedRows } from '../core/listed.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { type ActorFilters, countFilters } from '../model/filters.rules.ts';
import { isLocalOnly } from '../model/local-filter.rules.ts';
import { localRows } from '../places/local-rows.queries.ts';
import { matchedActors } from './filters.queries.ts';

/** The actors that answer every filter, by name: exactly those that the list and the files hold. */
export async function passingRows(ctx: Reader, filters: ActorFilters): Promise<readonly ListedRow[]> {
  const rows = await listedRows(ctx);
  if (countFilters(filters) === 0) return rows;
  if (countFilters(filters) === 1 && isLocalOnly(filters)) return localRows(ctx);
  const { total, ranks } = await matchedActors(ctx, filters);
  const wanted = new Set(ranks('name', new Map(), 0, total));
  return rows.filter((row) => wanted.has(row.rank));
}

const fictitiousIn = memoize(
  (rows: readonly ListedRow[]) => rows.length - realOrAll(rows, ({ name }) => isFictitiousName(name)).length,
);

/** How many of the actors that answer the filters a headline figure leaves out. */
export async function countFictitious(ctx: Reader, filters: ActorFilters): Promise<number> {
  return fictitiousIn(await listedRows(ctx)) === 0 ? 0 : fictitiousIn(await passingRows(ctx, filters));
}
