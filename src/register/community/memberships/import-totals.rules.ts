import type { Lang } from '#kit/base/i18n.ts';
import { type Cents, formatAmount } from '#kit/base/money.ts';
import type { ImportPlan } from '#kit/imports/spec.ts';
import { remarks } from './import-words.rules.ts';
import { countedPayments, totalOf } from './payments/balance.rules.ts';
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

/** How many payments an import records and for how much, and how many of the file's are recorded already. */
export function paymentsNote(
  { items, repeated = [] }: Pick<ImportPlan<Membership>, 'items' | 'repeated'>,
  lang: Lang,
): string {
  const added = items.flatMap(countedPayments).filter(({ id, cents }) => id === null && cents !== 0n);
  const unknown = added.filter(({ cents }) => cents === null).length;
  const amounts = [
    (unknown === 0 || unknown < added.length) && formatAmount(totalOf(added), lang),
    unknown > 0 && remarks.withoutAmount(unknown)[lang],
  ];
  const known = repeated.flatMap(countedPayments).length;
  const recorded = remarks.toRecord(added.length, amounts.filter(Boolean).join(', '))[lang];
  return known > 0 ? `${recorded} ${remarks.known(known)[lang]}` : recorded;
}
