import { both, type Content, entriesOf, type Measure, noText } from '../core/rules.ts';
import { figure, measuresFrom } from './measure.component.ts';
import { measureWords as w } from './messages.ts';
import { periodWords } from './period.messages.ts';
import type { YearData } from './queries.ts';

const outcomeKeys = [
  ['introductionMeetings', 'meeting'],
  ['introductionContracts', 'contract'],
  ['introductionInvestments', 'investment'],
] as const;

/** The register gives an outcome only where three companies have it. */
export function introductionMeasures({ introductions, period, today }: YearData): Measure[] {
  const { accepted, answered } = introductions;
  if (accepted === 0) return [];
  const measure = measuresFrom('companies', {
    perimeter: period ? periodWords.introductions : w.introductionsOfYear,
    source: w.introductionAnswers,
    coverage: period ? noText : both((lang) => w.outcomesKnown[lang](w.outOf[lang](answered, accepted))),
    day: today,
  });
  return [
    measure('introductions', figure(accepted)),
    ...outcomeKeys
      .filter(([, outcome]) => introductions[outcome] !== null)
      .map(([key, outcome]) => measure(key, figure(introductions[outcome]))),
  ];
}

/** Whether the report counts introductions without giving each of their outcomes. */
export function lacksOutcomes(content: Content): boolean {
  const keys = entriesOf(content).map((one) => one.key);
  return (
    !content.period && keys.includes('introductions') && outcomeKeys.some(([key]) => !keys.includes(key))
  );
}
