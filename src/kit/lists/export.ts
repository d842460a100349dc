import { decimalEuros } from '../base/money.ts';
import { civilDay } from '../dates/instant.ts';
import { mediaTypes } from '../files/file-types.ts';
import { type Batches, csvChunks } from '../formats/csv-stream.ts';
import { download } from '../http/answers.ts';
import { streamOf } from '../http/stream-of.ts';
import type { Visit } from '../http/visit.ts';
import { type DataColumn, dataColumns, type List } from './list.ts';
import { listWords } from './messages.ts';
import { readQuery } from './query.ts';
import { exportedRows } from './rows.ts';
import { textOf } from './values.ts';

export const exportFormats = ['xlsx', 'csv'] as const;
export type ExportFormat = (typeof exportFormats)[number];

type Cell = string | number | null;

/** The rows that the address filters or selects, on all pages, as a file. */
export async function exportList<Row>(
  visit: Visit,
  list: List<Row>,
  format: ExportFormat,
): Promise<Response> {
  const chosen = readQuery(list, visit.url.searchParams).columns;
  const columns = dataColumns(list)
    .filter((one) => one.isId || (chosen?.includes(one.id) ?? !one.pageOnly))
    .map((one) => ({ ...one, head: one.exportHead ?? one.head }));
  const [batches, cellsOf] = [await exportedRows(visit, list), cellReader(columns)];
  const name = `${list.fileName}-${civilDay(visit.ctx.now())}.${format}`;
  let response: Response;
  if (format === 'csv') {
    const heads = columns.map((one) => one.head);
    response = download(streamOf(csvChunks(heads, batches, cellsOf)), name, 'text/csv; charset=utf-8');
  } else {
    // Loaded on first use, so that the library costs nothing at start.
    const { xlsxStream } = await import('../formats/xlsx.ts');
    const rows = eachRow(batches, cellsOf);
    const heads = columns.map(({ head, type }) => ({ head, type: type === 'choices' ? 'text' : type }));
    response = download(xlsxStream(listWords.sheet[visit.lang], heads, rows), name, mediaTypes.xlsx);
  }
  response.headers.set('cache-control', 'private, no-store');
  return response;
}

async function* eachRow<Row>(batches: Batches<Row>, cellsOf: (row: Row) => Cell[]): AsyncGenerator<Cell[]> {
  for await (const rows of batches) for (const row of rows) yield cellsOf(row);
}

function cellReader<Row>(columns: readonly DataColumn<Row>[]): (row: Row) => Cell[] {
  const readers = columns.map((column): ((row: Row) => Cell) => {
    if (column.type === 'choice' || column.type === 'choices') return textOf(column);
    if (column.type !== 'money') return column.value;
    return (row) => {
      const cents = column.value(row);
      return cents === null ? null : Number(decimalEuros(cents));
    };
  });
  return (row) => readers.map((read) => read(row));
}
