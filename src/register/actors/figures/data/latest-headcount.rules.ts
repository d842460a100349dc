import { yearOf } from '../../model/indicator.rules.ts';
import { bracketIn } from './bracket.rules.ts';
import type { CompanyFact } from './fact.rules.ts';
import { asReport, type FactsWithWords, headcountsInWords, type IndicatorFigure } from './figures.rules.ts';
import { headcountIn } from './headcount-choice.rules.ts';

function bracketAsFact(figure: IndicatorFigure): CompanyFact[] {
  const bracket = bracketIn(figure.content);
  if (!bracket) return [];
  const reports = asReport({ ...figure, content: { is: 'number', number: String(bracket.low) } });
  return reports.map((report) => ({ ...report, repeats: [], bracket }));
}

/** The result of `headcountIn` as a fact, to show on a company's page. With `day`, later years are left out. */
export function latestHeadcount(facts: FactsWithWords, day?: string): CompanyFact | null {
  const headcounts = [...facts.headcount, ...(facts[headcountsInWords] ?? []).flatMap(bracketAsFact)]
    .map((fact) => {
      const value = Number(fact.number);
      return { fact, year: yearOf(fact.date), value, high: fact.bracket?.high ?? value };
    })
    .sort((a, b) => a.year - b.year);
  return headcountIn(headcounts, day === undefined ? Infinity : yearOf(day))?.fact ?? null;
}
