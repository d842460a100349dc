// Import this file with `await import()`: the library is large, and most processes never write a workbook.
import { type ColumnDef, type Cell as WrittenCell, writeXlsx, writeXlsxStream } from 'hucre/xlsx';
import { isPlainDate } from '../dates/calendar.ts';
import { xmlCharacters } from './xml.ts';

const layouts = {
  text: { numFmt: '@', width: 34 },
  choice: { numFmt: '@', width: 24 },
  number: { width: 12 },
  money: { numFmt: '#,##0.00\\ "€"', width: 18 },
  date: { numFmt: 'dd/mm/yyyy', width: 14 },
} as const;

export interface SheetColumn {
  readonly head: string;
  readonly type: keyof typeof layouts;
}

type Cell = string | number | null;

/** A workbook of one sheet, written as its rows are read. Amounts are in euros and dates are YYYY-MM-DD. No text becomes a formula. */
export function xlsxStream(
  sheetName: string,
  columns: readonly SheetColumn[],
  rows: Iterable<readonly Cell[]> | AsyncIterable<readonly Cell[]>,
): ReadableStream<Uint8Array> {
  if (!canDeflate()) return inMemoryStream(sheetName, columns, rows);
  async function* typedRows(): AsyncGenerator<(Cell | Date)[]> {
    for await (const row of rows) yield row.map((cell, index) => typedCell(cell, columns[index]));
  }
  return writeXlsxStream(typedRows(), {
    name: sheetNames([sheetName])[0] ?? '',
    columns: columns.map(columnOf),
    freezePane: { rows: 1 },
  });
}

/** Without compression, the library streams entries whose size follows their data, which Java refuses. */
function inMemoryStream(
  name: string,
  columns: readonly SheetColumn[],
  rows: Iterable<readonly Cell[]> | AsyncIterable<readonly Cell[]>,
): ReadableStream<Uint8Array> {
  return new ReadableStream({
    async start(controller) {
      const all: (readonly Cell[])[] = [];
      for await (const row of rows) all.push(row);
      controller.enqueue(await xlsxOfSheets([{ name, columns, rows: all }]));
      controller.close();
    },
  });
}

export interface Sheet {
  readonly name: string;
  readonly columns: readonly SheetColumn[];
  readonly rows: readonly (readonly Cell[])[];
}

/** A workbook of several sheets. The library streams only one, so this one is made in memory. */
export function xlsxOfSheets(sheets: readonly Sheet[]): Promise<Uint8Array> {
  const names = sheetNames(sheets.map((one) => one.name));
  return writeXlsx({
    sheets: sheets.map(({ columns, rows }, rank) => ({
      name: names[rank] ?? '',
      columns: columns.map(columnOf),
      rows: [
        columns.map((one) => typedCell(one.head, undefined)),
        ...rows.map((row) => row.map((cell, index) => typedCell(cell, columns[index]))),
      ],
      freezePane: { rows: 1 },
    })),
  });
}

export interface GridCell {
  /** With a formula, its result. */
  readonly value: Cell;
  /** Written by Totem, without the equals sign. It never holds a user's text. */
  readonly formula?: string;
  readonly type?: SheetColumn['type'];
  readonly isBold?: boolean;
  /** Coloured, as something left to fill in. */
  readonly isMarked?: boolean;
}

export interface GridSheet {
  readonly name: string;
  /** In characters. */
  readonly widths: readonly number[];
  readonly rows: readonly (readonly GridCell[])[];
  readonly hasHeader?: boolean;
}

/** A workbook whose sheets are laid out cell by cell, and may hold formulas. */
export function xlsxOfGrids(sheets: readonly GridSheet[]): Promise<Uint8Array> {
  const cellOf = ({ value, formula, type = 'text', isBold, isMarked }: GridCell): Partial<WrittenCell> => ({
    value: typedCell(value, undefined),
    ...(formula && { formula, formulaResult: value }),
    style: {
      ...(type !== 'number' && !(formula && type === 'text') && { numFmt: layouts[type].numFmt }),
      ...(isBold && { font: { bold: true } }),
      ...(isMarked && { fill: { type: 'pattern', pattern: 'solid', fgColor: { rgb: 'FFF2CC' } } }),
      alignment:
        type === 'text' ? { vertical: 'top', wrapText: true } : { vertical: 'top', horizontal: 'right' },
    },
  });
  return writeXlsx({
    sheets: sheets.map(({ name, widths, rows, hasHeader }) => ({
      name,
      columns: widths.map((width) => ({ width })),
      rows: rows.map((row) => row.map(cellOf)),
      pageSetup: {
        paperSize: 'a4',
        orientation: 'landscape',
        fitToPage: true,
        fitToWidth: 1,
        fitToHeight: 0,
      },
      ...(hasHeader && { freezePane: { rows: 1, columns: 1 } }),
    })),
  });
}

/** A spreadsheet refuses a file whose sheet names repeat, pass 31 characters or hold one of these signs. */
export function sheetNames(titles: readonly string[]): string[] {
  const taken = new Set(['', 'history']);
  return titles.map((title) => {
    const plain = xmlCharacters(title)
      .replace(/[[\]:*?/\\\s\p{Cc}]+/gu, ' ')
      .replaceAll("'", '’')
      .trim();
    for (let count = 1; ; count += 1) {
      const suffix = count === 1 ? '' : ` (${count})`;
      const name = `${plain
        .slice(0, 31 - suffix.length)
        .toWellFormed()
        .trimEnd()}${suffix}`.trim();
      if (taken.has(name.toLowerCase())) continue;
      taken.add(name.toLowerCase());
      return name;
    }
  });
}

function columnOf({ head, type }: SheetColumn): ColumnDef {
  return { ...layouts[type], header: cellText(head), width: Math.max(layouts[type].width, head.length + 2) };
}

function typedCell(cell: Cell, column: SheetColumn | undefined): Cell | Date {
  if (typeof cell !== 'string') return cell;
  // A year or a month alone stays text: a spreadsheet would invent its day. So does a day before its calendar starts.
  if (column?.type === 'date' && isPlainDate(cell) && cell >= '1900-03-01')
    return new Date(`${cell}T00:00:00Z`);
  return cellText(cell);
}

function cellText(text: string): string {
  // A workbook reads `_x0041_` as a character's code, unless its first underscore is itself escaped.
  return xmlCharacters(text).replace(/_(?=x[\da-f]{4}_)/gi, '_x005F_');
}

/** Node has this format from 20.12. */
function canDeflate(): boolean {
  try {
    return Boolean(new CompressionStream('deflate-raw'));
  } catch {
    return false;
  }
}
