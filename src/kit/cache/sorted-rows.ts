import { isDeepStrictEqual } from 'node:util';

/**
 * A sorted list in which `fresh` takes the place of the rows that `isOutdated` selects. It is the same array if nothing differs, so
 * that results memoized on it are kept. `compare` must give no tie.
 */
export function replaceRows<Row>(
  rows: readonly Row[],
  isOutdated: (row: Row) => boolean,
  fresh: readonly Row[],
  compare: (a: Row, b: Row) => number,
): readonly Row[] {
  const kept = rows.slice();
  const outdated: Row[] = [];
  // Indexes, because this runs over every actor after each write.
  for (let at = 0; at < rows.length; at += 1) {
    const row = rows[at] as Row;
    if (isOutdated(row)) outdated.push(row);
    else kept[at - outdated.length] = row;
  }
  const added = fresh.toSorted(compare);
  if (isDeepStrictEqual(outdated, added)) return rows;
  kept.length -= outdated.length;
  const merged = kept.concat(added);
  let [from, to] = [0, 0];
  for (const row of added) {
    for (const until = placeOf(kept, row, from, compare); from < until; ) merged[to++] = kept[from++] as Row;
    merged[to++] = row;
  }
  while (from < kept.length) merged[to++] = kept[from++] as Row;
  return merged;
}

/** Where `row` belongs in sorted `rows`, at `from` or after. */
export function placeOf<Row>(
  rows: ArrayLike<Row>,
  row: Row,
  from: number,
  compare: (a: Row, b: Row) => number,
): number {
  let [low, high] = [from, rows.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (compare(rows[middle] as Row, row) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Orders texts by their code units, whatever the locale. */
export function compareTexts(a: string, b: string): number {
  return a === b ? 0 : a < b ? -1 : 1;
}
