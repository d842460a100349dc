import { earliestDay } from '#kit/dates/partial-date.ts';
import { yearOf } from '../model/indicator.rules.ts';
import { bracketCounts, bracketIn } from './bracket.rules.ts';
import type { CompanyFact } from './fact.rules.ts';
import { asReport, type FactsWithWords, headcountsInWords } from './figures.rules.ts';

/** The headcount to show for a company, exact or a bracket, chosen as in totals. With `day`, later years are left out. */
export function latestHeadcount(facts: FactsWithWords, day?: string): CompanyFact | null {
  const hasBegun = (period: string): boolean => day === undefined || earliestDay(period.slice(0, 4)) <= day;
  const exact = facts.headcount.findLast((one) => hasBegun(one.date)) ?? null;
  const figure = facts[headcountsInWords]
    ?.filter((one) => hasBegun(one.period) && bracketIn(one.content))
    .sort((a, b) => yearOf(b.period) - yearOf(a.period))[0];
  const bracket = figure && bracketIn(figure.content);
  if (!bracket) return exact;
  const known = exact && { year: yearOf(exact.date), value: Number(exact.number) };
  if (!bracketCounts({ ...bracket, year: yearOf(figure.period) }, known)) return exact;
  const [report] = asReport({ ...figure, content: { is: 'number', number: String(bracket.low) } });
  return report ? { ...report, repeats: [], bracket } : exact;
}
