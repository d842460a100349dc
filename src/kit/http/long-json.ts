// A JSON file whose first members depend on all its rows, such as the sources that they cite. The rows wait in a temporary file.
import { randomUUID } from 'node:crypto';
import { type FileHandle, open, unlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json, jsonText } from './answers.ts';
import { streamOf } from './stream-of.ts';

const chunkBytes = 262_144;

/** The file is closed if its reader vanishes without a word. */
const idleMs = 300_000;

/** An array at the top of the document. A short one stays in memory. */
export class JsonRows {
  #isEmpty = true;
  #text = '';
  #file: FileHandle | null = null;

  async add(rows: readonly unknown[]): Promise<void> {
    if (rows.length === 0) return;
    // Written two levels deep, for their indentation.
    this.#text += (this.#isEmpty ? '' : ',') + jsonText([rows]).slice('[\n  ['.length, -'\n  ]\n]\n'.length);
    this.#isEmpty = false;
    if (this.#text.length < chunkBytes) return;
    if (!this.#file) {
      const path = join(tmpdir(), `totem-export-${randomUUID()}`);
      this.#file = await open(path, 'wx+', 0o600);
      // Without a name, it does not outlive the process.
      await unlink(path);
    }
    await this.#file.appendFile(this.#text);
    this.#text = '';
  }

  async *chunks(): AsyncGenerator<string | Uint8Array> {
    yield '[';
    for (let position = 0; this.#file; ) {
      const { buffer, bytesRead } = await this.#file.read({ buffer: Buffer.alloc(chunkBytes), position });
      if (bytesRead === 0) break;
      position += bytesRead;
      yield buffer.subarray(0, bytesRead);
    }
    yield this.#isEmpty ? ']' : `${this.#text}\n  ]`;
  }

  /** Reading fails after this. */
  async close(): Promise<void> {
    await this.#file?.close().catch(() => {});
  }
}

/** The same bytes as `json`, in constant memory. `build` fills the arrays that it asks `newRows` for, and puts them in the document. */
export async function longJson(
  build: (newRows: () => JsonRows) => Promise<Record<string, unknown>>,
  type?: string,
): Promise<Response> {
  const arrays: JsonRows[] = [];
  const close = (): Promise<unknown> => Promise.all(arrays.map((rows) => rows.close()));
  const document = await build(() => {
    const rows = new JsonRows();
    arrays.push(rows);
    return rows;
  }).catch(async (error: unknown) => {
    await close();
    throw error;
  });
  const idle = setTimeout(close, idleMs).unref();
  async function* chunks(): AsyncGenerator<string | Uint8Array> {
    try {
      for await (const chunk of documentChunks(document)) {
        idle.refresh();
        yield chunk;
      }
    } finally {
      clearTimeout(idle);
      await close();
    }
  }
  return new Response(streamOf(chunks()), { headers: json(null, 200, type).headers });
}

async function* documentChunks(document: Record<string, unknown>): AsyncGenerator<string | Uint8Array> {
  for (const [at, [key, value]] of Object.entries(document).entries()) {
    const before = at === 0 ? '{' : ',';
    if (value instanceof JsonRows) {
      yield `${before}\n  ${JSON.stringify(key)}: `;
      yield* value.chunks();
    } else yield before + jsonText({ [key]: value }).slice('{'.length, -'\n}\n'.length);
  }
  yield '\n}\n';
}
