// Funds of a few thousand euros are most often a slip or a stand-in for an unknown amount. They count only if the team confirms them.
import { withPauses } from '#kit/base/sequence.ts';
import { tidyValue } from '#kit/base/text.ts';
import { signedCentsOf } from '#kit/imports/amounts.ts';
import type { Review } from '#kit/imports/review.ts';
import { type ChosenRow, cellWriter } from '#kit/imports/rows.ts';
import type { Choices, ColumnChoice } from '#kit/imports/target.ts';
import { chosenValue } from '#kit/imports/values.ts';
import { smallestDeal } from '#register/actors/company-facts/read-fact.rules.ts';
import { raisedToDateCode } from '#register/actors/figures/data/figures.rules.ts';
import { raisedCode } from '../column-values.rules.ts';
import { readTypeOrKind } from '../facts-target.rules.ts';

export const smallRoundsField = 'smallRounds';

const words = {
  question: {
    fr: 'Certaines levées sont très petites. Leurs montants sont-ils exacts ?',
    en: 'Some rounds are very small. Are their amounts right?',
  },
  keep: { fr: 'Oui : les importer', en: 'Yes: import them' },
  unknown: { fr: 'Non : les importer sans leur montant', en: 'No: import them without their amounts' },
} as const;

/** In cents. Lists write 0.01 M€ for an amount that they do not know. */
const smallestUsual = { round: 1_000_001n, series: 10_000_000n };

/** The last two are columns of a list of organisations. */
const amountFields = ['value', 'round', `figure:${raisedCode}`, `figure:${raisedToDateCode}`];

/** The columns in which a row, as `cellWriter` wrote it, gives funds that are too small for their kind. */
function smallColumns({ columns, answers }: Choices, { cells }: ChosenRow): ColumnChoice[] {
  const codes = columns.flatMap((column) => {
    const cell = column.field === 'type' || column.field === 'kind' ? (cells[column.index] ?? '') : '';
    return cell === '' ? [] : (chosenValue(column, cell) ?? readTypeOrKind(cell) ?? []);
  });
  const isSeries = codes.some((code) => /^(?:series_|late_stage)/.test(code));
  const said = codes.length > 0 ? codes : [answers['factType'] || 'round'];
  const isRound = isSeries || said.every((code) => code === 'round' || code === 'seed');
  return columns.filter((column) => {
    const { field } = column;
    if (!amountFields.includes(field ?? '') || !(isRound || field?.startsWith('figure:'))) return false;
    const cents = signedCentsOf(tidyValue(cells[column.index] ?? ''), column);
    return cents !== false && cents >= smallestDeal && cents < smallestUsual[isSeries ? 'series' : 'round'];
  });
}

/** The row without its very small amount, if the team said that such amounts are wrong. */
export function withoutSmallAmount(choices: Choices, row: ChosenRow): ChosenRow {
  const small = choices.answers[smallRoundsField] === 'unknown' ? smallColumns(choices, row) : [];
  if (small.length === 0) return row;
  return {
    ...row,
    cells: row.cells.map((cell, at) => (small.some(({ index }) => index === at) ? '' : cell)),
  };
}

/** If they are all `elsewhere`, in rows that only rank other places, they are suggested as the list gives them. */
export async function askSmallRounds(
  { target, choices, rows, questions, isReadable }: Review,
  isElsewhere: (row: ChosenRow) => boolean = () => false,
): Promise<void> {
  const fields = choices.columns.map(({ field }) => field ?? '');
  // An export has a column of versions, and its amounts were confirmed when they came in.
  if (!isReadable || fields.includes('version') || !fields.some((one) => amountFields.includes(one))) return;
  const write = cellWriter(target, choices);
  const nameAt = fields.findIndex((one) => one === 'company' || one === 'name');
  const options = (['keep', 'unknown'] as const).map((value) => ({ value, label: words[value] }));
  const examples: string[] = [];
  let suggested: string | undefined = 'keep';
  for await (const row of withPauses(rows)) {
    const [column] = smallColumns(choices, write(row));
    if (!column || row.hidden) continue;
    const example = `${row.cells[nameAt] ?? row.line} (${row.cells[column.index]})`
      .slice(0, 80)
      .toWellFormed();
    examples.push(example);
    if (!isElsewhere(row)) suggested = undefined;
  }
  for (const example of examples)
    questions.ask({ name: smallRoundsField, label: words.question, options, suggested }, example);
}
