import { TemporaryFile } from '../files/temporary-file.ts';
import { type ByteSource, type FileBytes, partOf, sourceOf } from './byte-source.ts';
import { decodeText } from './decode-text.ts';
import { Budget } from './grid.ts';
import { filledCount } from './layout.ts';
import { noNotes, type ReadingNotes, type Sheet, SheetFault, type SheetRow, sheetLimits } from './sheet.ts';
import { type StoredRows, storeSheetRows } from './stored-rows.ts';
import type { TextFormat } from './text-format.ts';
import { type Allowance, type Archive, isZip, openZip } from './zip.ts';

/**
 * The sheets of a CSV, TSV, XLSX or ODS file, or of a zip of those. The content tells which it is, not the name.
 * Throws `UnknownEncoding`, or a `SheetFault` as reading the rows may. Each format's code is loaded when it is needed.
 * What is unpacked goes to `unpacked`, which the caller may close once the rows are read.
 */
export function openSheets(
  bytes: FileBytes,
  format: TextFormat = {},
  rowsMax: number = sheetLimits.rows,
  unpacked: TemporaryFile = new TemporaryFile('table'),
): Promise<Sheet[]> {
  // Titles and the header do not count: whoever finds the header applies the exact limit.
  const withHead = rowsMax + headRows;
  return open(
    sourceOf(bytes),
    '',
    new Budget(withHead, unpacked),
    { bytes: sheetLimits.expandedBytes },
    withHead,
    format,
  );
}

async function open(
  bytes: ByteSource,
  name: string,
  budget: Budget,
  allowance: Allowance,
  rowsMax: number,
  format: TextFormat,
  depth = 0,
): Promise<Sheet[]> {
  const start = bytes.read(0, 4);
  const signature = start.toString('hex');
  if (signature === 'd0cf11e0') throw new SheetFault('SHEET_OLD_EXCEL');
  if (signature === '25504446') throw new SheetFault('SHEET_NOT_TEXT');
  if (!isZip(start)) {
    const { openCsv } = await import('./read-csv.ts');
    return [await openCsv(await decodeText(bytes, format.encoding), name, rowsMax, format.separator)];
  }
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
    found.push(
      await open(
        await unpack(archive, file, budget.file),
        file,
        budget,
        allowance,
        rowsMax,
        format,
        depth + 1,
      ),
    );
  return found.flat();
}

async function unpack(archive: Archive, name: string, into: TemporaryFile): Promise<ByteSource> {
  const start = into.size;
  for await (const piece of archive.read(name)) into.write(piece);
  return partOf(into, start, into.size);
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
  /** Set by `unpackSheets`, with the columns of records whose keys now have their own. */
  readonly unpacked?: { readonly records: readonly number[] };
}

export interface SheetsSeen {
  readonly sheets: readonly SheetHead[];
  readonly notes: ReadingNotes;
  /** As it was named. Imports stored by release 0.11 or earlier lack it. */
  readonly format?: TextFormat;
}

export const headRows = 40;
/** These cells are only shown, so their start is enough. */
const headCellLength = 120;

export interface StoredSheets {
  readonly seen: SheetsSeen;
  /** By the sheet's name. */
  readonly rows: ReadonlyMap<string, StoredRows>;
}

/** Reads a whole file once, or `only` the sheet of that name, and keeps its rows out of memory. Throws a `SheetFault`. */
export async function storeSheets(
  bytes: FileBytes,
  format: TextFormat = {},
  only?: string,
): Promise<StoredSheets> {
  const [unpacked, file] = [new TemporaryFile('table'), new TemporaryFile('table')];
  try {
    const opened = await openSheets(bytes, format, sheetLimits.rows, unpacked);
    const sheets: SheetHead[] = [];
    const rows = new Map<string, StoredRows>();
    for (const sheet of opened.filter(({ name }) => name === (only ?? name))) {
      const stored = await storeSheet(sheet, file);
      sheets.push(stored.head);
      if (!rows.has(sheet.name)) rows.set(sheet.name, stored.rows);
    }
    if (only === undefined && sheets.every((sheet) => sheet.rowCount === 0))
      throw new SheetFault('SHEET_EMPTY');
    const noted = opened.find(({ notes }) => notes.encoding === format.encoding) ?? opened[0];
    return { seen: { sheets, notes: noted?.notes ?? noNotes, format }, rows };
  } catch (error) {
    await file.close();
    throw error;
  } finally {
    await unpacked.close();
  }
}

function startOf(cell: string): string {
  return cell.slice(0, headCellLength).toWellFormed();
}

/** Cloned, because a part of a text keeps the whole text in memory. */
export function headRow(row: SheetRow): SheetRow {
  return structuredClone({ ...row, cells: row.cells.map(startOf) });
}

async function storeSheet(sheet: Sheet, file: TemporaryFile): Promise<{ head: SheetHead; rows: StoredRows }> {
  const head: SheetRow[] = [];
  let footnotes: string[] = [];
  async function* read(): AsyncGenerator<SheetRow, void, undefined> {
    for await (const row of sheet.rows()) {
      footnotes = filledCount(row.cells) === 1 ? [...footnotes.slice(-5), row.cells.join('')] : [];
      if (head.length < headRows) head.push(headRow(row));
      yield row;
    }
  }
  const rows = await storeSheetRows(read(), file);
  return {
    rows,
    head: {
      name: sheet.name,
      hidden: sheet.hidden,
      rowCount: rows.length,
      head,
      separator: sheet.notes.separator ?? undefined,
      footnotes: structuredClone(footnotes.map(startOf)),
    },
  };
}

/** The sheets of a file, how many rows each has, and the first of them. Throws a `SheetFault`. */
export async function lookAtSheets(bytes: FileBytes, format: TextFormat = {}): Promise<SheetsSeen> {
  return (await storeSheets(bytes, format)).seen;
}
