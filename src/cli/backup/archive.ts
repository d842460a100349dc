// The backup file: a gzipped tar archive whose last entry holds a checksum of the others. See docs/BACKUP.md.
import { createHash, type Hash } from 'node:crypto';
import { createReadStream, createWriteStream } from 'node:fs';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { createGunzip, createGzip } from 'node:zlib';
import { extract, pack } from 'tar-stream';
import { z } from 'zod';
import { piecesOf, TemporaryFile, temporaryCopy } from '#kit/files/temporary-file.ts';
import { parseBoundedJson } from '#kit/formats/bounded-json.ts';

export interface Entry {
  readonly name: string;
  /** A large stored file is on disk, until the next entry is asked for. */
  readonly bytes: Buffer | TemporaryFile;
}

export type Chunks = AsyncIterable<Uint8Array>;

/** A file's path, or a function that gives the bytes from their start. */
export type ArchiveSource = string | (() => Chunks);

/** A new file's path, or a function that stores the bytes in place of any earlier ones. */
export type ArchiveTarget = string | ((chunks: Chunks) => Promise<void>);

export const inMemoryBytesMax = 5_000_000;

export const manifestName = 'totem-backup.json';
/** Only in an encrypted backup. */
export const signingKeysName = 'signing-keys.json';
export const formatVersion = 1;
const checksumName = 'checksum';

const sqlName = z.string().regex(/^(\w+\.)?(\w+|"\w+")$/);

const manifestSchema = z.object({
  format: z.literal(formatVersion),
  createdAt: z.string(),
  /** Of the program that wrote it. Absent before 0.7.0. */
  version: z.string().optional(),
  /** The hash of each applied migration. */
  migrations: z.record(z.string(), z.string()),
  tables: z.array(z.object({ name: sqlName, columns: z.array(sqlName) })),
  sequences: z.record(sqlName, z.string().regex(/^\d+$/)),
});

export type Manifest = z.infer<typeof manifestSchema>;

/** A file that must not be restored. */
export class BadBackup extends Error {
  readonly fault: 'NOT_A_BACKUP' | 'DAMAGED' | 'NEWER' | 'KEY_NEEDED' | 'WRONG_KEY';
  constructor(fault: BadBackup['fault'], detail = '') {
    super(detail);
    this.fault = fault;
  }
}

/** Only its owner can read a file. Memory holds at most one entry at a time. */
export async function writeArchive(target: ArchiveTarget, entries: AsyncIterable<Entry>): Promise<void> {
  const tar = pack();
  const gzip = createGzip({ level: 3 });
  // A failure before the target reaches it through `gzip`.
  pipeline(tar, gzip).catch(() => {});
  const written =
    typeof target === 'string'
      ? pipeline(gzip, createWriteStream(target, { flags: 'wx', mode: 0o600 }))
      : target(gzip);
  // Awaited below. Destroying `tar` ends the entry under way.
  written.catch((error: Error) => tar.destroy(error));
  const add = ({ name, bytes }: Entry): Promise<void> =>
    new Promise((resolve, reject) => {
      const header = { name, mode: 0o600, size: sizeOf(bytes) };
      const onEnd = (error?: Error | null): void => (error ? reject(error) : resolve());
      if (bytes instanceof TemporaryFile) {
        const sink = tar.entry(header, onEnd).on('error', reject) as unknown as NodeJS.WritableStream;
        Readable.from(piecesOf(bytes), { objectMode: false }).on('error', reject).pipe(sink);
      } else tar.entry(header, bytes, onEnd).on('error', reject);
    });
  const checksum = createHash('sha256');
  try {
    for await (const entry of entries) await add(await counted(checksum, entry));
    await add({ name: checksumName, bytes: Buffer.from(`${checksum.digest('hex')}\n`) });
    tar.finalize();
  } catch (error) {
    tar.destroy(error as Error);
  }
  await written;
}

/** The entries in order, the manifest first. Throws `BadBackup`, at the latest after the last one, unless the file is whole. */
export async function* readArchive(from: ArchiveSource): AsyncGenerator<Entry> {
  const tar = extract();
  const stored =
    typeof from === 'string' ? createReadStream(from) : Readable.from(from(), { objectMode: false });
  const read = pipeline(stored, createGunzip(), tar as unknown as NodeJS.WritableStream);
  read.catch(() => {});
  const checksum = createHash('sha256');
  let state: 'start' | 'reading' | 'checked' = 'start';
  try {
    for await (const source of tar) {
      const { name, size = 0 } = source.header;
      if (state === 'start' && name !== manifestName) throw new BadBackup('NOT_A_BACKUP');
      if (state === 'checked') throw new BadBackup('DAMAGED', name);
      state = 'reading';
      const chunks = source as AsyncIterable<Uint8Array>;
      if (name.startsWith('files/') && size > inMemoryBytesMax) {
        yield* onDisk(checksum, name, chunks);
        continue;
      }
      const bytes = await buffer(chunks);
      if (name !== checksumName) yield counted(checksum, { name, bytes });
      else if (bytes.toString().trim() === checksum.digest('hex')) state = 'checked';
      else throw new BadBackup('DAMAGED', checksumName);
    }
    await read;
    if (state !== 'checked') throw new Error(checksumName);
  } catch (error) {
    const { syscall, code, message } = error as NodeJS.ErrnoException;
    if (error instanceof BadBackup || syscall) throw error;
    throw new BadBackup(state === 'start' && code !== 'Z_BUF_ERROR' ? 'NOT_A_BACKUP' : 'DAMAGED', message);
  }
}

async function* onDisk(
  checksum: Hash,
  name: string,
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<Entry> {
  const file = await temporaryCopy(chunks);
  try {
    yield counted(checksum, { name, bytes: file });
  } finally {
    await file.close();
  }
}

export function parseManifest(bytes: Entry['bytes']): Manifest {
  let data: { format?: unknown } | null = null;
  try {
    data = parseBoundedJson(bytes.toString()) as { format?: unknown } | null;
    return manifestSchema.parse(data);
  } catch {
    throw new BadBackup(Number(data?.format) > formatVersion ? 'NEWER' : 'DAMAGED', manifestName);
  }
}

function sizeOf(bytes: Entry['bytes']): number {
  return bytes instanceof TemporaryFile ? bytes.size : bytes.length;
}

async function counted(checksum: Hash, entry: Entry): Promise<Entry> {
  const { name, bytes } = entry;
  checksum.update(`${name}\n${sizeOf(bytes)}\n`);
  for await (const piece of bytes instanceof TemporaryFile ? piecesOf(bytes) : [bytes])
    checksum.update(piece);
  return entry;
}
