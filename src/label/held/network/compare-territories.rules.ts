import type { PartialDate } from '#kit/dates/partial-date.ts';

/** One territory’s side of a comparison: a number, and everything that must be alike for it to be read beside another. */
export interface ComparedCell {
  /** Null: not known, never zero. */
  readonly value: number | null;
  readonly unit: string;
  /** Over what it is counted: `epci`, `label`, the words of a figure; two that differ are never compared. */
  readonly perimeter: string;
  readonly asOf: PartialDate | null;
  /** The edition of the call it answers; null where the number owes nothing to a call. */
  readonly edition: string | null;
}

export type Unlike =
  | 'TOO_FEW_KNOWN'
  | 'SOME_UNKNOWN'
  | 'PERIMETERS_DIFFER'
  | 'UNITS_DIFFER'
  | 'EDITIONS_DIFFER'
  | 'DATES_DIFFER';

/**
 * Why these numbers cannot be read against each other, everything at once; empty when they can (LBL-21). All of them must be known.
 * Dates are alike within a year: a count of another year tells of another year.
 */
export function unlikeness(cells: readonly ComparedCell[]): Unlike[] {
  const known = cells.filter((one) => one.value !== null);
  if (known.length < 2) return ['TOO_FEW_KNOWN'];
  const several = (of: (one: ComparedCell) => string | null): boolean => new Set(known.map(of)).size > 1;
  const reasons: Unlike[] = known.length < cells.length ? ['SOME_UNKNOWN'] : [];
  if (several((one) => one.perimeter)) reasons.push('PERIMETERS_DIFFER');
  if (several((one) => one.unit)) reasons.push('UNITS_DIFFER');
  if (several((one) => one.edition)) reasons.push('EDITIONS_DIFFER');
  if (several((one) => one.asOf?.slice(0, 4) ?? null)) reasons.push('DATES_DIFFER');
  return reasons;
}
