// The financial year that a new selection proposes: in January, nobody has last year's accounts.
import { widelyKnown } from '#register/public.ts';
import type { Company } from './measure.rules.ts';

export interface DataYears {
  /** For rules that may name any fact. */
  readonly accounts: number;
  /** It follows another year of accounts. */
  readonly growth: number;
  readonly headcount: number;
}

/** One item for each company and year. As on the home page, a few early answers do not make a year the latest. */
function latestWidelyKnown(years: readonly number[]): number | undefined {
  const counts = [...Map.groupBy(years, (year) => year)].map(([year, all]) => ({ year, known: all.length }));
  return widelyKnown(counts).sort((a, b) => b.year - a.year)[0]?.year;
}

export function dataYears(all: readonly Company[], thisYear: number): DataYears {
  const companies = all.filter(
    ({ facts, brackets }) => brackets || facts.turnover.length + facts.headcount.length > 0,
  );
  const isAllowed = (year: number): boolean => year >= 1990 && year <= thisYear;
  const latest = (years: readonly number[]): number | undefined =>
    latestWidelyKnown(years.filter((year) => year < thisYear)) ?? latestWidelyKnown(years);
  const accounts = companies.map(({ facts }) =>
    facts.turnover.map((one) => Number(one.date)).filter(isAllowed),
  );
  const growths = accounts.flatMap((years) => years.filter((year) => years.includes(year - 1)));
  const headcounts = companies
    .flatMap(({ facts, brackets = [] }) => [
      ...facts.headcount.map((one) => Number(one.date)),
      ...brackets.map((one) => one.year),
    ])
    .filter(isAllowed);
  // A company without a headcount in that year keeps its earlier one.
  const headcount = headcounts.length > 0 ? Math.max(...new Set(headcounts)) : thisYear - 1;
  const ofAccounts = latest(accounts.flat()) ?? Math.min(headcount, thisYear - 1);
  const growth = latest(growths.filter((year) => year <= ofAccounts)) ?? latest(growths) ?? ofAccounts;
  return { accounts: ofAccounts, growth, headcount };
}
