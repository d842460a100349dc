import { plainWords } from '../base/text.ts';
import type { Encoding } from './encoding.ts';
import {
  filledCount,
  findHeader,
  type HeadingReader,
  isSummaryRow,
  knownCount,
  trailingNoteCount,
} from './layout.ts';
import { headRows, openSheets } from './read-sheets.ts';
import { notCalculated, type Sheet, SheetFault, type SheetRow, sheetLimits } from './sheet.ts';

export interface TableOptions {
  /** Finds the sheet and its header. */
  readonly known: HeadingReader;
  /** What `known` calls the column that identifies a row. A row with a value there is never taken for a total. */
  readonly key?: string;
  /** By default 100,000. Infinity also lifts a CSV file's limits on columns and cells. */
  readonly rowsMax?: number;
  readonly encoding?: Encoding | undefined;
}

export interface OpenTable {
  readonly sheet: Sheet;
  /** The other visible sheets that hold something. They are not read, which the caller should say. */
  readonly otherSheets: readonly string[];
  readonly header: SheetRow;
  /** The rows below the header. Totals, notes and repeated headers go to `setAside`, for the caller to report. */
  rows(setAside: (row: SheetRow) => void): AsyncGenerator<SheetRow, void, undefined>;
}

/** The table of a file, for callers that do not ask which sheet and header to take. Throws a `SheetFault`. */
export async function openTable(bytes: Uint8Array, options: TableOptions): Promise<OpenTable> {
  const sheets = await openSheets(bytes, { encoding: options.encoding }, options.rowsMax);
  const visible = sheets.filter((sheet) => !sheet.hidden);
  const found: { sheet: Sheet; header: SheetRow; known: number }[] = [];
  for (const sheet of visible.length > 0 ? visible : sheets) {
    const head: SheetRow[] = [];
    for await (const row of sheet.rows()) if (head.push(row) === headRows) break;
    const header = findHeader(head, options.known);
    if (header !== undefined) found.push({ sheet, header, known: knownCount(header.cells, options.known) });
  }
  const [best, ...others] = found.toSorted((a, b) => b.known - a.known);
  if (best === undefined) throw new SheetFault('SHEET_EMPTY');
  const { sheet, header } = best;
  const key =
    options.key === undefined ? -1 : header.cells.findIndex((one) => options.known(one) === options.key);
  return {
    sheet,
    otherSheets: others.map((one) => one.sheet.name),
    header,
    rows: (setAside) => bodyOf(sheet, header, key, setAside, options.rowsMax ?? sheetLimits.rows),
  };
}

const tailRows = 8;

async function* bodyOf(
  sheet: Sheet,
  header: SheetRow,
  key: number,
  setAside: (row: SheetRow) => void,
  rowsMax: number,
): AsyncGenerator<SheetRow, void, undefined> {
  const isWide = filledCount(header.cells) > 1;
  const hasKey = ({ cells }: SheetRow): boolean =>
    key > cells.findIndex((cell) => cell !== '') && Boolean(cells[key]);
  const isHeader = ({ cells }: SheetRow): boolean =>
    header.cells.every((heading, at) => sameWords(heading, cells[at] ?? ''));
  // The last rows are held back until it is known whether they are notes.
  const tail: SheetRow[] = [];
  let count = 0;
  for await (const row of sheet.rows()) {
    if (row.line <= header.line) continue;
    const place = { sheet: sheet.name, line: row.line };
    count += 1;
    if (count > rowsMax) throw new SheetFault('SHEET_TOO_MANY_ROWS', place);
    const column = row.cells.indexOf(notCalculated) + 1;
    if (column > 0) throw new SheetFault('SHEET_CELL_UNREADABLE', { ...place, column });
    if (isWide && (isHeader(row) || (!hasKey(row) && isSummaryRow(row.cells)))) setAside(row);
    else if (tail.push(row) > tailRows) yield tail.shift() as SheetRow;
  }
  for (const note of tail.splice(tail.length - trailingNoteCount(tail))) setAside(note);
  yield* tail;
}

function sameWords(one: string, other: string): boolean {
  return one.length === other.length && plainWords(one) === plainWords(other);
}

/** A `HeadingReader` from the ways each column may be headed. Case, accents, spaces and punctuation do not count. */
export function headingReader<Column extends string>(
  headings: Readonly<Record<Column, readonly string[]>>,
): (heading: string) => Column | null {
  const keyOf = (heading: string): string => plainWords(heading).replaceAll(' ', '');
  const columns = new Map<string, Column>();
  for (const [column, names] of Object.entries<readonly string[]>(headings))
    for (const name of names) columns.set(keyOf(name), column as Column);
  return (heading) => columns.get(keyOf(heading)) ?? null;
}
