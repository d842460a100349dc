// A list of organisations, as the import of members reads it.
import type { Lang } from '#kit/base/i18n.ts';
import { samplesOf } from '#kit/imports/column-values.ts';
import { planRows } from '#kit/imports/draft.ts';
import { guessFields } from '#kit/imports/guess.ts';
import { yearsOfHeading } from '#kit/imports/periods.ts';
import { sampleRows } from '#kit/imports/propose.ts';
import type { Ask } from '#kit/imports/questions.ts';
import type { Review } from '#kit/imports/review.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import type { ImportFile, ImportPlan } from '#kit/imports/spec.ts';
import { type Choices, type ColumnChoice, fieldOf } from '#kit/imports/target.ts';
import { yearChoices } from '#register/community/memberships/import-years.rules.ts';
import {
  datesMembership,
  duesPrefix,
  duesQuestionPrefix,
  isDuesColumn,
  mixedListTarget,
  tellsMembers,
} from './columns.rules.ts';

export type ListFile = Pick<Review, 'sheet' | 'choices' | 'rows'>;

const sharedFields: Readonly<Record<string, string>> = { name: 'organisation', unit: 'currency' };

/** A private column that dates a membership or marks the members is read too. It stays private, since no membership keeps it. */
function memberColumns({ sheet, choices: { columns, headerLine } }: ListFile): ColumnChoice[] {
  const rows = sampleRows(sheet, headerLine);
  const headings = columns.map(({ heading }) => heading);
  const guessed = guessFields(mixedListTarget, headings, rows);
  return columns.map((column) => {
    const { index, heading, field, serves } = column;
    if (field && isDuesColumn(column)) return { ...column, field: field.slice(duesPrefix.length) };
    if (!field?.startsWith('column:'))
      return { index, heading, serves, field: sharedFields[field ?? ''] ?? null };
    if (tellsMembers(heading, samplesOf(rows, index))) return { index, heading, field: 'status' };
    const isDate = ['startsOn', 'endsOn'].includes(guessed[index] ?? '') && datesMembership(heading);
    return { index, heading, field: isDate ? (guessed[index] ?? null) : null };
  });
}

/** Gives the rows to `plan`, whose questions get names of their own. */
export function planMemberRows<Item>(
  file: ListFile,
  { lang, ask }: { readonly lang: Lang; readonly ask: Ask },
  plan: (file: ImportFile) => Promise<ImportPlan<Item>>,
): Promise<ImportPlan<Item>> {
  const columns = memberColumns(file);
  const isPrivateStatus = (index: number): boolean =>
    columns[index]?.field === 'status' && !isDuesColumn(file.choices.columns[index] ?? { field: null });
  const statuses = fieldOf(mixedListTarget, { field: 'status' })?.vocabulary;
  // Whether a hidden row is imported is settled with its organisation. A private status of the team's own says nothing here.
  const rows = [...file.rows].map(
    (row): ChosenRow => ({
      ...row,
      hidden: false,
      cells: row.cells.map((cell, index) => (isPrivateStatus(index) && !statuses?.knows(cell) ? '' : cell)),
    }),
  );
  const ownAsk: Ask = (question, example) =>
    ask({ ...question, name: duesQuestionPrefix + question.name }, example);
  const choices = { ...file.choices, columns };
  return planRows(
    { target: mixedListTarget, sheet: file.sheet, choices, rows, questions: { ask: ownAsk } },
    lang,
    plan,
  );
}

/** The year of the rows that give none. It is not asked where the heading of the dues gives it. */
export function defaultYear(
  { columns }: Choices,
  thisYear: number,
): { suggested: number; choices: string[] } {
  const dues = columns.filter(({ field }) => field === `${duesPrefix}dues`);
  const paid = columns.filter(({ field }) => field === `${duesPrefix}paid`);
  const [heading = ''] = [...dues, ...paid].map((one) => one.heading);
  const [year] = yearsOfHeading(heading);
  return year && heading.includes(year) && !/\d{4} ?[-/–] ?\d/.test(heading)
    ? { suggested: Number(year), choices: [] }
    : { suggested: thisYear, choices: yearChoices(thisYear, thisYear) };
}
