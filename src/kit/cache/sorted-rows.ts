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
  return exchangeRows(rows, rows.filter(isOutdated), fresh, compare);
}

/** How a list was made from another. */
interface Difference<Row> {
  readonly before: WeakRef<readonly Row[]>;
  readonly removed: readonly Row[];
  readonly added: readonly Row[];
}

const differences = new WeakMap<readonly unknown[], Difference<unknown>>();

/** Undefined for a list that `exchangeRows` did not make. */
export function differenceOf<Row>(rows: readonly Row[]): Difference<Row> | undefined {
  return differences.get(rows) as Difference<Row> | undefined;
}

/** Each splice moves the rest of the list, which for so few rows is quicker than a loop over it. */
const splicesMax = 16;

/** The same where the outdated rows are known, so that the others are not read. */
export function exchangeRows<Row>(
  rows: readonly Row[],
  outdated: readonly Row[],
  fresh: readonly Row[],
  compare: (a: Row, b: Row) => number,
): readonly Row[] {
  const removed = outdated.map((row) => heldRow(rows, row, compare)).sort(compare);
  const added = fresh.toSorted(compare);
  if (isDeepStrictEqual(removed, added)) return rows;
  let result: Row[];
  if (removed.length + added.length <= splicesMax) {
    result = rows.slice();
    for (const row of removed) result.splice(result.indexOf(row), 1);
    for (const row of added) result.splice(placeOf(result, row, 0, compare), 0, row);
  } else {
    const gone = new Set(removed);
    result = merge(
      rows.filter((row) => !gone.has(row)),
      added,
      compare,
    );
  }
  differences.set(result, { before: new WeakRef(rows), removed, added });
  return result;
}

/** The rows of a sorted list that pass. Of a list from `exchangeRows`, only the changed rows are tested. */
export function rowFilter<Row>(
  compare: (a: Row, b: Row) => number,
  passes: (row: Row) => boolean,
): (rows: readonly Row[]) => readonly Row[] {
  const filtered = new WeakMap<readonly Row[], readonly Row[]>();
  return (rows) =>
    filtered.getOrInsertComputed(rows, () => {
      const difference = differenceOf(rows);
      const before = filtered.get(difference?.before.deref() ?? []);
      const kept =
        difference && before
          ? exchangeRows(before, difference.removed.filter(passes), difference.added.filter(passes), compare)
          : rows.filter(passes);
      return kept.length === rows.length ? rows : kept;
    });
}

/** A list that is derived from another may hold an earlier, equal copy of that one's row. */
function heldRow<Row>(rows: readonly Row[], row: Row, compare: (a: Row, b: Row) => number): Row {
  const place = placeOf(rows, row, 0, compare);
  const [held, tied] = rows.slice(place, place + 2).filter((one) => compare(one, row) === 0);
  return held !== undefined && tied === undefined ? held : row;
}

function merge<Row>(kept: readonly Row[], added: readonly Row[], compare: (a: Row, b: Row) => number): Row[] {
  const merged = kept.concat(added);
  let [from, to] = [0, 0];
  for (const row of added) {
    for (const until = placeOf(kept, row, from, compare); from < until;) merged[to++] = kept[from++] as Row;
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
