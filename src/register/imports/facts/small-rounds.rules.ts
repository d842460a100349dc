// A round of a few thousand euros is most often a slip or a stand-in for an unknown amount, which is published only if the team confirms it.
import { withPauses } from '#kit/base/sequence.ts';
import { tidyValue } from '#kit/base/text.ts';
import { signedCentsOf } from '#kit/imports/amounts.ts';
import type { Review } from '#kit/imports/review.ts';
import { type ChosenRow, cellWriter } from '#kit/imports/rows.ts';
import type { Choices, ColumnChoice } from '#kit/imports/target.ts';
import { chosenValue } from '#kit/imports/values.ts';
import { smallestDeal } from '#register/actors/company-facts/read-fact.rules.ts';
import { factsTarget, readTypeOrKind } from '../facts-target.rules.ts';

export const smallRoundsField = 'smallRounds';

const words = {
  question: {
    fr: 'Certaines levées sont très petites. Leurs montants sont-ils exacts ?',
    en: 'Some rounds are very small. Are their amounts right?',
  },
  keep: { fr: 'Oui : les importer', en: 'Yes: import them' },
  unknown: { fr: 'Non : les importer sans leur montant', en: 'No: import them without their amounts' },
} as const;

const smallestUsual = { round: 500_000n, series: 10_000_000n };

/** The column in which a row, as `cellWriter` wrote it, gives a round that is too small for its kind. */
function smallRoundColumn({ columns, answers }: Choices, { cells }: ChosenRow): ColumnChoice | undefined {
  const codes = columns.flatMap((column) => {
    const cell = column.field === 'type' || column.field === 'kind' ? (cells[column.index] ?? '') : '';
    return cell === '' ? [] : (chosenValue(column, cell) ?? readTypeOrKind(cell) ?? []);
  });
  const isSeries = codes.some((code) => /^(?:series_|late_stage)/.test(code));
  const said = codes.length > 0 ? codes : [answers['factType'] || 'round'];
  const isRound = isSeries || said.every((code) => code === 'round' || code === 'seed');
  return columns.find((column) => {
    if (!isRound || (column.field !== 'value' && column.field !== 'round')) return false;
    const cents = signedCentsOf(tidyValue(cells[column.index] ?? ''), column);
    return cents !== false && cents >= smallestDeal && cents < smallestUsual[isSeries ? 'series' : 'round'];
  });
}

/** The row without its very small amount, if the team said that such amounts are wrong. */
export function withoutSmallAmount(choices: Choices, row: ChosenRow): ChosenRow {
  const column = choices.answers[smallRoundsField] === 'unknown' && smallRoundColumn(choices, row);
  return column ? { ...row, cells: row.cells.with(column.index, '') } : row;
}

export async function askSmallRounds({ choices, rows, questions, isReadable }: Review): Promise<void> {
  if (!isReadable) return;
  const write = cellWriter(factsTarget, choices);
  const nameAt = choices.columns.findIndex(({ field }) => field === 'company');
  const options = (['keep', 'unknown'] as const).map((value) => ({ value, label: words[value] }));
  for await (const row of withPauses(rows)) {
    const column = smallRoundColumn(choices, write(row));
    if (!column) continue;
    const example = `${row.cells[nameAt] ?? row.line} (${row.cells[column.index]})`
      .slice(0, 80)
      .toWellFormed();
    questions.ask({ name: smallRoundsField, label: words.question, options }, example);
  }
}
