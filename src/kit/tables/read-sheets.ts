import { buffer } from 'node:stream/consumers';
import { bufferOf } from './encoding.ts';
import { Budget } from './grid.ts';
import { filledCount } from './layout.ts';
import { noNotes, type ReadingNotes, type Sheet, SheetFault, type SheetRow, sheetLimits } from './sheet.ts';
import { type Allowance, type Archive, isZip, openZip } from './zip.ts';

/**
 * The sheets of a CSV, TSV, XLSX or ODS file, or of a zip of those. The content tells which it is, not the name.
 * Throws a `SheetFault`, as reading the rows may. Each format's code is loaded when it is needed.
 */
export function openSheets(bytes: Uint8Array, rowsMax: number = sheetLimits.rows): Promise<Sheet[]> {
  // Titles and the header do not count: whoever finds the header applies the exact limit.
  const withHead = rowsMax + headRows;
  return open(bytes, '', new Budget(withHead), { bytes: sheetLimits.expandedBytes }, withHead);
}

async function open(
  bytes: Uint8Array,
  name: string,
  budget: Budget,
  allowance: Allowance,
  rowsMax: number,
  depth = 0,
): Promise<Sheet[]> {
  const signature = bufferOf(bytes).toString('hex', 0, 4);
  if (signature === 'd0cf11e0') throw new SheetFault('SHEET_OLD_EXCEL');
  if (signature === '25504446') throw new SheetFault('SHEET_NOT_TEXT');
  if (!isZip(bytes)) return [await (await import('./read-csv.ts')).openCsv(bytes, name, rowsMax)];
  const archive = await openZip(bytes, allowance);
  const sheets = await openWorkbook(archive, budget);
  if (sheets !== null)
    return sheets.map((one) => (name === '' ? one : { ...one, name: `${name}, ${one.name}` }));
  // Notion puts its tables in a zip inside a zip. Nothing deeper is opened.
  const tables =
    depth === 0 || (depth === 1 && /\.zip$/i.test(name)) ? archive.names.filter(isTableName) : [];
  const files = tables.length === 0 && depth === 0 ? archive.names.filter(isZipName) : tables;
  if (files.length === 0) throw new SheetFault('SHEET_ZIP_NO_TABLE');
  const found: Sheet[][] = [];
  for (const file of files)
    found.push(await open(await buffer(archive.read(file)), file, budget, allowance, rowsMax, depth + 1));
  return found.flat();
}

async function openWorkbook(archive: Archive, budget: Budget): Promise<Sheet[] | null> {
  const workbook = ['xl/workbook.xml', 'workbook.xml'].find((path) => archive.has(path));
  if (workbook) return (await import('./read-xlsx.ts')).openXlsx(archive, budget, workbook);
  return archive.has('content.xml') ? (await import('./read-ods.ts')).openOds(archive, budget) : null;
}

/** Leaves out macOS's `._` companions and Excel's `~$` lock files. */
function isTableName(path: string): boolean {
  return /\.(?:csv|tsv|txt|xlsx|ods)$/i.test(path) && !/(?:^|\/)(?:\.|~\$)[^/]*$/.test(path);
}

function isZipName(path: string): boolean {
  return isTableName(path.replace(/\.zip$/i, '.csv'));
}

/** The beginning of a sheet, kept to choose the header and the columns by. */
export interface SheetHead {
  readonly name: string;
  readonly hidden?: boolean;
  readonly rowCount: number;
  readonly head: readonly SheetRow[];
  /** Set for a table in text. */
  readonly separator?: string;
  /** The last rows that hold one cell: a note there may give the unit. */
  readonly footnotes?: readonly string[];
}

export interface SheetsSeen {
  readonly sheets: readonly SheetHead[];
  readonly notes: ReadingNotes;
}

export const headRows = 40;
/** These cells are only shown, so their start is enough. */
const headCellLength = 120;

/** Reads a whole file once: its sheets, how many rows each has, and the first of them. Throws a `SheetFault`. */
export async function lookAtSheets(bytes: Uint8Array): Promise<SheetsSeen> {
  const opened = await openSheets(bytes);
  const sheets: SheetHead[] = [];
  for (const sheet of opened) {
    const head: SheetRow[] = [];
    let rowCount = 0;
    let footnotes: string[] = [];
    for await (const row of sheet.rows()) {
      rowCount += 1;
      footnotes = filledCount(row.cells) === 1 ? [...footnotes.slice(-5), row.cells.join('')] : [];
      if (head.length < headRows)
        head.push({ ...row, cells: row.cells.map((cell) => cell.slice(0, headCellLength).toWellFormed()) });
    }
    sheets.push({
      name: sheet.name,
      hidden: sheet.hidden,
      rowCount,
      head,
      separator: sheet.notes.separator ?? undefined,
      footnotes: footnotes.map((note) => note.slice(0, headCellLength).toWellFormed()),
    });
  }
  if (sheets.every((sheet) => sheet.rowCount === 0)) throw new SheetFault('SHEET_EMPTY');
  return { sheets, notes: opened[0]?.notes ?? noNotes };
}
