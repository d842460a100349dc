// A restore takes more locks than a small server can give to one transaction. So it uses many, the database is marked until the
// last one, and the site that it replaces is kept in other schemas, from which a failure brings it back.
import { randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { type Connection, type ConnectionSource, inTransaction } from '#kit/db/connection.ts';
import {
  appliedMigrations,
  createMigrationTable,
  lockMigrations,
  migrationFiles,
  pendingMigrations,
} from '#kit/db/migrate.ts';
import { checkValidMs, restoreMarker, restorePollMs, restoreProgress } from '#kit/db/restore-guard.ts';
import { dropStatements, existingSchemas, hasTable, moveObjects } from '#kit/db/schema-objects.ts';
import { portableSettings, select } from '#kit/db/table-dump.ts';
import { inBatches, type RunStep, schemasOf } from '#kit/db/table-load.ts';
import { hasRunningServer } from '#kit/live/relay.ts';
import { oneAtATime } from '../open-home.ts';
import type { Fill } from './restore-site.ts';
import { backupSeriesIn, replaceableSchemas, TargetInUse } from './unused-site.ts';

const keptName = (schema: string): string => `before_restore_${schema}`;

/** The kept site is whole for as long as it has this table. */
const keptMigrations = `${keptName('totem')}.migration`;

export async function restoreOnServer<T>(source: ConnectionSource, fill: Fill<T>): Promise<T> {
  const restore = new ServerRestore(source, await schemasOf(await migrationFiles()));
  return oneAtATime({ source }, () => restore.run(fill));
}

/** That of the site that a restore would replace, or was replacing when it stopped. */
export async function backupSeriesOnServer(connection: Connection): Promise<string | null> {
  if ((await restoreProgress(connection)).isUnfinished) return backupSeriesIn(connection, keptName('totem'));
  await replaceableSchemas(connection, 'DATABASE_URL');
  return backupSeriesIn(connection, 'totem');
}

class ServerRestore {
  readonly #id = randomUUID();
  readonly #source: ConnectionSource;
  readonly #schemas: readonly string[];

  constructor(source: ConnectionSource, schemas: readonly string[]) {
    this.#source = source;
    this.#schemas = schemas;
  }

  async run<T>(fill: Fill<T>): Promise<T> {
    const replacesSite = await inTransaction(this.#source, (connection) => this.#begin(connection));
    let result: T;
    try {
      await wait(checkValidMs + ((await this.#step(hasRunningServer)) ? restorePollMs : 0));
      await this.#drop(this.#schemas);
      result = await fill(this.#step, replacesSite);
    } catch (error) {
      // If this fails too, the database stays marked, and the next restore starts again.
      await this.#undo().catch(() => {});
      throw error;
    }
    await this.#step((connection) => connection.exec(`drop table if exists ${keptMigrations}`));
    await this.#drop(this.#schemas.map(keptName));
    await this.#withoutMarker(async () => {});
    return result;
  }

  /** Answers whether there is a site to replace. */
  async #begin(connection: Connection): Promise<boolean> {
    await connection.exec(`${portableSettings}; ${lockMigrations}`);
    if (!(await restoreProgress(connection)).isUnfinished) await setSiteAside(connection);
    await this.#mark(connection);
    return hasTable(connection, keptMigrations);
  }

  async #mark(connection: Connection): Promise<void> {
    await connection.exec(`${createMigrationTable}
      insert into totem.migration values ('${restoreMarker}', '${this.#id}', now())
      on conflict (name) do update set sha256 = excluded.sha256`);
  }

  #withoutMarker<T>(work: (connection: Connection) => Promise<T>): Promise<T> {
    return inTransaction(this.#source, async (connection) => {
      await connection.exec(portableSettings);
      const own = await select(
        connection,
        'delete from totem.migration where sha256 = $1 returning name',
        this.#id,
      );
      if (own.length === 0) throw new Error('another restore has started on this database');
      return work(connection);
    });
  }

  /** Other processes always see the marker, and `work` never does: it may read, empty or drop the migrations' table. */
  readonly #step: RunStep = (work) =>
    this.#withoutMarker(async (connection) => {
      const result = await work(connection);
      await this.#mark(connection);
      return result;
    });

  async #drop(schemas: readonly string[]): Promise<void> {
    const objects = await this.#step((connection) => dropStatements(connection, schemas));
    const emptied = schemas.filter((name) => name !== 'totem');
    await inBatches(this.#step, [...objects, `drop schema if exists ${emptied} cascade`]);
  }

  async #undo(): Promise<void> {
    await this.#drop(this.#schemas);
    const isKept = await this.#step((connection) => hasTable(connection, keptMigrations));
    if (!isKept) await this.#drop(this.#schemas.map(keptName));
    await this.#withoutMarker(async (connection) => {
      await connection.exec('drop table totem.migration');
      if (isKept) await bringSiteBack(connection, this.#schemas);
    });
  }
}

/** The schema `totem` stays in place, since it may hold the extensions. */
async function setSiteAside(connection: Connection): Promise<void> {
  const schemas = await replaceableSchemas(connection, 'DATABASE_URL');
  if (schemas.length === 0) return;
  const isEarlier = (await pendingMigrations(await appliedMigrations(connection))).length > 0;
  if (isEarlier && (await hasRunningServer(connection))) throw new TargetInUse();
  await connection.exec(`create schema ${keptName('totem')}`);
  await moveObjects(connection, 'totem', keptName('totem'));
  for (const name of schemas)
    if (name !== 'totem') await connection.exec(`alter schema ${name} rename to ${keptName(name)}`);
}

async function bringSiteBack(connection: Connection, schemas: readonly string[]): Promise<void> {
  await moveObjects(connection, keptName('totem'), 'totem');
  await connection.exec(`drop schema ${keptName('totem')}`);
  const kept = await existingSchemas(connection, schemas.map(keptName));
  for (const name of schemas)
    if (kept.includes(keptName(name)))
      await connection.exec(`alter schema ${keptName(name)} rename to ${name}`);
}
