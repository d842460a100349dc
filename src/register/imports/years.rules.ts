import { columnName } from '#kit/imports/answers.ts';
import { type Ask, questionName } from '#kit/imports/questions.ts';
import type { ColumnChoice } from '#kit/imports/target.ts';
import { noYear } from './new-columns.rules.ts';
import { listQuestionWords } from './questions.messages.ts';

const yearsOffered = 15;

/** Asks for the year of a column of figures. Where it may stay private instead, that is suggested. */
export function withYear(
  column: ColumnChoice,
  thisYear: number,
  ask: Ask,
  mayBePrivate: boolean,
): ColumnChoice {
  const years = Array.from({ length: yearsOffered }, (_, back) => String(thisYear - back));
  const year = ask({
    name: questionName('year', column.index, column.heading),
    label: listQuestionWords.year(columnName(column)),
    hint: mayBePrivate ? listQuestionWords.yearHint : undefined,
    options: [
      ...(mayBePrivate ? [{ value: noYear, label: listQuestionWords.noYear }] : []),
      ...years.map((value) => ({ value, label: { fr: value, en: value } })),
    ],
    suggested: mayBePrivate ? noYear : undefined,
  });
  return { ...column, year };
}
