// A fixture served by the code of this checkout. It also runs in the checkout of the latest release.
import { join } from 'node:path';
import { parse as parseCsv } from 'csv-parse/sync';
import { exampleId } from '#kit/base/ids.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { migrate } from '#kit/db/migrate.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { inSandbox } from '../harness/test-database.ts';
import { type World, worldOn } from '../harness/world.ts';
import { restore, type Snapshot, select, writeFiles } from './snapshot.ts';

export interface Address {
  /** The example's name for the reader's mandate, such as `territory-lead`. Empty for the public. */
  readonly who: string;
  readonly path: string;
}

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

  async get({ who, path }: Address): Promise<Response> {
    return this.#send(path, { headers: { cookie: await this.#cookieOf(who) } });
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
