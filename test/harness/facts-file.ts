import { readRows } from '#kit/imports/rows.ts';
import type { Choices } from '#kit/imports/target.ts';
import { unknownValues, withValues } from '#kit/imports/values.ts';
import { lookAtSheets } from '#kit/tables/read-sheets.ts';
import { openQuestions } from '#register/imports/choice-faults.messages.ts';
import { proposeChoices } from '#register/imports/choices.rules.ts';
import { type FactsTable, factsTable } from '#register/imports/facts-table.rules.ts';
import { factsTarget } from '#register/imports/facts-target.rules.ts';

/** Reads a file of facts with the suggested choices, as `answer` changes them, and lists the questions still open. */
export async function readFacts(
  file: string | Uint8Array,
  answer: (choices: Choices) => Choices = (choices) => choices,
): Promise<{ table: FactsTable; questions: string[] }> {
  const bytes = typeof file === 'string' ? new TextEncoder().encode(file) : file;
  const { sheet, choices: proposed } = proposeChoices(factsTarget, (await lookAtSheets(bytes)).sheets);
  const rows = await readRows(bytes, factsTarget, sheet, proposed.headerLine);
  const choices = answer(withValues(factsTarget, proposed, unknownValues(factsTarget, proposed, rows), []));
  const questions = openQuestions(factsTarget, sheet, choices).map((one) => one.sentence.en);
  return { table: factsTable(choices, rows), questions };
}
