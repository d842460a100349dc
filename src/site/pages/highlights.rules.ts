import { memoize } from '#kit/base/memoize.ts';
import { earliestDay } from '#kit/dates/partial-date.ts';
import {
  type Company,
  type CompanyFact,
  type DirectoryMeasure,
  headlineOf,
  isBasedHere,
  isYearTotal,
} from '#register/public.ts';

export const companiesShown = 8;
const roundsShown = 5;

export interface Leaders {
  /** What they were picked by; `listed`, with no company, when none has a figure. */
  readonly by: 'round' | 'headcount' | 'listed';
  readonly slugs: readonly string[];
}

/** The territory's active companies that raised most, or employ most there if that is known for more of the places. */
export const leadingCompanies = memoize((measured: DirectoryMeasure, all: readonly Company[]): Leaders => {
  const facts = new Map(all.map((one) => [one.slug, one.facts]));
  const top = (sizeOf: (line: DirectoryMeasure['companies'][number]) => number): string[] =>
    measured.companies
      .flatMap((line) => {
        const size = sizeOf(line);
        return size > 0 ? { slug: line.organisation.slug, size } : [];
      })
      .sort((a, b) => b.size - a.size)
      .slice(0, companiesShown)
      .map((one) => one.slug);
  const raised = top(({ organisation, standing }) => {
    const own = isBasedHere(standing) ? facts.get(organisation.slug) : undefined;
    return own ? Number(headlineOf(own, 'round', measured.day).quantity) : 0;
  });
  const employing = top(({ jobs }) => jobs?.value ?? 0);
  if (employing.length > raised.length) return { by: 'headcount', slugs: employing };
  return { by: raised.length > 0 ? 'round' : 'listed', slugs: raised };
});

export const companiesAmong = memoize((all: readonly Company[], slugs: ReadonlySet<string>): Company[] =>
  all.filter((one) => slugs.has(one.slug)),
);

export interface Round {
  readonly company: Company;
  readonly fact: CompanyFact;
}

export const latestRounds = memoize((all: readonly Company[], day: string): Round[] =>
  all
    .filter((company) => company.facts.round.length > 0)
    .flatMap((company) => company.facts.round.map((fact) => ({ company, fact })))
    .filter(({ fact }) => !isYearTotal(fact) && earliestDay(fact.date) <= day)
    .sort((a, b) => latestFirst(a.fact.date, b.fact.date))
    .slice(0, roundsShown),
);

function latestFirst(a: string, b: string): number {
  return Number(a < b) - Number(a > b);
}
