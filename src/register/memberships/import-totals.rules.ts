import type { Cents } from '#kit/base/money.ts';
import { type Membership, yearTotals } from './rules.ts';

/** What each year's paid dues gain when these rows are added, or replace those with their ids. The latest year comes first. */
export function duesGains(
  all: readonly Membership[],
  written: readonly Membership[],
): { year: number; cents: Cents }[] {
  const ids = new Set(written.map(({ id }) => id));
  const replaced = all.filter(({ id }) => ids.has(id));
  const paid = (rows: readonly Membership[], year: number): Cents =>
    yearTotals(rows, year).duesPaidCents ?? 0n;
  return [...new Set(written.map(({ year }) => year))]
    .sort((a, b) => b - a)
    .map((year) => ({ year, cents: paid(written, year) - paid(replaced, year) }))
    .filter(({ cents }) => cents !== 0n);
}
