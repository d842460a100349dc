// The rows of a file, read by field.
import type { Cents } from '../base/money.ts';
import { bareAddress } from '../base/pasted-address.ts';
import { tidyValue } from '../base/text.ts';
import { saysNothing } from '../base/unknown-words.ts';
import { dateOrderOf, parseDate, parseDayNumber } from '../dates/parse-date.ts';
import type { PartialDate } from '../dates/partial-date.ts';
import { unguarded } from '../formats/csv.ts';
import { notCalculated } from '../tables/sheet.ts';
import { signedCentsOf } from './amounts.ts';
import { type ChosenRow, cellWriter } from './rows.ts';
import { type Choices, type ColumnChoice, fieldOf, type ImportTarget } from './target.ts';
import { chosenValue } from './values.ts';

export type UnreadRow = 'HIDDEN' | 'RAGGED' | 'NOT_CALCULATED';

/** A date or an amount is null when its cell is blank (or, for an amount, says "not known"), and false when it cannot be read. */
export interface ImportCell {
  readonly column: ColumnChoice;
  readonly text: string;
  date(): PartialDate | null | false;
  /** In euros only. It may be negative. */
  amount(): Cents | null | false;
  /** What the field's vocabulary reads in it, else what was chosen for it. Undefined if it is left out or not answered yet. */
  option(): string | undefined;
}

/** `cell`, `date`, `amount` and `chosen` read the first column that holds the field. */
export interface ImportRow {
  readonly line: number;
  readonly unread: UnreadRow | null;
  /** Every cell by column, read or not. */
  readonly texts: readonly string[];
  /** The title of its section, in a file that has several. */
  readonly section?: string | undefined;
  /** One for each column that holds the field. */
  all(field: string): readonly ImportCell[];
  cell(field: string): string;
  date(field: string): PartialDate | null | false;
  /** In euros only, and not negative. */
  amount(field: string): Cents | null | false;
  chosen(field: string): string | undefined;
}

export function whyUnread(row: ChosenRow, columns: readonly ColumnChoice[]): UnreadRow | null {
  if (row.hidden) return 'HIDDEN';
  if (row.ragged) return 'RAGGED';
  return columns.some(({ field, index }) => field && row.cells[index] === notCalculated)
    ? 'NOT_CALCULATED'
    : null;
}

function cellOf(row: ChosenRow, column: ColumnChoice, target: ImportTarget): ImportCell {
  const field = fieldOf(target, column);
  const written = unguarded(
    tidyValue(row.cells[column.index] ?? '')
      .toWellFormed()
      .normalize('NFC'),
  );
  const linked = /^mailto:([^?]+)/i.exec(row.links?.[column.index] ?? written)?.[1];
  const text =
    field?.holds === 'email' ? bareAddress(/^[^:]+@/.test(written) ? written : (linked ?? written)) : written;
  return {
    column,
    text,
    date: () => {
      if (text === '') return null;
      const read = parseDate(text, column.dateOrder);
      return read.ok ? read.value : (parseDayNumber(text) ?? false);
    },
    amount: () =>
      saysNothing(text)
        ? null
        : signedCentsOf(
            text.replace(/[０-９．，]/g, (one) => one.normalize('NFKC')),
            column,
          ),
    option: () => field?.vocabulary?.read?.(text) ?? (chosenValue(column, text) || undefined),
  };
}

export function importRows(rows: readonly ChosenRow[], target: ImportTarget, choices: Choices): ImportRow[] {
  const withOrder = (column: ColumnChoice): ColumnChoice => {
    const { type, holds } = fieldOf(target, column) ?? {};
    if (column.dateOrder || (type !== 'date' && holds !== 'date')) return column;
    const found = dateOrderOf(rows.map((row) => row.cells[column.index] ?? ''));
    return { ...column, dateOrder: found ?? undefined };
  };
  const columns = Map.groupBy(choices.columns.map(withOrder), (column) => column.field);
  return rows.map(cellWriter(target, choices)).map((row) => {
    const all = (field: string): ImportCell[] =>
      (columns.get(field) ?? []).map((column) => cellOf(row, column, target));
    return {
      line: row.line,
      section: row.section,
      unread: whyUnread(row, choices.columns),
      texts: row.cells,
      all,
      cell: (field) => all(field)[0]?.text ?? '',
      date: (field) => all(field)[0]?.date() ?? null,
      amount: (field) => {
        const cents = all(field)[0]?.amount() ?? null;
        return cents && cents < 0n ? false : cents;
      },
      chosen: (field) => all(field)[0]?.option(),
    };
  });
}
