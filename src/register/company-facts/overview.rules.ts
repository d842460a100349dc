import { noFacts } from '../figure-data/count-once.rules.ts';
import type { Company, CompanyFact } from '../figure-data/fact.rules.ts';
import { hasDuplicate } from '../figure-data/year-total.rules.ts';

export type DuplicateAlert = { readonly company: Company } & (
  | { readonly fact: CompanyFact }
  | { readonly others: readonly Company[] }
);

export interface YearDeals {
  readonly year: string;
  readonly round: CompanyFact[];
  readonly grant: CompanyFact[];
  readonly debt: CompanyFact[];
}

export interface FactsOverview {
  /** Those with facts first. */
  readonly companies: readonly Company[];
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
    for (const fact of Object.values(company.facts).flat()) {
      if (hasDuplicate(fact, company.facts[fact.type])) duplicates.push({ company, fact });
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
  return {
    companies: [...known, ...all.filter((one) => one.facts === noFacts)],
    duplicates: [...shared, ...duplicates],
    years: [...years.values()].sort((a, b) => b.year.localeCompare(a.year)),
  };
}
