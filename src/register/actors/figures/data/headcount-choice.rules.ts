// The one choice of the headcount that stands for an organisation in a year.

import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { bracketCounts, shortBracket } from './bracket.rules.ts';

/** `high` equals `value` for an exact headcount, and is null for a bracket without an upper end. */
export interface YearHeadcount {
  readonly year: number;
  readonly value: number;
  readonly high: number | null;
}

/** Of headcounts sorted by year, the latest exact one up to this year, unless a later bracket excludes it. */
export function headcountIn<One extends YearHeadcount>(headcounts: readonly One[], year: number): One | null {
  const exact = headcounts.findLast((one) => one.year <= year && one.value === one.high) ?? null;
  const bracket = headcounts.findLast((one) => one.year <= year && one.value !== one.high);
  if (!bracket) return exact;
  const ends = { low: bracket.value, high: bracket.high ?? Infinity, year: bracket.year };
  return bracketCounts(ends, exact) ? bracket : exact;
}

/** « 42 », « 11–50 » or « 250+ ». */
export function headcountText({ value, high }: YearHeadcount, lang: Lang): string {
  return value === high
    ? formatNumber(value, lang)
    : shortBracket({ low: value, high: high ?? Infinity }, lang);
}
