// The rows of a file, read by field.
import { statedUnit } from '../base/currency.ts';
import { parseDecimal } from '../base/decimal.ts';
import type { Cents } from '../base/money.ts';
import { tidyValue } from '../base/text.ts';
import { dateOrderOf, parseDate } from '../dates/parse-date.ts';
import type { PartialDate } from '../dates/partial-date.ts';
import { notCalculated } from '../tables/sheet.ts';
import { type ChosenRow, cellWriter } from './rows.ts';
import type { Choices, ColumnChoice, ImportTarget } from './target.ts';
import { isUnit } from './units.ts';
import { chosenValue } from './values.ts';

export type UnreadRow = 'HIDDEN' | 'RAGGED' | 'NOT_CALCULATED';

/** A date or an amount is null when its cell is blank, and false when it cannot be read. */
export interface ImportRow {
  readonly line: number;
  readonly unread: UnreadRow | null;
  cell(field: string): string;
  date(field: string): PartialDate | null | false;
  /** In euros only, and not negative. */
  amount(field: string): Cents | null | false;
  /** The option chosen for a value that the field's vocabulary does not know. */
  chosen(field: string): string | undefined;
}

export function whyUnread(row: ChosenRow, columns: readonly ColumnChoice[]): UnreadRow | null {
  if (row.hidden) return 'HIDDEN';
  if (row.ragged) return 'RAGGED';
  return columns.some(({ field, index }) => field && row.cells[index] === notCalculated)
    ? 'NOT_CALCULATED'
    : null;
}

function centsOf(cell: string, column: ColumnChoice | undefined): Cents | false {
  const [, before = '', number = '', after = ''] = /^(€?) ?(\d[\d .,'’]*)(\D*)$/.exec(cell) ?? [];
  const unit = `${after}${before}`;
  const read = parseDecimal(number.trim());
  if (!read.ok || (unit !== '' && !isUnit(unit))) return false;
  const { power = unit === '' ? column?.power : 0, currency = column?.currency } = statedUnit(unit);
  if (typeof power !== 'number' || currency !== 'EUR') return false;
  const zeros = 2 + power - read.value.scale;
  const digits = read.value.digits + '0'.repeat(Math.max(0, zeros));
  return zeros >= 0 && digits.length <= 15 && BigInt(digits);
}

export function importRows(rows: readonly ChosenRow[], target: ImportTarget, choices: Choices): ImportRow[] {
  const columns = new Map(
    choices.columns.map((column) => {
      const cells = rows.map((row) => row.cells[column.index] ?? '');
      return [column.field, { ...column, dateOrder: column.dateOrder ?? dateOrderOf(cells) ?? undefined }];
    }),
  );
  return rows.map(cellWriter(target, choices)).map((row) => {
    const cell = (field: string): string =>
      tidyValue(row.cells[columns.get(field)?.index ?? -1] ?? '').toWellFormed();
    return {
      line: row.line,
      unread: whyUnread(row, choices.columns),
      cell,
      date: (field) => {
        const read = cell(field) === '' ? null : parseDate(cell(field), columns.get(field)?.dateOrder);
        return read && (read.ok ? read.value : false);
      },
      amount: (field) => (cell(field) === '' ? null : centsOf(cell(field), columns.get(field))),
      chosen: (field) => chosenValue(columns.get(field) ?? {}, cell(field)) || undefined,
    };
  });
}
