import {
  ByteWriter,
  type ColumnSource,
  ParquetWriter,
  parquetWriteBuffer,
  schemaFromColumnData,
} from 'hyparquet-writer';
import type { Batches } from './csv-stream.ts';

type Cells = readonly (string | null)[];

/**
 * A table of texts as Parquet: one column of text each, null for what is not known. The same rows give the same bytes.
 * Nothing here runs a formula: cells are kept as they are.
 */
export function toParquet(head: readonly string[], rows: readonly Cells[]): Uint8Array<ArrayBuffer> {
  return new Uint8Array(parquetWriteBuffer({ columnData: columnsOf(head, rows), createdBy: 'totem' }));
}

/** The size of the library's first row group: a short file has the same bytes either way. */
const groupRows = 1000;

/** The same, one row group at a time. */
export async function* parquetChunks<Row>(
  head: readonly string[],
  batches: Batches<Row>,
  cellsOf: (row: Row) => Cells,
): AsyncGenerator<Uint8Array> {
  const writer = new ByteWriter();
  const schema = schemaFromColumnData({ columnData: columnsOf(head, []) });
  const file = new ParquetWriter({ writer, schema, createdBy: 'totem' });
  const written = (): Uint8Array => {
    const bytes = new Uint8Array(writer.getBuffer());
    writer.index = 0;
    return bytes;
  };
  const group: Cells[] = [];
  for await (const rows of batches) {
    for (const row of rows) group.push(cellsOf(row));
    if (group.length < groupRows) continue;
    await file.write({ columnData: columnsOf(head, group.splice(0)) });
    yield written();
  }
  await file.write({ columnData: columnsOf(head, group) });
  await file.finish();
  yield written();
}

function columnsOf(head: readonly string[], rows: readonly Cells[]): ColumnSource[] {
  return head.map((name, at) => ({
    name,
    data: rows.map((row) => row[at] ?? null),
    type: 'STRING',
    nullable: true,
  }));
}
