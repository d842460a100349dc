import { withPauses } from '../base/sequence.ts';
import { type CsvCells, csvLine, csvLines, spreadsheetText } from './csv.ts';

/** Rows, a few hundred at a time. */
export type Batches<Row> = AsyncIterable<readonly Row[]> | Iterable<readonly Row[]>;

/** A CSV file, one piece for each batch. For a standard's validator, `bom: false` leaves out the byte-order mark and `raw` is as in `toCsv`. */
export async function* csvChunks<Row>(
  heads: readonly string[],
  batches: Batches<Row>,
  cellsOf: (row: Row) => CsvCells,
  { bom = true, raw = false }: { bom?: boolean; raw?: boolean } = {},
): AsyncGenerator<string> {
  yield bom ? spreadsheetText(csvLine(heads)) : csvLine(heads);
  for await (const rows of paused(batches))
    yield csvLines(
      rows.map((row) => cellsOf(row)),
      raw,
    );
}

/** Lets other requests be served between batches that come from memory. Those of a database or a file already do. */
export function paused<Row>(batches: Batches<Row>): AsyncIterable<readonly Row[]> {
  return Symbol.asyncIterator in batches ? batches : withPauses(batches);
}

export function* inBatches<Row>(rows: Iterable<Row>, size = 250): Generator<readonly Row[]> {
  let batch: Row[] = [];
  for (const row of rows) {
    if (batch.push(row) < size) continue;
    yield batch;
    batch = [];
  }
  if (batch.length > 0) yield batch;
}

/** The rows of these keys, in batches. The database reads the next batch while this one is written. */
export async function* readAhead<Key, Row>(
  keys: readonly Key[],
  read: (some: readonly Key[]) => Promise<Row[]>,
): AsyncGenerator<Row[]> {
  let reading: Promise<Row[]> | null = null;
  for (const some of inBatches(keys)) {
    const earlier: Promise<Row[]> | null = reading;
    reading = read(some);
    // Its failure is thrown when it is awaited, which it never is if the client leaves.
    reading.catch(() => {});
    if (earlier) yield await earlier;
  }
  if (reading) yield await reading;
}
