import { readFileSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { sha256 } from '../base/ids.ts';
import { type Connection, type ConnectionSource, inTransaction } from './connection.ts';
import { MigrationFailed, NewerDatabase } from './database-error.ts';

const folder = new URL('../../../migrations/', import.meta.url);

export interface MigrationReport {
  readonly applied: readonly string[];
  readonly already: number;
}

/** Two processes starting together on one server must not both migrate. Held by a transaction, which a pooler keeps whole. */
export const lockMigrations = 'select pg_advisory_xact_lock(20140129)';

export const createMigrationTable = `
  create schema if not exists totem;
  create table if not exists totem.migration (
    name text primary key, sha256 text not null, applied_at timestamptz not null
  );`;

/** The date of the migrations in the template of pglite-template.ts, until `migrate` gives a copy its own. */
export const templateDate: Date = new Date('2000-01-02T03:04:05Z');

/** Whether this is a copy of the template that was never migrated. It must have the table of migrations. */
export async function isTemplateCopy(connection: Connection): Promise<boolean> {
  const { rows } = await connection.query('select 1 from totem.migration where applied_at = $1 limit 1', [
    templateDate,
  ]);
  return rows.length > 0;
}

/**
 * Brings the database to this version of the program: plain SQL files in order, forward only. An upgrade is one
 * transaction, so the earlier version still opens the database if it fails. A file changed after it was applied is refused by name.
 */
export async function migrate(
  source: ConnectionSource,
  now: Date,
  tell: (file: string, isNewDatabase: boolean) => void = () => {},
): Promise<MigrationReport> {
  const known = await inTransaction(source, async (connection) => {
    await connection.exec(`${lockMigrations}; ${createMigrationTable}`);
    return appliedMigrations(connection);
  });
  const applied: string[] = [];
  const pending = await pendingMigrations(known);
  const isCopy = await inTransaction(source, isTemplateCopy);
  const isNew = known.size === 0;
  // A new database has no version to go back to, and one transaction would hold a lock for each of its tables and indexes.
  for (const files of isNew ? pending.map((file) => [file]) : [pending])
    await inTransaction(source, async (connection) => {
      // A database counts as never upgraded when all its migrations have one date.
      if (isCopy) await connection.query('update totem.migration set applied_at = $1', [now]);
      for (const file of files)
        if (await applyMigration(connection, file, now, () => tell(file, isNew || isCopy)))
          applied.push(file);
    });
  return { applied, already: known.size };
}

/** Inside a transaction. False if another process has applied it. */
export async function applyMigration(
  connection: Connection,
  file: string,
  now: Date,
  onStart: () => void = () => {},
): Promise<boolean> {
  const text = await migrationText(file);
  // No file inherits the batch of seals of the one before it.
  await connection.exec(`${lockMigrations}; set local totem.transaction = ''`);
  const { affectedRows } = await connection.query(
    'insert into totem.migration values ($1, $2, $3) on conflict do nothing',
    [file, sha256(text), now],
  );
  if (affectedRows === 0) return false;
  onStart();
  await connection.exec(text).catch((error: Error) => {
    throw new MigrationFailed(`Migration ${file} failed: ${error.message}`, { cause: error });
  });
  return true;
}

/** The hash of each applied migration by its name; none in a database that Totem never opened. */
export async function appliedMigrations(connection: Connection): Promise<Map<string, string>> {
  const table = await connection.query(`select 1 where to_regclass('totem.migration') is not null`, []);
  if (table.rows.length === 0) return new Map();
  const { rows } = await connection.query('select name, sha256 from totem.migration order by name', []);
  return new Map((rows as { name: string; sha256: string }[]).map((row) => [row.name, row.sha256]));
}

/** The files still to apply. Throws when an applied one is unknown to this program, or has changed. */
export async function pendingMigrations(applied: ReadonlyMap<string, string>): Promise<string[]> {
  const files = await migrationFiles();
  const unknown = [...applied.keys()].filter((name) => !files.includes(name));
  if (unknown.length > 0) throw new NewerDatabase(unknown);
  for (const [file, hash] of applied) {
    if (sha256(await migrationText(file)) !== hash)
      throw new Error(`Migration ${file} was changed after it had been applied: add a new file instead.`);
  }
  return files.filter((file) => !applied.has(file));
}

/** Every start reads them all, and an asynchronous read costs several times more. */
export async function migrationText(file: string): Promise<string> {
  return readFileSync(new URL(file, folder), 'utf8');
}

/** The names of the migration files, in the order they are applied. */
export async function migrationFiles(): Promise<string[]> {
  return (await readdir(folder)).filter((name) => name.endsWith('.sql')).sort();
}
