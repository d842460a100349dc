import { memoize } from '../base/memoize.ts';
import { createCache } from './cache.ts';
import { compareTexts, differenceOf } from './sorted-rows.ts';

type Counts = ReadonlyMap<string, number>;

/** A page may count the whole list and a part of it. */
const listsKept = 3;

/**
 * How many rows of a list have each key, in the order of the keys. Lists are sorted by `compare`, and rows never change. Only the
 * rows that differ from a recent list are counted, so a list from `replaceRows` costs little.
 */
export function rowCounter<Row extends object>(
  compare: (a: Row, b: Row) => number,
  keysOf: (row: Row) => readonly string[],
): (rows: readonly Row[]) => Counts {
  type Counted = { readonly rows: WeakRef<readonly Row[]>; readonly counts: Counts };
  let recent: Counted[] = [];
  // It alone holds the recent lists, so that they are freed when memory is short.
  const held = createCache<unknown>(1);
  return memoize((rows: readonly Row[]): Counts => {
    const base = recent.find(
      (one) => Math.abs((one.rows.deref()?.length ?? 0) - rows.length) < rows.length / 10,
    );
    const counts = new Map(base?.counts);
    forEachDifference(base?.rows.deref() ?? [], rows, compare, (row, step) => {
      for (const key of keysOf(row)) counts.set(key, (counts.get(key) ?? 0) + step);
    });
    const hasNewKeys = counts.size !== base?.counts.size;
    for (const [key, count] of counts) if (count === 0) counts.delete(key);
    const sorted = hasNewKeys ? new Map([...counts].sort(([a], [b]) => compareTexts(a, b))) : counts;
    recent = [{ rows: new WeakRef(rows), counts: sorted }, ...recent.filter((one) => one !== base)].slice(
      0,
      listsKept,
    );
    held.delete('');
    void held.get('', '', async () => recent.map((one) => one.rows.deref()));
    return sorted;
  });
}

/** Visits with -1 the rows that only `before` has, and with 1 those that only `after` has. */
function forEachDifference<Row>(
  before: readonly Row[],
  after: readonly Row[],
  compare: (a: Row, b: Row) => number,
  visit: (row: Row, step: number) => void,
): void {
  const known = differenceOf(after);
  if (known?.before.deref() === before) {
    for (const row of known.removed) visit(row, -1);
    for (const row of known.added) visit(row, 1);
    return;
  }
  let [from, to] = [0, 0];
  while (from < before.length || to < after.length) {
    const old = before[from];
    const row = after[to];
    if (old === row) {
      from += 1;
      to += 1;
    } else if (old !== undefined && (row === undefined || compare(old, row) <= 0)) {
      visit(old, -1);
      from += 1;
    } else {
      visit(row as Row, 1);
      to += 1;
    }
  }
}
