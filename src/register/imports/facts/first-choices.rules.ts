import { samplesOf } from '#kit/imports/column-values.ts';
import { proposeColumns, sampleRows } from '#kit/imports/propose.ts';
import type { Choices, ImportTarget } from '#kit/imports/target.ts';
import type { SheetHead } from '#kit/tables/read-sheets.ts';
import { parseFactType } from '#register/actors/company-facts/read-fact.rules.ts';
import { monthsYearField } from '../facts-table.rules.ts';
import { holdsFacts } from '../facts-target.rules.ts';
import { newCompaniesField } from './new-companies.rules.ts';
import { withProfileColumns } from './profile-fields.rules.ts';

/**
 * The choices suggested for a new file of facts, with the columns that describe its companies, except those that the team left out of
 * the import that it `follows`. That import's year, and its answer about new companies, say nothing of this file.
 */
export function firstFactsChoices(
  actors: ImportTarget,
  sheet: SheetHead,
  choices: Choices,
  follows?: Choices,
): Choices {
  const { columns, headerLine } = choices;
  const types = samplesOf(
    sampleRows(sheet, headerLine),
    columns.findIndex(({ field }) => field === 'type'),
  );
  const hasAmounts = columns.some(({ field }) => field === 'value' || field === 'kind' || holdsFacts(field));
  const mayHaveOffices = !hasAmounts || types.some((cell) => parseFactType(cell) !== null);
  const declined = new Set(follows?.columns.filter((one) => one.isDeclined).map((one) => one.heading));
  const asActors = proposeColumns(actors, sheet, headerLine).map((one) =>
    declined.has(one.heading) ? { ...one, field: null } : one,
  );
  const { [monthsYearField]: _year, [newCompaniesField]: _companies, ...answers } = choices.answers;
  return { ...choices, answers, columns: withProfileColumns(columns, asActors, mayHaveOffices) };
}
