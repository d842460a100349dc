import { addMonths, daysBetween } from '../dates/calendar.ts';
import { type EligibilityRule, isAgeOperator, type QuestionItem, type Questionnaire } from './definition.ts';
import { type AgeTest, isMet, type Known } from './visibility.ts';

/** Ages on the day of filing. A month is complete on the same day of the next month, or on its last day if it has none. */
export function ageOn(filedOn: string): AgeTest {
  return (day, op, months) => {
    const daysPast = daysBetween(addMonths(day, months), filedOn);
    if (op === 'age<') return daysPast < 0;
    return op === 'age>' ? daysPast > 0 : daysPast >= 0;
  };
}

export function testsAgeOf({ when }: EligibilityRule, key: string): boolean {
  return when.tests.some((test) => test.key === key && isAgeOperator(test.op));
}

/** The dates from which an eligibility rule counts an age. */
export function ageQuestions({ items, rules }: Questionnaire): QuestionItem[] {
  return items.filter(
    (item): item is QuestionItem =>
      item.kind === 'question' && rules.some((rule) => testsAgeOf(rule, item.key)),
  );
}

/** Whether the other answers leave this rule depending on that date. */
export function dependsOnAge(rule: EligibilityRule, key: string, known: Known): boolean {
  const { match, tests } = rule.when;
  const others = tests.filter((test) => test.key !== key && !isAgeOperator(test.op));
  return testsAgeOf(rule, key) && (match === 'any' || isMet({ match, tests: others }, known));
}
