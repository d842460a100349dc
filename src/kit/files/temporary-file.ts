import { randomUUID } from 'node:crypto';
import { type FileHandle, open, unlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { assert } from '../base/result.ts';
import type { Batches } from '../formats/csv-stream.ts';

const memoryBytes = 262_144;

/** Chunks that are written once, then read as often as needed. The first ones stay in memory, so a short file uses no disk. */
export class TemporaryFile {
  readonly #inMemory: Uint8Array[] = [];
  readonly #lengthsOnDisk: number[] = [];
  #size = 0;
  #file: FileHandle | null = null;

  get size(): number {
    return this.#size;
  }

  async append(chunk: string | Uint8Array): Promise<void> {
    const bytes = typeof chunk === 'string' ? Buffer.from(chunk) : chunk;
    this.#size += bytes.byteLength;
    if (this.#size <= memoryBytes) return void this.#inMemory.push(bytes);
    if (!this.#file) {
      const path = join(tmpdir(), `totem-export-${randomUUID()}`);
      this.#file = await open(path, 'wx+', 0o600);
      // Without a name, it does not outlive the process.
      await unlink(path);
    }
    await this.#file.appendFile(bytes);
    this.#lengthsOnDisk.push(bytes.byteLength);
  }

  /** Cut as they were appended. */
  async *chunks(): AsyncGenerator<Uint8Array> {
    yield* this.#inMemory;
    if (!this.#file) return;
    let position = 0;
    for (const length of this.#lengthsOnDisk) {
      const { buffer, bytesRead } = await this.#file.read({ buffer: Buffer.alloc(length), position });
      assert(bytesRead === length, 'a temporary file gives back what was written');
      position += length;
      yield buffer;
    }
  }

  /** Frees the disk. A long file cannot be read after this. */
  async close(): Promise<void> {
    await this.#file?.close().catch(() => {});
  }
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
