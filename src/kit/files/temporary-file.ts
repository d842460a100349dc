import { createHash, randomUUID } from 'node:crypto';
import { closeSync, openSync, readSync, unlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { deserialize, serialize } from 'node:v8';
import { assert } from '../base/result.ts';
import type { Batches } from '../formats/csv-stream.ts';

const memoryBytes = 262_144;

const unreferenced = new FinalizationRegistry(closeSync);

/**
 * Bytes that are appended, then read as often as needed. A short file stays in memory; a long one is on disk until it is closed or
 * garbage-collected. Reads and writes are synchronous, so that rules can iterate over what it holds: keep each one small.
 */
export class TemporaryFile {
  readonly #purpose: string;
  readonly #folder: string | undefined;
  readonly #chunkLengths: number[] = [];
  #memory: Buffer = Buffer.alloc(0);
  #size = 0;
  #descriptor: number | null = null;
  #isClosed = false;

  /** `purpose` is a part of the file's name. `folder` replaces the system's temporary one. */
  constructor(purpose = 'export', folder?: string) {
    this.#folder = folder;
    this.#purpose = purpose;
  }

  get size(): number {
    return this.#size;
  }

  /** Adds bytes at the end, and answers their position. */
  write(bytes: Uint8Array): number {
    const position = this.#size;
    const size = position + bytes.byteLength;
    if (size > memoryBytes) writeFileSync(this.#onDisk(), bytes);
    else {
      if (size > this.#memory.length) this.#memory = Buffer.concat([this.#memory], size * 2);
      this.#memory.set(bytes, position);
    }
    this.#size = size;
    return position;
  }

  /** Shorter than `length` at the end. */
  read(position: number, length: number): Buffer {
    const available = Math.max(0, Math.min(length, this.#size - position));
    if (this.#size <= memoryBytes) return this.#memory.subarray(position, position + available);
    const bytes = Buffer.allocUnsafe(available);
    const count = available === 0 ? 0 : readSync(this.#onDisk(), bytes, 0, available, position);
    assert(count === available, 'a temporary file gives back what was written');
    return bytes;
  }

  /** For a file that is read with `chunks`. */
  async append(chunk: string | Uint8Array): Promise<void> {
    const bytes = typeof chunk === 'string' ? Buffer.from(chunk) : chunk;
    this.write(bytes);
    this.#chunkLengths.push(bytes.byteLength);
    if (this.#descriptor !== null) await setImmediate();
  }

  /** Cut as they were appended. Other requests are served between two chunks of a long file. */
  async *chunks(): AsyncGenerator<Uint8Array> {
    let position = 0;
    for (const length of this.#chunkLengths) {
      if (this.#descriptor !== null) await setImmediate();
      yield this.read(position, length);
      position += length;
    }
  }

  /** Frees the disk. A long file cannot be read after this. */
  async close(): Promise<void> {
    this.#isClosed = true;
    if (this.#descriptor === null) return;
    unreferenced.unregister(this);
    closeSync(this.#descriptor);
    this.#descriptor = null;
  }

  #onDisk(): number {
    assert(!this.#isClosed, 'a temporary file is not used once it is closed');
    if (this.#descriptor !== null) return this.#descriptor;
    const path = join(this.#folder ?? tmpdir(), `totem-${this.#purpose}-${randomUUID()}`);
    this.#descriptor = openSync(path, 'wx+', 0o600);
    unreferenced.register(this, this.#descriptor, this);
    // Without a name, it does not outlive the process.
    unlinkSync(path);
    writeFileSync(this.#descriptor, this.#memory.subarray(0, this.#size));
    this.#memory = Buffer.alloc(0);
    return this.#descriptor;
  }
}

const pieceBytes = 262_144;

/** A file, or a part of one. */
export type FileBytes = Pick<TemporaryFile, 'size' | 'read'>;

export function partOf(file: FileBytes, from: number, length: number): FileBytes {
  const size = Math.min(length, file.size - from);
  return { size, read: (at, count) => file.read(from + at, Math.min(count, size - at)) };
}

/** The whole file, in pieces of one size. */
export async function* piecesOf(file: FileBytes): AsyncGenerator<Uint8Array, void, undefined> {
  for (let at = 0; at < file.size; at += pieceBytes) yield file.read(at, pieceBytes);
}

/** SHA-256, in hexadecimal. Other requests are served between two pieces. */
export async function hashOf(file: FileBytes): Promise<string> {
  const hash = createHash('sha256');
  for await (const piece of piecesOf(file)) {
    hash.update(piece);
    if (file.size > pieceBytes) await setImmediate();
  }
  return hash.digest('hex');
}

/** The bytes of a stream, in a file that the caller closes. */
export async function temporaryCopy(stream: AsyncIterable<Uint8Array>): Promise<TemporaryFile> {
  const file = new TemporaryFile('copy');
  try {
    // Without a pause, or a stream that reads ahead would fill the memory.
    for await (const chunk of stream) file.write(chunk);
  } catch (error) {
    await file.close();
    throw error;
  }
  return file;
}

/** Copies the rows, which must be plain data, to an empty file. The result gives the same rows each time it is iterated. */
export async function savedBatches<Row>(file: TemporaryFile, batches: Batches<Row>): Promise<Batches<Row>> {
  for await (const rows of batches) await file.append(serialize(rows));
  return {
    async *[Symbol.asyncIterator](): AsyncGenerator<Row[]> {
      for await (const bytes of file.chunks()) yield deserialize(bytes);
    },
  };
}
