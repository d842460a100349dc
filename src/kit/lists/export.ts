import { Readable } from 'node:stream';
import { decimalEuros } from '../base/money.ts';
import { civilDay } from '../dates/instant.ts';
import { mediaTypes } from '../files/file-types.ts';
import { csvLine, spreadsheetText } from '../formats/csv.ts';
import { download } from '../http/answers.ts';
import { Stop } from '../http/stop.ts';
import type { Visit } from '../http/visit.ts';
import { type DataColumn, dataColumns, type List } from './list.ts';
import { listWords } from './messages.ts';
import { matchingRows, selectedRows, textOf } from './rows.ts';

export const exportFormats = ['xlsx', 'csv'] as const;
export type ExportFormat = (typeof exportFormats)[number];

type Cell = string | number | null;

/** The rows that the address filters or selects, on all pages, as a file. */
export async function exportList<Row>(
  visit: Visit,
  list: List<Row>,
  format: ExportFormat,
): Promise<Response> {
  const isSelection = visit.url.searchParams.has('selection');
  const rows = await (isSelection ? selectedRows(visit, list) : matchingRows(visit, list));
  if (rows.length === 0 && visit.url.searchParams.get('selection') === 'lignes')
    throw new Stop('BODY_UNREADABLE', listWords.noneSelected);
  const columns = dataColumns(list);
  const cells = cellsOf(columns, rows);
  const name = `${list.fileName}-${civilDay(visit.ctx.now())}.${format}`;
  let response: Response;
  if (format === 'csv') {
    const chunks = Readable.from(
      csvChunks(
        columns.map((one) => one.head),
        cells,
      ),
      { objectMode: false },
    );
    response = download(
      Readable.toWeb(chunks) as ReadableStream<Uint8Array>,
      name,
      'text/csv; charset=utf-8',
    );
  } else {
    // Loaded on first use, so that the library costs nothing at start.
    const { xlsxStream } = await import('../formats/xlsx.ts');
    response = download(xlsxStream(listWords.sheet[visit.lang], columns, cells), name, mediaTypes.xlsx);
  }
  response.headers.set('cache-control', 'private, no-store');
  return response;
}

function* cellsOf<Row>(columns: readonly DataColumn<Row>[], rows: readonly Row[]): Generator<Cell[]> {
  const readers = columns.map((column): ((row: Row) => Cell) => {
    if (column.type === 'choice') return textOf(column);
    if (column.type !== 'money') return column.value;
    return (row) => {
      const cents = column.value(row);
      return cents === null ? null : Number(decimalEuros(cents));
    };
  });
  for (const row of rows) yield readers.map((read) => read(row));
}

function* csvChunks(heads: readonly string[], rows: Iterable<Cell[]>): Generator<string> {
  let chunk = spreadsheetText(csvLine(heads));
  for (const row of rows) {
    chunk += csvLine(row);
    if (chunk.length < 65_536) continue;
    yield chunk;
    chunk = '';
  }
  if (chunk !== '') yield chunk;
}
