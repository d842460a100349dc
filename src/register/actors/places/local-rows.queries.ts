import { memoize } from '#kit/base/memoize.ts';
import { rowFilter } from '#kit/cache/sorted-rows.ts';
import { keptDuringEdits } from '../core/cache.queries.ts';
import { byName, type ListedRow, listedRows } from '../core/listed.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { absenceOf, type CountedPerimeter, perimeterOf } from './in-perimeter.rules.ts';
import { perimeterCodes } from './perimeter.queries.ts';

const storedPerimeter: (ctx: Reader) => Promise<CountedPerimeter> = keptDuringEdits(async (ctx) =>
  perimeterOf(await perimeterCodes(ctx)),
);

export async function countedPerimeter(ctx: Reader): Promise<CountedPerimeter> {
  return ctx.places ? perimeterOf(ctx.places) : storedPerimeter(ctx);
}

/** The same reader, which counts in these places, such as a candidature's. Without any, it keeps the territory's perimeter. */
export async function inPlaces<Context extends Reader>(
  ctx: Context,
  places: readonly string[],
): Promise<Context> {
  const { codes } = await storedPerimeter(ctx);
  const isOther = places.length > 0 && places.toSorted().join() !== codes.toSorted().join();
  return isOther ? { ...ctx, places } : ctx;
}

const filterFor = memoize((perimeter: CountedPerimeter) =>
  rowFilter<ListedRow>(byName, (row) => absenceOf(row, perimeter) === null),
);

/** The listed organisations that are in the territory, of any kind, by name. */
export async function localRows(ctx: Reader): Promise<readonly ListedRow[]> {
  const [rows, perimeter] = await Promise.all([listedRows(ctx), countedPerimeter(ctx)]);
  return filterFor(perimeter)(rows);
}
