import { memoize } from '#kit/base/memoize.ts';
import { differenceOf, exchangeRows } from '#kit/cache/sorted-rows.ts';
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

type Rows = readonly ListedRow[];

const filteredFor = memoize((_perimeter: CountedPerimeter) => new WeakMap<Rows, Rows>());

/** After an edit, only the changed rows are tested. */
function rowsInside(rows: Rows, perimeter: CountedPerimeter): Rows {
  const filtered = filteredFor(perimeter);
  const known = filtered.get(rows);
  if (known) return known;
  const inside = (some: Rows): Rows => some.filter((row) => absenceOf(row, perimeter) === null);
  const difference = differenceOf(rows);
  const before = filtered.get(difference?.before.deref() ?? []);
  const kept =
    difference && before
      ? exchangeRows(before, inside(difference.removed), inside(difference.added), byName)
      : inside(rows);
  const result = kept.length === rows.length ? rows : kept;
  filtered.set(rows, result);
  return result;
}

/** The listed organisations that are in the territory, of any kind, by name. */
export async function localRows(ctx: Reader): Promise<Rows> {
  const [rows, perimeter] = await Promise.all([listedRows(ctx), countedPerimeter(ctx)]);
  return rowsInside(rows, perimeter);
}
