import { parseDecimal } from '../base/decimal.ts';
import { plainWords } from '../base/text.ts';
import { parseDate } from '../dates/parse-date.ts';
import { filledCount } from '../tables/layout.ts';
import { withDateOrder, withDecimalMark } from '../tables/notation.ts';
import { openSheets, type SheetHead } from '../tables/read-sheets.ts';
import { SheetFault, type SheetRow, sheetLimits } from '../tables/sheet.ts';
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

/** Marks the sections of a report, such as a webinar's hosts and attendees. */
function inSections(rows: SheetRow[], head: readonly SheetRow[], headerLine: number): ChosenRow[] {
  const titleOf = (row?: SheetRow): string | undefined =>
    row && filledCount(row.cells) === 1 ? row.cells.find(Boolean) : undefined;
  const header = head.find((row) => row.line === headerLine)?.cells ?? [];
  let section = titleOf(head.findLast((row) => row.line < headerLine));
  if (section === undefined || filledCount(header) < 3) return rows;
  const isTitle = (at: number): boolean =>
    titleOf(rows[at]) !== undefined &&
    header.every((cell, index) => cell === (rows[at + 1]?.cells[index] ?? ''));
  if (!rows.some((_, at) => isTitle(at))) return rows;
  return rows.map((row, at) => {
    if (isTitle(at)) section = titleOf(row);
    return { ...row, section, isTitle: isTitle(at) };
  });
}

/** The rows below the header, without the row of units. Throws a `SheetFault`. */
export async function readRows(
  bytes: Uint8Array,
  target: ImportTarget,
  { name, head, separator }: SheetHead,
  headerLine: number,
): Promise<ChosenRow[]> {
  const lastOfHeader = unitRow(head, headerLine)?.line ?? headerLine;
  const read: SheetRow[] = [];
  const sheet = (await openSheets(bytes)).find((one) => one.name === name);
  for await (const row of sheet?.rows() ?? []) {
    if (row.line > lastOfHeader && read.push(row) > (target.rowsMax ?? sheetLimits.rows))
      throw new SheetFault('SHEET_TOO_MANY_ROWS', { sheet: name, line: row.line });
  }
  const rows = inSections(read, head, headerLine);
  if (separator === undefined || headerLine === noHeader) return rows;
  const width = head.find((row) => row.line === headerLine)?.cells.length ?? 0;
  // An unquoted comma also shifts a row whose last cell is empty. A separator at the end of every row does not.
  const isStrict = separator === ',' && rows.some((row) => row.cells.length === width);
  const isRagged = ({ cells }: SheetRow): boolean =>
    cells.length > width && cells.slice(isStrict ? width - 1 : width).some(Boolean);
  return rows.map((row) => (isRagged(row) ? { ...row, ragged: true } : row));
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
  const types = columns.map((column) => fieldOf(target, column)?.type);
  const units = columns.filter((_, index) => types[index] === 'unit');
  const keys = columns.map((column) => plainWords(column.heading));
  const precisions = keys.map((key) => keys.indexOf(`${key} precision`));
  return (row) => {
    const rowUnit = units
      .map(({ index }) => row.cells[index] ?? '')
      .join(' ')
      .trim();
    const cells = row.cells.map((written, index) => {
      const { field = null, power, currency, notation } = columns[index] ?? {};
      const type = types[index];
      if (field === null) return written;
      const cell = row.decimals?.includes(index) ? written : inNotation(written, notation);
      if (type === 'date') return atPrecision(cell, row.cells[precisions[index] ?? -1]);
      if (type !== 'amount' && type !== 'number') return withoutPageLinks(cell);
      // A workbook's 1.275 is a decimal: a fourth digit keeps it from being taken for thousands.
      const isDoubtful = row.decimals?.includes(index) && !parseDecimal(cell.replace(/[-%]/g, '')).ok;
      const number = isDoubtful ? cell.replace(/\.\d{3}\b/, '$&0') : cell;
      if (type === 'number') return number;
      return withOwnUnit(
        number,
        { power: power ?? 0, currency: currency ?? 'EUR' },
        row.units?.[index],
        rowUnit,
      );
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
