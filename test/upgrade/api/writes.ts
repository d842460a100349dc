// What a release answered to the API's writes, and how they are sent. It also runs in the release's checkout.
import { readFileSync, writeFileSync } from 'node:fs';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { type ApiClient, apiAs } from '../../harness/api-client.ts';
import type { World } from '../../harness/world.ts';
import { select } from '../snapshot.ts';

/** In `path` and `data`, `{name}` is the id of the record that an earlier write kept under that name. */
export interface ApiWrite {
  readonly method: 'POST' | 'PATCH' | 'DELETE';
  readonly path: string;
  readonly data?: object;
  readonly name?: string;
}

export interface ApiOutcome {
  readonly status: number;
  /** What it added to the journal. */
  readonly events: readonly string[];
  /** Without ids, which are random, nor the entity tags that depend on them. */
  readonly answer: unknown;
}

export type RecordedWrite = ApiWrite & ApiOutcome;

/** Sends writes one after another with the token of the territory's lead. Nothing is undone. */
export class ApiWriter {
  readonly #world: World;
  readonly #ids = new Map<string, string>();
  readonly client: ApiClient;

  constructor(world: World, client: ApiClient) {
    this.#world = world;
    this.client = client;
  }

  static async on(world: World): Promise<ApiWriter> {
    return new ApiWriter(world, await apiAs(world, 'territory-lead'));
  }

  async send({ method, path, data, name }: ApiWrite): Promise<ApiOutcome> {
    const { source } = this.#world;
    const withIds = (text: string): string =>
      text.replace(/\{(\w+)\}/g, (all, key) => this.#ids.get(key) ?? all);
    const [head] = await select<{ seq: string }>(source, 'select max(seq)::text as seq from journal.entry');
    const { status, body } = await this.client.send(
      method,
      withIds(path),
      data && withIds(JSON.stringify(data)),
    );
    if (name && status < 300) this.#ids.set(name, body.id);
    const added = await select<{ event: string }>(
      source,
      `select distinct event from journal.entry where seq > ${head?.seq} order by 1`,
    );
    const answer = JSON.parse(
      JSON.stringify(body).replace(/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}|\b[\da-f]{32}\b/g, 'id'),
    );
    return { status, events: added.map((one) => one.event), answer };
  }
}

function fileOf(release: string): URL {
  return new URL(`${release}.json.br`, import.meta.url);
}

export function readApiWrites(release: string): RecordedWrite[] {
  return JSON.parse(brotliDecompressSync(readFileSync(fileOf(release))).toString());
}

export function writeApiWrites(release: string, writes: readonly RecordedWrite[]): void {
  writeFileSync(fileOf(release), brotliCompressSync(JSON.stringify(writes)));
}
