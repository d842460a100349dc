import { parseDecimal } from '../base/decimal.ts';
import { withPauses } from '../base/sequence.ts';
import { plainWords } from '../base/text.ts';
import { parseDate, withCentury } from '../dates/parse-date.ts';
import { filledCount } from '../tables/layout.ts';
import { withDateOrder, withDecimalMark } from '../tables/notation.ts';
import type { SheetHead, StoredSheets } from '../tables/read-sheets.ts';
import { SheetFault, type SheetRow, sheetLimits } from '../tables/sheet.ts';
import { type StoredRows, storeSheetRows } from '../tables/stored-rows.ts';
import { withNamedFrancs, writtenInEuros } from './amounts.ts';
import { type Choices, type ColumnChoice, fieldOf, type ImportTarget, noHeader } from './target.ts';
import { unitRow, withOwnUnit } from './units.ts';

export interface ChosenRow extends SheetRow {
  /** It has more cells than the header, so its values may be in the wrong columns. */
  readonly ragged?: boolean;
  /** The title above it, in a file whose sections each have a title and the same header. */
  readonly section?: string;
  /** It is such a title. */
  readonly isTitle?: boolean;
}

export type ChosenRows = StoredRows<ChosenRow>;

/** Marks the sections of a report, such as a webinar's hosts and attendees. */
async function inSections(
  rows: StoredRows,
  head: readonly SheetRow[],
  headerLine: number,
): Promise<ChosenRows> {
  const titleOf = (row?: SheetRow): string | undefined =>
    row && filledCount(row.cells) === 1 ? row.cells.find(Boolean) : undefined;
  const header = head.find((row) => row.line === headerLine)?.cells ?? [];
  const first = titleOf(head.findLast((row) => row.line < headerLine));
  if (first === undefined || filledCount(header) < 3) return rows;
  const titleLines = new Set<number>();
  /** By line, from the first title below the header. */
  const sections = new Map<number, string>();
  let above: SheetRow | undefined;
  let section: string | undefined;
  for await (const row of withPauses(rows)) {
    const title = header.every((cell, index) => cell === (row.cells[index] ?? ''))
      ? titleOf(above)
      : undefined;
    if (above && title !== undefined) {
      section = title;
      titleLines.add(above.line);
      sections.set(above.line, title);
    }
    if (section !== undefined) sections.set(row.line, section);
    above = row;
  }
  if (titleLines.size === 0) return rows;
  return rows.withMembers((row) => ({
    ...row,
    section: sections.get(row.line) ?? first,
    isTitle: titleLines.has(row.line),
  }));
}

/** The rows below the header, without the row of units. Throws a `SheetFault`. */
export async function readRows(
  file: StoredSheets,
  target: ImportTarget,
  { name, head, separator }: SheetHead,
  headerLine: number,
): Promise<ChosenRows> {
  const lastOfHeader = unitRow(head, headerLine)?.line ?? headerLine;
  const width = head.find((row) => row.line === headerLine)?.cells.length ?? 0;
  let [count, hasFullRow] = [0, false];
  const below = await (file.rows.get(name) ?? (await storeSheetRows([]))).where(({ line, cells }) => {
    if (line <= lastOfHeader) return false;
    count += 1;
    if (count > (target.rowsMax ?? sheetLimits.rows))
      throw new SheetFault('SHEET_TOO_MANY_ROWS', { sheet: name, line });
    hasFullRow ||= cells.length === width;
    return true;
  });
  const rows = await inSections(below, head, headerLine);
  if (separator === undefined || headerLine === noHeader) return rows;
  // An unquoted comma also shifts a row whose last cell is empty. A separator at the end of every row does not.
  const isStrict = separator === ',' && hasFullRow;
  const isRagged = ({ cells }: SheetRow): boolean =>
    cells.length > width && cells.slice(isStrict ? width - 1 : width).some(Boolean);
  return rows.withMembers((row) => (isRagged(row) ? { ...row, ragged: true } : row));
}

/** Tells the rows to import from the rest of a larger file, such as one region's in a national list. Case and accents do not matter. */
export function rowFilter(columns: readonly ColumnChoice[]): (row: SheetRow) => boolean {
  const column = columns.find((one) => one.keep);
  if (column?.keep === undefined) return () => true;
  const kept = new Set(column.keep.split(';').map(plainWords));
  kept.delete('');
  return ({ cells }) => kept.has(plainWords(cells[column.index] ?? ''));
}

/** Notion writes a linked record as its name followed by its page. */
export function withoutPageLinks(cell: string): string {
  return cell.replace(
    / \((?:https:\/\/(?:[\w-]+\.)?notion\.(?:so|site|com)\/[^\s)]*|[^\s()]+\.(?:md|csv|html))\)/g,
    '',
  );
}

/** After a name, any web address in brackets is such a link. */
export function withoutNameLinks(cell: string): string {
  return withoutPageLinks(cell).replace(/\s\((?:https?:\/\/|www\.)[^\s)]*\)/g, '');
}

/** Crunchbase writes 2016 as 2016-01-01, with "year" in a column of precision. */
function atPrecision(cell: string, precision = ''): string {
  const length = { year: 4, month: 7 }[precision.toLowerCase()];
  const date = length === undefined ? null : parseDate(cell);
  return date?.ok ? date.value.slice(0, length) : cell;
}

function inNotation(cell: string, { order, mark }: ColumnChoice['notation'] = {}): string {
  if (order) return withDateOrder(cell, order);
  return mark ? withDecimalMark(cell, mark) : cell;
}

/** Writes into each cell what the workbook or another column says about it, so that its text is enough to read it. */
export function cellWriter(target: ImportTarget, { columns }: Choices): (row: ChosenRow) => ChosenRow {
  const fields = columns.map((column) => fieldOf(target, column));
  const types = fields.map((field) => field?.type);
  const units = columns.filter((_, index) => types[index] === 'unit');
  const keys = columns.map((column) => plainWords(column.heading));
  const precisions = keys.map((key) => keys.indexOf(`${key} precision`));
  const isIdle = columns.map(({ serves, index }) => serves?.every((at) => at !== index && !types[at]));
  return (row) => {
    const unitOf = (amount: number): string =>
      units
        .filter(({ serves }) => serves?.includes(amount) ?? true)
        .map(({ index }) => row.cells[index] ?? '')
        .join(' ')
        .trim();
    const cells = row.cells.map((written, index) => {
      const { field = null, power, currency, notation } = columns[index] ?? {};
      const type = types[index];
      if (field === null) return written;
      // It describes only columns that are not read.
      if (isIdle[index]) return '';
      const full = fields[index]?.isRecent ? withCentury(written) : written;
      const cell = row.decimals?.includes(index) ? written : inNotation(full, notation);
      if (type === 'date') return atPrecision(cell, row.cells[precisions[index] ?? -1]);
      if (fields[index]?.holds === 'name') return withoutNameLinks(cell);
      if (type !== 'amount' && type !== 'number') return withoutPageLinks(cell);
      // A workbook's 1.275 is a decimal: a fourth digit keeps it from being taken for thousands.
      const isDoubtful = row.decimals?.includes(index) && !parseDecimal(cell.replace(/[-%]/g, '')).ok;
      const number = isDoubtful ? cell.replace(/\.\d{3}\b/, '$&0') : cell;
      if (type === 'number') return number;
      const unit = { power: power ?? 0, currency: currency ?? 'EUR' };
      const amount = withOwnUnit(withNamedFrancs(number, unit), unit, row.units?.[index], unitOf(index));
      return target.needsEuros ? writtenInEuros(amount, unit) : amount;
    });
    return { ...row, cells };
  };
}

/** The names of a cell: one a line, or separated by `;` or `|`, else by commas outside quotes and brackets. */
export function splitNames(cell: string): string[] {
  const parts = /[;|]/.test(cell)
    ? cell.split(/[;|\n]/)
    : (cell.match(
        /(?:"[^"]*"|«[^«»]*»|\([^()]*\)|\[[^[\]]*\]|,(?= ?(?:inc|ltd|llc|l\.?p|sas?|gmbh)\b)|[^,\n])+/gi,
      ) ?? []);
  return parts.map((name) => name.trim().replace(/^"([^"]*)"$|^[•*-] /, '$1')).filter(Boolean);
}
