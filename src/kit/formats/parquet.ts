import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { ByteWriter, type ColumnSource, ParquetWriter, schemaFromColumnData } from 'hyparquet-writer';
import type { Batches } from './csv-stream.ts';

type Cells = readonly (string | null)[];

/** The size of the library's first row group. */
const firstGroupRows = 1000;

/**
 * A table of texts as Parquet, one row group at a time: one column of text each, null for what is not known. The same rows give
 * the same bytes. Cells are kept as they are. `laterGroupRows`, a multiple of 1,000, is the size of the groups after the first.
 */
export async function* parquetChunks<Row>(
  head: readonly string[],
  batches: Batches<Row>,
  cellsOf: (row: Row) => Cells,
  laterGroupRows = firstGroupRows,
): AsyncGenerator<Uint8Array> {
  const writer = new ByteWriter();
  const schema = schemaFromColumnData({ columnData: columnsOf(head, [], []) });
  const file = new ParquetWriter({ writer, schema, createdBy: 'totem' });
  const written = (): Uint8Array => {
    const bytes = new Uint8Array(writer.getBuffer());
    writer.index = 0;
    return bytes;
  };
  const packed: PackedRows[] = [];
  const latest: Cells[] = [];
  const writeGroup = async (): Promise<void> =>
    file.write({
      columnData: columnsOf(head, packed.splice(0), latest.splice(0)),
      rowGroupSize: laterGroupRows,
    });
  let groupRows = firstGroupRows;
  for await (const rows of batches)
    for (const row of rows) {
      if (latest.push(cellsOf(row)) < firstGroupRows) continue;
      if ((packed.length + 1) * firstGroupRows < groupRows) packed.push(pack(head, latest.splice(0)));
      else {
        await writeGroup();
        groupRows = laterGroupRows;
        yield written();
      }
    }
  await writeGroup();
  await file.finish();
  yield written();
}

/** The rows of a large group wait compressed, column by column. */
type PackedRows = readonly Uint8Array[];

function pack(head: readonly string[], rows: readonly Cells[]): PackedRows {
  // Copied, because zlib answers with a view of a larger buffer.
  return head.map(
    (_name, at) => new Uint8Array(deflateRawSync(JSON.stringify(cellsAt(rows, at)), { level: 1 })),
  );
}

function unpack(column: Uint8Array | undefined): Cells {
  return column ? JSON.parse(inflateRawSync(column).toString()) : [];
}

function cellsAt(rows: readonly Cells[], at: number): Cells {
  return rows.map((row) => row[at] ?? null);
}

function columnsOf(
  head: readonly string[],
  packed: readonly PackedRows[],
  latest: readonly Cells[],
): ColumnSource[] {
  return head.map((name, at) => ({
    name,
    // The library writes one column after another, so only one is unpacked at a time.
    get data(): (string | null)[] {
      return [...packed.flatMap((rows) => unpack(rows[at])), ...cellsAt(latest, at)];
    },
    type: 'STRING',
    nullable: true,
  }));
}
