// A fixture served by the code of this checkout, where each post is undone. It must also run in every release's checkout.
import { join } from 'node:path';
import { parse as parseCsv } from 'csv-parse/sync';
import { exampleId } from '#kit/base/ids.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { migrate } from '#kit/db/migrate.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { inSandbox } from '../../harness/test-database.ts';
import { type World, worldOn } from '../../harness/world.ts';
import { restore, type Snapshot, select, writeFiles } from '../snapshot.ts';
import type { Address, Post } from './recording.ts';

export interface Outcome {
  readonly status: number;
  readonly events: readonly string[];
  /** Of a page. */
  readonly body: string;
}

const pdf = `%PDF-1.4
1 0 obj << /Type /Catalog /Pages 2 0 R >> endobj
2 0 obj << /Type /Pages /Kids [3 0 R] /Count 1 >> endobj
3 0 obj << /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] >> endobj
trailer << /Size 4 /Root 1 0 R >>
startxref
0
%%EOF
`;

export class Instance {
  readonly #source: ConnectionSource;
  readonly #snapshot: Snapshot;
  readonly #files: string;
  readonly #cookies = new Map([['', '']]);
  #world: World | null = null;

  constructor(source: ConnectionSource, snapshot: Snapshot, files: string) {
    this.#source = source;
    this.#snapshot = snapshot;
    this.#files = files;
  }

  get today(): string {
    return this.#snapshot.takenAt.slice(0, 10);
  }

  async get({ who, path }: Address): Promise<Response> {
    return this.#send(path, { headers: { cookie: await this.#cookieOf(who) } });
  }

  /** Posts a form, then puts the database back as it was. */
  async tryPost(post: Post): Promise<Outcome> {
    const headers = { cookie: await this.#cookieOf(post.who) };
    const [head] = await select<{ seq: string }>(
      this.#source,
      'select max(seq)::text as seq from journal.entry',
    );
    await select(this.#source, 'savepoint trial');
    try {
      const response = await this.#send(post.path, { method: 'POST', headers, body: bodyOf(post) });
      const body = await response.text();
      const added = await select<{ event: string }>(
        this.#source,
        `select distinct event from journal.entry where seq > ${head?.seq} order by 1`,
      );
      // The program's caches must not outlive what is rolled back.
      if (added.length > 0 || response.status === 303) this.#world = null;
      return { status: response.status, events: added.map((one) => one.event), body };
    } finally {
      await select(this.#source, 'rollback to savepoint trial');
      await select(this.#source, 'release savepoint trial');
    }
  }

  /** Gives `work` a way to post several forms in a row, then puts the database back as it was. */
  async tryPosts<Found>(work: (send: (post: Post) => Promise<number>) => Promise<Found>): Promise<Found> {
    await select(this.#source, 'savepoint trials');
    try {
      return await work(async (post) => {
        const headers = { cookie: await this.#cookieOf(post.who) };
        const response = await this.#send(post.path, { method: 'POST', headers, body: bodyOf(post) });
        await response.arrayBuffer();
        return response.status;
      });
    } finally {
      this.#world = null;
      await select(this.#source, 'rollback to savepoint trials');
      await select(this.#source, 'release savepoint trials');
    }
  }

  async #cookieOf(who: string): Promise<string> {
    if (!this.#cookies.has(who)) {
      const body = new URLSearchParams({ mandate: exampleId(`mandate/${who}`) });
      const { headers } = await this.#send('/entrer-comme', { method: 'POST', body });
      const pairs = headers.getSetCookie().map((one) => one.split(';')[0]);
      this.#cookies.set(who, pairs.join('; '));
    }
    return this.#cookies.get(who) ?? '';
  }

  #send(path: string, init: RequestInit): Promise<Response> {
    return this.world.visitor().raw(path, init);
  }

  get world(): World {
    if (!this.#world) {
      this.#world = worldOn(this.#source, { example: true });
      this.#world.at(this.#snapshot.takenAt);
      Object.assign(this.#world.parts, { files: createDiskStore(this.#files) });
    }
    return this.#world;
  }
}

function bodyOf({ fields, files }: Post): URLSearchParams | FormData {
  if (files === null) return new URLSearchParams([...fields]);
  const body = new FormData();
  for (const [name, value] of fields) body.append(name, value);
  for (const name of files) body.append(name, new File([pdf], 'essai.pdf', { type: 'application/pdf' }));
  return body;
}

/** A story may move the clock past the fixture's date. Its documents must still have been issued before the upgrade. */
export function upgradeTime(snapshot: Snapshot): Date {
  const { columns = [], rows = [] } = snapshot.tables.find(({ name }) => name === 'journal.entry') ?? {};
  const rank = columns.findIndex(({ name }) => name === 'at');
  const times = [snapshot.takenAt, ...rows.map((row) => row[rank] ?? '')].map(Date.parse);
  return new Date(Math.max(...times) + 60_000);
}

/** Loads a snapshot of the example's people into an empty database, and closes that database after the work. */
export async function onInstance(
  { source, snapshot, folder }: { source: ConnectionSource; snapshot: Snapshot; folder: string },
  work: (instance: Instance) => Promise<void>,
): Promise<void> {
  const files = join(folder, 'files');
  try {
    writeFiles(files, snapshot);
    await restore(source, snapshot);
    await migrate(source, upgradeTime(snapshot));
    await select(source, 'set plan_cache_mode = force_generic_plan');
    await select(source, 'analyze');
    await inSandbox(source, (lent) => work(new Instance(lent, snapshot, files)));
  } finally {
    await source.close();
  }
}

export function csvRows(text: string): string[][] {
  const delimiter = /[;,]/.exec(text)?.[0] ?? ',';
  return parseCsv(text, { bom: true, delimiter, relax_column_count: true });
}
