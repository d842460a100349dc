import { memoize } from '#kit/base/memoize.ts';
import { earliestDay } from '#kit/dates/partial-date.ts';
import { type Company, type CompanyFact, headlineOf, isYearTotal } from '#register/public.ts';

export const companiesShown = 8;
const roundsShown = 5;
const companyKinds: readonly string[] = ['startup', 'sme', 'large_company'];

export interface Leaders {
  /** What they were picked by; `listed`, with no company, when none has a figure. */
  readonly by: 'round' | 'headcount' | 'listed';
  readonly companies: readonly Company[];
}

/** The active companies that raised most, or employ most if that is known for more of the places. */
export const leadingCompanies = memoize((all: readonly Company[], day: string): Leaders => {
  const active = all.filter((one) => one.activeUntil === null && companyKinds.includes(one.kind));
  const top = (type: 'round' | 'headcount'): Company[] =>
    active
      .filter((one) => type === 'headcount' || one.facts.round.length > 0)
      .map((company) => ({ company, size: Number(headlineOf(company.facts, type, day).quantity) }))
      .filter((one) => one.size > 0)
      .sort((a, b) => b.size - a.size)
      .slice(0, companiesShown)
      .map((one) => one.company);
  const [raised, employing] = [top('round'), top('headcount')];
  if (employing.length > raised.length) return { by: 'headcount', companies: employing };
  return { by: raised.length > 0 ? 'round' : 'listed', companies: raised };
});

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
