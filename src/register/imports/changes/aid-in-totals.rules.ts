// A row may name a grant or a loan, as in "€95m GRANT", that its total raised includes. The team says whether to take it out.
import { type Cents, decimalEuros, sumCents } from '#kit/base/money.ts';
import { withPauses } from '#kit/base/sequence.ts';
import { tidyValue } from '#kit/base/text.ts';
import { signedCentsOf } from '#kit/imports/amounts.ts';
import type { Review } from '#kit/imports/review.ts';
import { type ChosenRow, cellWriter } from '#kit/imports/rows.ts';
import type { Choices, ColumnChoice, ImportTarget } from '#kit/imports/target.ts';
import { raisedToDateCode } from '#register/actors/figures/data/figures.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { raisedToDateField } from '../column-values.rules.ts';

const aids = [
  {
    name: 'grantsInTotals',
    pattern: /\b(?:grants?|subventions?)\b/i,
    label: {
      fr: 'Ces lignes citent une subvention. Leur total levé la comprend-il ?',
      en: 'These rows name a grant. Does their total raised include it?',
    },
    note: 'Hors subvention citée par la liste / Excluding any grant that the list names',
  },
  {
    name: 'loansInTotals',
    pattern: /\b(?:debt|loans?|lending|dettes?|pr[êe]ts?|emprunts?)\b/i,
    label: {
      fr: 'Ces lignes citent un prêt. Leur total levé le comprend-il ?',
      en: 'These rows name a loan. Does their total raised include it?',
    },
    note: 'Hors prêt cité par la liste / Excluding any loan that the list names',
  },
] as const;
type Aid = (typeof aids)[number];

const options = [
  { value: 'yes', label: { fr: 'Oui : retirer ce montant du total', en: 'Yes: take it out of the total' } },
  { value: 'no', label: { fr: 'Non : garder le total tel quel', en: 'No: keep the total as it is' } },
];

const euros = /€ ?\d[\d .,]*(?:(?:k|md|m|bn?)\b)?|\d[\d .,]*(?:k|md|m)? ?€/gi;

function totalColumn({ columns }: Choices): ColumnChoice | undefined {
  return columns.find(({ field, isToDate }) => field === raisedToDateField || isToDate);
}

/** From a short cell that no field reads, with the aid's name and one amount in euros. */
function aidIn({ columns }: Choices, { cells }: ChosenRow, { pattern }: Aid): Cents | null {
  for (const { field, index } of columns) {
    const cell = cells[index] ?? '';
    if ((field !== null && !field.startsWith('column:')) || cell.length > 40 || !pattern.test(cell)) continue;
    const [amount = '', other] = tidyValue(cell).match(euros) ?? [];
    const cents = !other && signedCentsOf(amount.trim(), { power: 0, currency: 'EUR' });
    if (cents) return cents;
  }
  return null;
}

function totalIn(column: ColumnChoice, { cells }: ChosenRow): Cents {
  return signedCentsOf(tidyValue(cells[column.index] ?? ''), column) || 0n;
}

/** Suggests that the totals include them if at least nine in ten are large enough to. */
export async function askAidInTotals({ target, choices, rows, questions }: Review): Promise<void> {
  const column = totalColumn(choices);
  if (!column) return;
  const write = cellWriter(target, choices);
  const nameAt = choices.columns.findIndex(({ field }) => field === 'name');
  for (const aid of aids) {
    const named: { name: string; cents: Cents }[] = [];
    let count = 0;
    for await (const row of withPauses(rows)) {
      const cents = aidIn(choices, row, aid);
      if (cents === null) continue;
      count += 1;
      if (cents <= totalIn(column, write(row)))
        named.push({ name: (row.cells[nameAt] ?? '').slice(0, 80).toWellFormed(), cents });
    }
    const suggested = named.length * 10 >= count * 9 ? 'yes' : 'no';
    // The question names the first few, and the largest weigh most on a headline.
    named.sort((a, b) => Number(b.cents - a.cents));
    for (const { name } of named)
      questions.ask({ name: aid.name, label: aid.label, options, suggested }, name);
  }
}

function includedAids({ answers }: Choices): Aid[] {
  return aids.filter(({ name }) => answers[name] === 'yes');
}

/** As `cellWriter`, with each total less the aid that it includes. A total that was all aid becomes unknown. */
export function listCellWriter(target: ImportTarget, choices: Choices): (row: ChosenRow) => ChosenRow {
  const write = cellWriter(target, choices);
  const column = totalColumn(choices);
  const included = includedAids(choices);
  if (!column || included.length === 0) return write;
  return (row) => {
    const written = write(row);
    const total = totalIn(column, written);
    const amounts = included.map((aid) => aidIn(choices, row, aid) ?? 0n).filter((cents) => cents <= total);
    const rest = total - sumCents(amounts);
    if (rest === total) return written;
    return {
      ...written,
      cells: written.cells.with(column.index, rest > 0n ? `${decimalEuros(rest)} €` : ''),
    };
  };
}

/** The stored totals say what they leave out, since they differ from their source. */
export function withAidNote(choices: Choices, column: MappedColumn): MappedColumn {
  const note = includedAids(choices)
    .map((aid) => aid.note)
    .join('. ');
  return note && column.figure?.code === raisedToDateCode
    ? { ...column, figure: { ...column.figure, note } }
    : column;
}
