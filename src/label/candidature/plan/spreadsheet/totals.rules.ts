// Tells the totals of a list from its lines. A total is a row that adds up others, whatever its name.
import type { Asker, Place } from './doubts.rules.ts';
import { totalName } from './headings.rules.ts';

export interface SummedRow {
  readonly label: string;
  readonly place: Place;
  /** One for each column of amounts, then the row's own total. Null where it gives none. */
  readonly cents: readonly (number | null)[];
  /** Rows under the same title share it. */
  readonly section: number;
  /** It has an identifier, so it is a line. */
  readonly isLine: boolean;
  readonly isInKind: boolean;
}

/** A subtotal above its lines is looked for over this many rows, and a total over this many groups. */
const groupMax = 50;
const groupsMax = 6;

function sumOf(rows: readonly SummedRow[], column = -1): number {
  return rows.reduce((sum, { cents }) => sum + (cents.at(column) ?? 0), 0);
}

/** Each row may have been rounded to the cent. */
function addsUp(total: SummedRow, rows: readonly SummedRow[]): boolean {
  return (
    total.cents.at(-1) !== null &&
    total.cents.every(
      (cents, column) => cents === null || Math.abs(sumOf(rows, column) - cents) < rows.length,
    )
  );
}

function mayBeTotal(row: SummedRow): boolean {
  return !row.isLine && sumOf([row]) > 0;
}

/** The rows that add up all those since the last of them, or since the top. */
function totalsBelow(rows: readonly SummedRow[]): SummedRow[] {
  const totals: SummedRow[] = [];
  const lines: SummedRow[] = [];
  let start = 0;
  for (const row of rows) {
    const group = lines.slice(start);
    const summed = group.length === 0 ? lines : group;
    if (mayBeTotal(row) && summed.filter(mayBeTotal).length > 1 && addsUp(row, summed)) {
      totals.push(row);
      start = lines.length;
    } else lines.push(row);
  }
  return totals;
}

/** The rows that add up at least `least` of the next ones. */
function totalsAbove(rows: readonly SummedRow[], least: number): SummedRow[] {
  const totals: SummedRow[] = [];
  let next = 0;
  for (const [index, row] of rows.entries()) {
    if (index < next || !mayBeTotal(row)) continue;
    const below = rows.slice(index + 1, index + 1 + groupMax);
    let rest = sumOf([row]);
    let count = 0;
    for (; rest > 0 && count < below.length; count += 1) rest -= below[count]?.cents.at(-1) ?? 0;
    if (count < least || !addsUp(row, below.slice(0, count))) continue;
    totals.push(row);
    next = index + 1 + count;
  }
  return totals;
}

/** The last groups that this row adds up, with the subtotals among them. */
function summedBy(
  total: SummedRow,
  groups: readonly SummedRow[][],
): { rows: SummedRow[]; subtotals: SummedRow[] } | null {
  const counts = groups
    .map((_, index) => index + 1)
    .filter((count) => count <= groupsMax || count === groups.length);
  for (const count of counts) {
    const rows = groups.slice(-count).flat();
    const ofOneKind = Map.groupBy(rows, (row) => row.isInKind).values();
    if ([rows, ...ofOneKind].some((lines) => addsUp(total, lines))) return { rows, subtotals: [] };
    for (const subtotals of [totalsBelow(rows), totalsAbove(rows, 2), totalsAbove(rows, 1)]) {
      const lines = rows.filter((row) => !subtotals.includes(row));
      if (addsUp(total, lines)) return { rows, subtotals };
    }
  }
  return null;
}

function isTotalAnswer(
  kind: 'wrongTotal' | 'maybeTotal',
  row: SummedRow,
  sum: number,
  ask: Asker,
  suggested?: string,
): boolean {
  const { place, label } = row;
  const cents = [sumOf([row]), sum];
  return ask({ kind, place, texts: [label], cents, options: ['isTotal', 'isLine'], suggested }) !== 'isLine';
}

/** Each total, with the rows above it that it closes. One that stands above its lines has none. */
export function findTotals(rows: readonly SummedRow[], ask: Asker): Map<SummedRow, readonly SummedRow[]> {
  const totals = new Map<SummedRow, readonly SummedRow[]>();
  const confirmed = new Set<SummedRow>();
  const nameOf = (row: SummedRow): string | undefined => (row.isLine ? undefined : totalName(row.label));
  let groups: SummedRow[][] = [];
  let group: SummedRow[] = [];
  for (const [index, row] of rows.entries()) {
    if (group[0]?.section !== row.section) group = [];
    const name = nameOf(row);
    const found = name ? summedBy(row, groups) : null;
    const later = name && !found && (name === 'sure' || group.length === 0) ? rows.slice(index + 1) : [];
    const end = later.findIndex(nameOf);
    const below = [end < 0 ? later : later.slice(0, end), later.filter((one) => !nameOf(one))];
    const headed = below.find((lines) => addsUp(row, lines));
    let isTotal = Boolean(found ?? headed) || (name === 'sure' && sumOf([row]) === 0);
    if (name === 'maybe' && (found?.rows ?? headed)?.length === 1)
      isTotal = isTotalAnswer('maybeTotal', row, sumOf([row]), ask);
    else if (name && !isTotal && (name === 'sure' || /^total\b/i.test(row.label))) {
      const sum = sumOf(
        group.length > 0 ? group : groups.flat().length > 0 ? groups.flat() : (below[0] ?? []),
      );
      isTotal = isTotalAnswer('wrongTotal', row, sum, ask, name === 'maybe' ? 'isLine' : undefined);
    }
    if (!isTotal) {
      if (group.length === 0) groups.push(group);
      group.push(row);
      continue;
    }
    totals.set(row, headed ? [] : (found?.rows ?? group));
    for (const line of headed ?? found?.rows ?? []) confirmed.add(line);
    for (const subtotal of headed ? [] : (found?.subtotals ?? [])) totals.set(subtotal, []);
    groups = groups.map((lines) => lines.filter((line) => !totals.has(line)));
    group = [];
  }
  for (const lines of groups.filter((one) => !one.some((line) => confirmed.has(line)))) {
    const above = totalsAbove(lines, 2);
    for (const row of new Set([...totalsBelow(lines), ...(above[0] === lines[0] ? above : [])])) {
      const isLast = row === lines.at(-1) && lines.length > 3;
      if (isTotalAnswer('maybeTotal', row, sumOf([row]), ask, isLast ? 'isTotal' : undefined))
        totals.set(row, []);
    }
  }
  return totals;
}
