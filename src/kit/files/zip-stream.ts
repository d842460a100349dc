import { Readable } from 'node:stream';

export interface ZipEntry {
  /** Folders, then the file's name. */
  readonly path: readonly string[];
  /** Null for a stored file that is lost, which becomes an empty file whose name says so. */
  readonly content: string | Uint8Array | ReadableStream<Uint8Array> | null;
}

/**
 * An archive written as it is downloaded, one entry at a time. An entry's size then follows its data, which Java's `ZipInputStream`
 * accepts only for the deflate method. Level 0 uses that method and does not compress.
 */
export function zipStream(entries: AsyncIterable<ZipEntry>): ReadableStream<Uint8Array> {
  const chunks = Readable.from(zipChunks(entries), { objectMode: false });
  return Readable.toWeb(chunks, { strategy: { highWaterMark: 2 } }) as ReadableStream<Uint8Array>;
}

async function* zipChunks(entries: AsyncIterable<ZipEntry>): AsyncGenerator<Uint8Array> {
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
    zip.add(file);
    const isWhole = typeof content === 'string' || content instanceof Uint8Array;
    for await (const chunk of isWhole ? [Buffer.from(content)] : (content ?? [])) {
      file.push(chunk);
      yield* ready.splice(0);
    }
    file.push(new Uint8Array(), true);
  }
  zip.end();
  yield* ready;
}
