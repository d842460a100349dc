import { Readable } from 'node:stream';

export interface ZipEntry {
  /** Folders, then the file's name. */
  readonly path: readonly string[];
  /** Null for a stored file that is lost, which becomes an empty file whose name says so. */
  readonly content: string | Uint8Array | ReadableStream<Uint8Array> | null;
}

/** The date of every entry. A zip has no time zone, so it gets the day and the hour of `zone`, or else of UTC. */
export interface ZipDate {
  readonly at: Date;
  readonly zone?: string | null;
}

/**
 * An archive written as it is downloaded, one entry at a time. An entry's size then follows its data, which Java's `ZipInputStream`
 * accepts only for the deflate method. Level 0 uses that method and does not compress.
 * With `dated`, the same entries give the same bytes.
 */
export function zipStream(entries: AsyncIterable<ZipEntry>, dated?: ZipDate): ReadableStream<Uint8Array> {
  const chunks = Readable.from(zipChunks(entries, dated), { objectMode: false });
  return Readable.toWeb(chunks, { strategy: { highWaterMark: 2 } }) as ReadableStream<Uint8Array>;
}

async function* zipChunks(entries: AsyncIterable<ZipEntry>, dated?: ZipDate): AsyncGenerator<Uint8Array> {
  const { Zip, ZipDeflate } = await import('fflate');
  const ready: Uint8Array[] = [];
  let size = 0;
  const zip = new Zip((error, chunk) => {
    if (error) throw error;
    size += chunk.length;
    if (size >= 2 ** 32) throw new Error('a zip archive holds 4 GiB at most');
    ready.push(chunk);
  });
  for await (const { path, content } of entries) {
    const name = path.map((part) => part.replace(/[\\/:*?"<>|\p{Cc}]|^\.+/gu, '_')).join('/');
    const file = new ZipDeflate(content === null ? `${name}.MISSING` : name, { level: 0 });
    if (dated) file.mtime = asLocalTime(dated);
    zip.add(file);
    const isWhole = typeof content === 'string' || content instanceof Uint8Array;
    const chunks = isWhole ? [typeof content === 'string' ? Buffer.from(content) : content] : (content ?? []);
    for await (const chunk of dated || isWhole ? inEqualChunks(chunks) : chunks) {
      file.push(chunk);
      yield* ready.splice(0);
    }
    file.push(new Uint8Array(), true);
  }
  zip.end();
  yield* ready;
}

/** fflate writes a date's day and hour in the zone of the process. */
function asLocalTime({ at, zone }: ZipDate): Date {
  return new Date(at.toLocaleString('sv-SE', { timeZone: zone ?? 'UTC' }).replace(' ', 'T'));
}

const chunkBytes = 65_536;

/** Where deflate cuts its blocks depends on the chunks that it is given, and a bucket's chunks vary. */
async function* inEqualChunks(
  chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  let rest: Uint8Array = new Uint8Array();
  for await (const chunk of chunks) {
    rest = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    for (; rest.length >= chunkBytes; rest = rest.subarray(chunkBytes)) yield rest.subarray(0, chunkBytes);
  }
  if (rest.length > 0) yield rest;
}
