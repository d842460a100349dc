import { randomBytes } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { access, mkdir, readdir, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { minimumFreeBytes, requireFreeBytes } from '../db/disk-space.ts';
import { type FileStore, fileAddress } from './file-store.ts';
import { chunksOf, writeHashed } from './hashed-file.ts';
import { keysOnDisk } from './key-store.ts';
import { createFolder, syncFile, syncFolder } from './sync.ts';

/** Files in a folder of this machine. A file appears under its final name only when it is whole, checked and on disk. */
export function createDiskStore(root: string): FileStore {
  return {
    keys: keysOnDisk(root),
    put: (hash, bytes) => put(root, hash, bytes),
    get: (hash) => get(join(root, fileAddress(hash))),
    list: () => list(root),
    remove: (hash) => rm(join(root, fileAddress(hash)), { force: true }),
  };
}

async function put(
  root: string,
  hash: string,
  bytes: Uint8Array | ReadableStream<Uint8Array>,
): Promise<void> {
  const path = join(root, fileAddress(hash));
  if (await exists(path)) {
    if (!(bytes instanceof Uint8Array)) await bytes.cancel();
    // The process that brought it may have died between the rename and the flush.
    return flushAbove(root, path);
  }
  const folder = dirname(path);
  await createFolder(root);
  await mkdir(folder, { recursive: true });
  // Beside its final name, so that the rename stays within one file system and is atomic.
  const unfinished = join(folder, `.${hash}.${randomBytes(6).toString('hex')}.part`);
  const written = await writeHashed(chunksOf(bytes), unfinished, (chunk) =>
    requireFreeBytes(folder, minimumFreeBytes + chunk.byteLength),
  );
  try {
    if (written.sha256 !== hash) throw new Error(`the bytes have the hash ${written.sha256}, not ${hash}`);
    await syncFile(unfinished);
    await rename(unfinished, path);
  } catch (error) {
    await rm(unfinished, { force: true });
    throw error;
  }
  await flushAbove(root, path);
}

/** The name and the two folders above it are entries of folders too: without this a power cut may lose them. */
async function flushAbove(root: string, path: string): Promise<void> {
  for (const each of [dirname(path), dirname(dirname(path)), root]) await syncFolder(each);
}

async function get(path: string): Promise<ReadableStream<Uint8Array> | null> {
  if (!(await exists(path))) return null;
  // Few chunks are read ahead, so that a slow reader does not hold the whole file in memory.
  return Readable.toWeb(createReadStream(path), {
    strategy: { highWaterMark: 2 },
  }) as ReadableStream<Uint8Array>;
}

async function* list(root: string): AsyncGenerator<string> {
  if (!(await exists(root))) return;
  const named = async (folder: string, pattern: RegExp): Promise<string[]> =>
    (await readdir(join(root, folder))).filter((name) => pattern.test(name)).sort();
  for (const first of await named('', /^[0-9a-f]{2}$/))
    for (const second of await named(first, /^[0-9a-f]{2}$/))
      yield* await named(join(first, second), /^[0-9a-f]{64}$/);
}

async function exists(path: string): Promise<boolean> {
  try {
    await access(path);
    return true;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return false;
    throw error;
  }
}
