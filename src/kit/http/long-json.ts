// A JSON file whose first members depend on all its rows, such as the sources that they cite. The rows wait in a temporary file.
import { TemporaryFile } from '../files/temporary-file.ts';
import { json, jsonText } from './answers.ts';
import { streamOf } from './stream-of.ts';

/** The file is closed if its reader vanishes without a word. */
const idleMs = 300_000;

/** An array at the top of the document. A short one stays in memory. */
export class JsonRows {
  readonly #file = new TemporaryFile();

  async add(rows: readonly unknown[]): Promise<void> {
    if (rows.length === 0) return;
    // Written two levels deep, for their indentation.
    const text = jsonText([rows]).slice('[\n  ['.length, -'\n  ]\n]\n'.length);
    await this.#file.append(this.#file.size === 0 ? text : `,${text}`);
  }

  async *chunks(): AsyncGenerator<string | Uint8Array> {
    yield '[';
    yield* this.#file.chunks();
    yield this.#file.size === 0 ? ']' : '\n  ]';
  }

  /** Reading fails after this. */
  close(): Promise<void> {
    return this.#file.close();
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
