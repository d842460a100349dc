import { isAscii } from 'node:buffer';
import { open, readFile, stat } from 'node:fs/promises';
import { brotliDecompressSync, gunzipSync, zstdDecompressSync } from 'node:zlib';
import { type Compressors, parquetMetadataAsync, parquetScan, parquetSchema } from 'hyparquet';
import { type DateOrder, dateOrderOf, dependsOnOrder } from '#kit/dates/parse-date.ts';
import { CsvQuoteOpen, type CsvRecord, CsvRecords } from '#kit/formats/csv-records.ts';
import { encodingOfStart } from '#kit/tables/decode-text.ts';
import { type Decoder, decoderFor, type Encoding, isInvalidText } from '#kit/tables/encoding.ts';
import { headRows } from '#kit/tables/read-sheets.ts';
import { openTable } from '#kit/tables/read-table.ts';
import { detectSeparator } from '#kit/tables/separator.ts';
import { SheetFault, type SheetRow, sheetLimits } from '#kit/tables/sheet.ts';
import {
  dateColumns,
  readHeader,
  type StockColumn,
  type StockHeader,
  type StockKind,
  stockColumnOf,
} from './columns.rules.ts';
import { StockFileFault } from './file-fault.rules.ts';
import { type ByteSource, gzipBytes, plainBytes, zipBytes } from './stock-bytes.gateway.ts';

interface Batch {
  readonly records: readonly CsvRecord[];
  /** How far the reading is, from 0 to 1; null when it is not known. */
  readonly share: number | null;
}

/** A stock file opened: its header, then its rows by batches, from the start at each call. */
export interface StockFile {
  readonly header: readonly string[];
  /** Of a workbook: the sheets that are not read. */
  readonly otherSheets?: readonly string[];
  /** Cells may be left empty in columns that the import does not read, or that are not among `only`. */
  batches(only?: readonly StockColumn[]): AsyncIterable<Batch>;
}

/** Rows handed over at a time: enough for one COPY to be worth it, few enough for memory to stay flat. */
const batchRows = 4_000;

/**
 * Opens a stock file; its first bytes say its format, whatever its name. `kind` chooses among the files of an archive.
 * Throws `StockFileFault`, `SheetFault` or `UnknownEncoding` when it cannot be read.
 */
export async function openStockFile(
  path: string,
  kind: StockKind = 'legal_units',
  encoding?: Encoding,
): Promise<StockFile> {
  const file = await openByFormat(path, kind, encoding);
  const columns = file.header.map(stockColumnOf);
  const repeated = columns.find((column, place) => column !== null && columns.indexOf(column) !== place);
  if (repeated) throw new StockFileFault('HEADING_REPEATED', repeated);
  const ended = columns.indexOf('dateFin');
  return ended < 0 ? file : { ...file, batches: (only) => currentPeriods(file.batches(only), ended) };
}

/** Up to this size a text goes to the general reader, which takes more kinds of damage and is slower. */
const smallBytes = 1_000_000;

async function openByFormat(path: string, kind: StockKind, encoding?: Encoding): Promise<StockFile> {
  const { size } = await stat(path);
  const file = await open(path);
  const { buffer } = await file.read(Buffer.alloc(4), 0, 4, 0).finally(() => file.close());
  const first = buffer.toString('latin1');
  if (first === 'PAR1') return openParquet(path);
  if (first.startsWith('\x1f\x8b')) return openCsv(gzipBytes(path), encoding);
  if (first !== 'PK\x03\x04' && first !== 'PK\x05\x06')
    return size <= smallBytes || first === '\xd0\xcf\x11\xe0'
      ? openSheet(path, kind, encoding)
      : openCsv(plainBytes(path), encoding);
  const zipped = await zipBytes(path, kind);
  if (zipped !== null) return openCsv(zipped, encoding);
  if (size > sheetLimits.fileBytes) throw new SheetFault('SHEET_ZIP_NO_TABLE');
  return openSheet(path, kind, encoding);
}

/** A workbook or a small text, through the reader of all other tables. */
async function openSheet(path: string, kind: StockKind, encoding?: Encoding): Promise<StockFile> {
  const other = kind === 'legal_units' ? /Etablissement/ : /UniteLegale/;
  const known = (heading: string) => {
    const column = stockColumnOf(heading);
    return column === null || other.test(column) ? null : column;
  };
  const table = await openTable(await readFile(path), { known, encoding, rowsMax: 1_048_576 });
  const width = table.header.cells.length;
  // A workbook does not store its last empty cells; in a text, a short row has lost some.
  const isWorkbook = table.sheet.notes.separator === null;
  const recordOf = ({ line, cells }: SheetRow): CsvRecord => {
    const fits = cells.length < width ? isWorkbook : cells.slice(width).every((cell) => cell === '');
    return { line, cells: fits ? table.header.cells.map((_, at) => cells[at] ?? '') : cells };
  };
  return {
    header: table.header.cells,
    otherSheets: table.otherSheets,
    batches: async function* () {
      let records: CsvRecord[] = [];
      // Totals and notes are handed on too: they come back among the refused rows.
      for await (const row of table.rows((note) => records.push(recordOf(note)))) {
        if (records.push(recordOf(row)) < batchRows) continue;
        yield { records, share: null };
        records = [];
      }
      if (records.length > 0) yield { records, share: 1 };
    },
  };
}

/**
 * The order of day and month in a file that a spreadsheet saved, from the first rows that tell it: `unknown` when it matters
 * and none does, null when no date depends on it.
 */
export async function dateOrderIn(
  file: StockFile,
  header: StockHeader,
): Promise<DateOrder | 'unknown' | null> {
  const places = dateColumns.map(header.at).filter((place) => place >= 0);
  let matters = false;
  for await (const { records } of file.batches(dateColumns)) {
    const dates = records
      .flatMap(({ cells }) => places.map((place) => cells[place] ?? ''))
      .filter((cell) => cell !== '' && !/^\d{4}/.test(cell));
    const order = dateOrderOf(dates);
    if (order !== null) return order;
    matters ||= dates.some(dependsOnOrder);
    if (!matters) return null;
  }
  return matters ? 'unknown' : null;
}

/** INSEE's history files lack addresses and the status of diffusion: even their current periods would erase what is known. */
async function* currentPeriods(batches: AsyncIterable<Batch>, ended: number): AsyncIterable<Batch> {
  for await (const batch of batches) {
    const past = batch.records.find(({ cells }) => /^\d/.test(cells[ended] ?? ''));
    if (past) throw new StockFileFault('HISTORY', `${past.line}`);
    yield batch;
  }
}

function isWanted(heading: string, only?: readonly StockColumn[]): boolean {
  const column = stockColumnOf(heading);
  return column !== null && (only?.includes(column) ?? true);
}

async function openCsv(bytes: ByteSource, encoding?: Encoding): Promise<StockFile> {
  const source: TextSource = () => textOf(bytes, encoding);
  const header = await headerOf(source);
  return { header: header.cells, batches: () => rowsAfter(header.line, source) };
}

/** The first row that is a known header, below any titles; else the very first. */
async function headerOf(source: TextSource): Promise<CsvRecord> {
  for await (const { records } of pieces(source)) {
    const header = records.slice(0, headRows).find(({ cells }) => readHeader(cells).ok) ?? records[0];
    if (header) return header;
  }
  throw new StockFileFault('EMPTY');
}

async function* rowsAfter(headerLine: number, source: TextSource): AsyncIterable<Batch> {
  let waiting: CsvRecord[] = [];
  for await (const { records, share } of pieces(source)) {
    for (const record of records) {
      // A spreadsheet saves its empty rows as separators alone.
      if (record.line > headerLine && record.cells.some((cell) => cell.trim())) waiting.push(record);
      if (waiting.length < batchRows) continue;
      yield { records: waiting, share };
      waiting = [];
    }
  }
  if (waiting.length > 0) yield { records: waiting, share: 1 };
}

/** The records of the file, piece by piece. */
async function* pieces(source: TextSource): AsyncIterable<Batch> {
  const records = new CsvRecords(detectSeparator);
  try {
    for await (const { text, share } of source()) yield { records: await records.read(text), share };
    yield { records: await records.read(null), share: 1 };
  } catch (error) {
    if (error instanceof CsvQuoteOpen) throw new StockFileFault('QUOTE_OPEN', `${error.line}`);
    if (isInvalidText(error)) throw new StockFileFault('NOT_UTF8');
    throw error;
  }
}

type TextSource = () => AsyncIterable<{ readonly text: string; readonly share: number | null }>;

/** A stock is too long to be checked first: the rule of `decodeText` is applied to its first piece that is not ASCII. */
async function* textOf(source: ByteSource, named?: Encoding): ReturnType<TextSource> {
  let decoder: Decoder | null = null;
  for await (const { bytes, share } of source()) {
    if (decoder === null && (!isAscii(bytes) || bytes.subarray(0, 2).includes(0)))
      decoder = await decoderFor(await encodingOfStart(bytes, named), true);
    yield { text: decoder?.write(bytes) ?? bytes.toString('latin1'), share };
  }
  yield { text: decoder?.end() ?? '', share: 1 };
}

// Snappy is the reader’s own; the others come with Node.
const compressors: Compressors = {
  GZIP: (input) => gunzipSync(input),
  BROTLI: (input) => brotliDecompressSync(input),
  ZSTD: (input) => zstdDecompressSync(input),
};

/**
 * A stock file in parquet, one group of rows in memory at a time, and of it the wanted columns only. The other columns of a
 * row are empty cells.
 */
async function openParquet(path: string): Promise<StockFile> {
  const file = await bufferOf(path);
  const metadata = await parquetMetadataAsync(file).catch(unreadable);
  const header = await Promise.resolve(metadata)
    .then((read) => parquetSchema(read).children.map((one) => String(one.element.name)))
    .catch(unreadable);
  const total = Math.max(1, Number(metadata.num_rows));
  async function* batches(only?: readonly StockColumn[]): AsyncIterable<Batch> {
    const columns = header.filter((heading) => isWanted(heading, only));
    const scan = await parquetScan({ file, metadata, columns, compressors });
    for (const { rowStart, rowEnd } of scan.ranges) {
      const values: (ArrayLike<unknown> | null)[] = [];
      for (const column of header)
        values.push(columns.includes(column) ? await scan.readColumn({ column, rowStart, rowEnd }) : null);
      if (values.some((one) => one !== null && one.length !== rowEnd - rowStart))
        throw new Error('a column has not as many values as the file has rows');
      for (let from = 0; from < rowEnd - rowStart; from += batchRows) {
        const until = Math.min(from + batchRows, rowEnd - rowStart);
        const records: CsvRecord[] = [];
        for (let at = from; at < until; at += 1)
          records.push({ line: rowStart + at + 1, cells: values.map((one) => cellOf(one?.[at])) });
        yield { records, share: (rowStart + until) / total };
      }
    }
  }
  return {
    header,
    batches: async function* (only) {
      try {
        yield* batches(only);
      } catch (error) {
        unreadable(error);
      }
    },
  };
}

function cellOf(value: unknown): string {
  if (value === null || value === undefined) return '';
  return value instanceof Date ? (value.toJSON()?.slice(0, 10) ?? '?') : String(value);
}

/** The file as the reader asks for it, piece by piece. */
async function bufferOf(path: string) {
  const probe = await open(path);
  const { size } = await probe.stat();
  await probe.close();
  return {
    byteLength: size,
    slice: async (start: number, end: number = size): Promise<ArrayBuffer> => {
      const file = await open(path);
      try {
        if (start < 0 || end > size) throw new Error('the file ends before its own table of contents says');
        const bytes = new Uint8Array(end - start);
        for (let read = 0; read < bytes.length;) {
          const { bytesRead } = await file.read(bytes, read, bytes.length - read, start + read);
          if (bytesRead === 0) throw new Error('the file ends before its own table of contents says');
          read += bytesRead;
        }
        return bytes.buffer;
      } finally {
        await file.close();
      }
    },
  };
}

function unreadable(error: unknown): never {
  if (error instanceof StockFileFault) throw error;
  throw new StockFileFault('PARQUET_UNREADABLE', error instanceof Error ? error.message : String(error));
}
