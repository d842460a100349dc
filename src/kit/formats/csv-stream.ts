import { Readable } from 'node:stream';
import { csvLine, spreadsheetText } from './csv.ts';

type Rows = AsyncIterable<Parameters<typeof csvLine>[0]>;

/** A CSV file for a spreadsheet. Its rows are asked for only as fast as it is read. */
export function csvStream(heads: readonly string[], rows: Rows): ReadableStream<Uint8Array> {
  const chunks = Readable.from(csvChunks(heads, rows), { objectMode: false });
  return Readable.toWeb(chunks, { strategy: { highWaterMark: 2 } }) as ReadableStream<Uint8Array>;
}

async function* csvChunks(heads: readonly string[], rows: Rows): AsyncGenerator<string> {
  let chunk = spreadsheetText(csvLine(heads));
  for await (const row of rows) {
    chunk += csvLine(row);
    if (chunk.length < 65_536) continue;
    yield chunk;
    chunk = '';
  }
  if (chunk !== '') yield chunk;
}
