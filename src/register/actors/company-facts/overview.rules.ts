import type { Cents } from '#kit/base/money.ts';
import { noFacts } from '../figures/data/count-once.rules.ts';
import { allReports, type Company, type CompanyFact, type FactReport } from '../figures/data/fact.rules.ts';
import { totalInDoubt, totalOf } from '../figures/data/summary.rules.ts';
import { hasDuplicate } from '../figures/data/year-total.rules.ts';

export type DuplicateAlert = { readonly company: Company } & (
  | { readonly fact: CompanyFact }
  | { readonly round: CompanyFact; readonly total: Cents }
  | { readonly others: readonly Company[] }
);

export interface YearDeals {
  readonly year: string;
  readonly round: CompanyFact[];
  readonly grant: CompanyFact[];
  readonly debt: CompanyFact[];
}

export interface CompanyEntry {
  readonly company: Company;
  readonly report: FactReport;
}

export interface FactsOverview {
  readonly hasCompanies: boolean;
  /** What each source said, the latest date first. */
  readonly entries: readonly CompanyEntry[];
  readonly duplicates: readonly DuplicateAlert[];
  /** Newest first. */
  readonly years: readonly YearDeals[];
}

export function overviewOf(all: readonly Company[]): FactsOverview {
  const known = all.filter((one) => one.facts !== noFacts);
  const duplicates: DuplicateAlert[] = [];
  const years = new Map<string, YearDeals>();
  const bySiren = Map.groupBy(
    known.filter((one) => one.siren !== null),
    (one) => one.siren,
  );
  for (const company of known) {
    const allRounds = totalOf(company.facts.round).euroCents;
    for (const fact of Object.values(company.facts).flat()) {
      if (hasDuplicate(fact, company.facts[fact.type])) duplicates.push({ company, fact });
      const total = totalInDoubt(company.facts, fact, allRounds);
      if (total !== null) duplicates.push({ company, round: fact, total });
      if (fact.type !== 'round' && fact.type !== 'grant' && fact.type !== 'debt') continue;
      const year = fact.date.slice(0, 4);
      const deals = years.get(year) ?? { year, round: [], grant: [], debt: [] };
      deals[fact.type].push(fact);
      years.set(year, deals);
    }
  }
  const shared = [...bySiren.values()].flatMap(([company, ...others]) =>
    company && others.length > 0 ? [{ company, others }] : [],
  );
  const entries = known.flatMap((company) =>
    allReports(company.facts).map((report) => ({ company, report })),
  );
  const byDate = Map.groupBy(entries, ({ report }) => report.date);
  return {
    hasCompanies: all.length > 0,
    entries: [...byDate.keys()]
      .sort()
      .reverse()
      .flatMap((date) => byDate.get(date) ?? []),
    duplicates: [...shared, ...duplicates],
    years: [...years.values()].sort((a, b) => b.year.localeCompare(a.year)),
  };
}
