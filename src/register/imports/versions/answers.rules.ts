// The answers of a list's last version that are suggested for the next.
import type { Choices, ColumnChoice } from '#kit/imports/target.ts';
import { headingKey } from '#register/actors/model/import-fields.rules.ts';
import { newCompaniesField, unchosenCompaniesField } from '../facts/new-companies.rules.ts';
import { yearColumnOf, yearQuestion } from '../proposals/figure-years.rules.ts';

/** After nine months, a list's figures may well be another year's, and must not replace the earlier ones by default. */
const sameYearMs = 270 * 86_400_000;

/** By question. Columns are found by heading, since they may have moved. */
export function carriedAnswers(
  last: Choices,
  columns: readonly ColumnChoice[],
  ageMs: number,
): Choices['answers'] {
  const moved = (before: ColumnChoice | undefined): ColumnChoice | undefined =>
    before && columns.find(({ heading }) => headingKey(heading) === headingKey(before.heading));
  const carried: Record<string, string> = {};
  const carry = (name: string, formerName: string = name): void => {
    const answer = last.answers[formerName];
    if (answer === undefined || (/^\d{4}$/.test(answer) && ageMs > sameYearMs)) return;
    const at = yearColumnOf(answer);
    const column = moved(last.columns[at ?? -1]);
    if (at === undefined) carried[name] = answer;
    else if (column) carried[name] = `column-${column.index}`;
  };
  for (const before of last.columns) {
    const column = moved(before);
    if (column) carry(yearQuestion(column).name, yearQuestion(before).name);
  }
  carry('year-total');
  carry('accounts');
  if (last.answers['kind']) carry('kind');
  // This file may hold prospects although the last one had none, so whether all are public is judged again.
  if (last.answers['visibility'] !== 'public') carry('visibility');
  if (last.answers[newCompaniesField] === 'team' && !last.answers[unchosenCompaniesField])
    carry(newCompaniesField);
  return carried;
}
