import { decimalEuros } from '../base/money.ts';
import { civilDay } from '../dates/instant.ts';
import { mediaTypes } from '../files/file-types.ts';
import { type Batches, csvChunks } from '../formats/csv-stream.ts';
import type { Sheet } from '../formats/xlsx.ts';
import { download } from '../http/answers.ts';
import { streamOf } from '../http/stream-of.ts';
import type { Visit } from '../http/visit.ts';
import { withProgress } from '../jobs/export-progress.ts';
import { exportedColumns } from './exported-columns.ts';
import { type DataColumn, dataColumns, type List, type ListSheet } from './list.ts';
import { readQuery } from './query.ts';
import { allRows, exportedRows } from './rows.ts';
import { textOf } from './values.ts';

export const exportFormats = ['xlsx', 'csv'] as const;
export type ExportFormat = (typeof exportFormats)[number];

type Cell = string | number | null;

const sheetName = { fr: 'Liste', en: 'List' };

/** The rows that the address filters or selects, on all pages, as a file. */
export async function exportList<Row>(
  visit: Visit,
  list: List<Row>,
  format: ExportFormat,
): Promise<Response> {
  const chosen = readQuery(list, visit.url.searchParams, visit.lang).columns;
  const kept = dataColumns(list).filter((one) => one.isId || (chosen?.includes(one.id) ?? !one.pageOnly));
  const columns = exportedColumns(kept, list.exportNames, visit.lang);
  const exported = await exportedRows(visit, list);
  const batches = withProgress(visit.ctx, exported.total, exported.batches);
  const name = `${list.fileName}-${civilDay(visit.ctx.now())}.${format}`;
  let response: Response;
  if (format === 'csv') {
    const heads = columns.map((one) => one.head);
    response = download(
      streamOf(csvChunks(heads, batches, cellReader(columns))),
      name,
      'text/csv; charset=utf-8',
    );
  } else {
    const sheets = (list.sheets ?? []).filter(
      ({ details }) => chosen?.some((id) => details.includes(id)) ?? true,
    );
    response = download(
      await workbookOf(sheetName[visit.lang], columns, batches, sheets),
      name,
      mediaTypes.xlsx,
    );
  }
  response.headers.set('cache-control', 'private, no-store');
  return response;
}

/** Streamed, unless it has several sheets. */
async function workbookOf<Row>(
  name: string,
  columns: readonly DataColumn<Row>[],
  batches: Batches<Row>,
  sheets: readonly ListSheet<Row>[],
): Promise<ReadableStream<Uint8Array> | Uint8Array> {
  // Loaded on first use, so that the library costs nothing at start.
  const { xlsxOfSheets, xlsxStream } = await import('../formats/xlsx.ts');
  if (sheets.length === 0) return xlsxStream(name, headsOf(columns), eachRow(batches, cellReader(columns)));
  const rows = await allRows(batches);
  const all: Sheet[] = [{ name, columns: headsOf(columns), rows: rows.map(cellReader(columns)) }];
  for (const { title, read } of sheets) all.push({ name: title, ...(await read(rows)) });
  return xlsxOfSheets(all);
}

interface SheetDeclaration<Row, Line> extends Omit<ListSheet<Row>, 'read'> {
  /** They are on no page, so their headings are those of the file. */
  readonly columns: readonly DataColumn<Line>[];
  readonly lines: (rows: readonly Row[]) => readonly Line[] | Promise<readonly Line[]>;
}

export function sheetOf<Row, Line>({
  columns,
  lines,
  ...sheet
}: SheetDeclaration<Row, Line>): ListSheet<Row> {
  return {
    ...sheet,
    read: async (rows) => ({ columns: headsOf(columns), rows: (await lines(rows)).map(cellReader(columns)) }),
  };
}

function headsOf<Row>(columns: readonly DataColumn<Row>[]): Sheet['columns'] {
  return columns.map(({ head, type }) => ({ head, type: type === 'choices' ? 'text' : type }));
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
