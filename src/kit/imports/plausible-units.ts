// Amounts that cannot be in the unit that their file states, such as a round of 7 under « Total Funding (EUR) ».
import { numberIn } from '../base/parse-number.ts';
import type { ColumnChoice, TargetField } from './target.ts';

const smallestLarge = 1_000;
/** Reached by amounts in euros under a heading in millions. */
const largestAmount = 1e11;

/** NaN for a cell with its own unit. Of two readings, as for « 1,200 », the larger. */
function sizeOf(cell: string): number {
  const readings = ([',', '.'] as const).map((mark) => Math.abs(numberIn(cell, 'number', mark, 9)));
  return readings.filter(Number.isFinite).toSorted((a, b) => b - a)[0] ?? Number.NaN;
}

/** `cells` are the first amounts of the column, without zeros. */
export function isImplausible(
  { isLarge, isLargeInEuros }: TargetField,
  cells: readonly string[],
  power: number,
): boolean {
  const sizes = cells.map((cell) => sizeOf(cell) * 10 ** power);
  const most = (test: (size: number) => boolean): boolean => sizes.filter(test).length * 2 > sizes.length;
  if (power > 0) return most((size) => size >= largestAmount);
  // One young company may have a turnover of a few hundred euros.
  const least = sizes.length > 1 ? smallestLarge : smallestLarge / 10;
  return Boolean(isLarge || isLargeInEuros) && most((size) => size < least);
}

/** Leaves each implausible unit to be chosen. */
export function withoutImplausibleUnits(columns: readonly ColumnChoice[]): ColumnChoice[] {
  return columns.map((column) =>
    column.implausiblePower === undefined ? column : { ...column, power: null },
  );
}
