import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import type { ConnectionSource } from '#kit/db/connection.ts';
import type { Answer } from './answers.ts';
import type { TypedText } from './typed-texts.ts';

/** Every value in PostgreSQL's text form. */
export type Row = (string | null)[];

export interface Table {
  readonly name: string;
  readonly columns: readonly { name: string; type: string; generated: boolean }[];
  readonly rows: readonly Row[];
}

/** All that a released version stored for one instance, and what it answered from it. */
export interface Snapshot {
  /** Absent in format 1, which has no seals, checkpoint or backup. */
  readonly format?: 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 10 | 11;
  readonly content: 'example' | 'own';
  readonly takenAt: string;
  readonly postgres: string;
  readonly tables: readonly Table[];
  readonly sequences: readonly { name: string; value: string }[];
  /** Base64, by path under the data folder's `files/`. */
  readonly files: Readonly<Record<string, string>>;
  readonly answers: readonly Answer[];
  /** The signed checkpoint file of the journal's last entry. */
  readonly checkpoint?: string;
  /** Where each release had the same text typed. */
  readonly texts?: readonly TypedText[];
}

export function fixture(name: string): URL {
  return new URL(`fixtures/${name}`, import.meta.url);
}

export function readSnapshot(file: URL): Snapshot {
  return JSON.parse(brotliDecompressSync(readFileSync(file)).toString());
}

export function writeSnapshot(file: URL, snapshot: Snapshot): void {
  writeFileSync(file, brotliCompressSync(JSON.stringify(snapshot)));
}

export function filesIn(folder: string): Record<string, string> {
  if (!existsSync(folder)) return {};
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(paths.map((path) => [relative(folder, path), readFileSync(path, 'base64')]));
}

export function writeFiles(folder: string, { files }: Snapshot): void {
  for (const [path, content] of Object.entries(files)) {
    const file = join(folder, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content, 'base64');
  }
}

export async function select<T>(source: ConnectionSource, sql: string): Promise<T[]> {
  const connection = await source.acquire();
  try {
    await connection.exec(`set time zone 'UTC'`);
    return (await connection.query(sql, [])).rows as T[];
  } finally {
    source.release(connection);
  }
}

export async function rowsOf(source: ConnectionSource, table: Omit<Table, 'rows'>): Promise<Row[]> {
  const values = table.columns.map(({ name }) => `"${name}"::text`);
  const found = await select<{ row: Row }>(
    source,
    `select to_json(array[${values}]) as row from ${table.name}`,
  );
  return found.map(({ row }) => row);
}

/** Where the rows of a released table are now, under its column names. */
const movedTables: Readonly<Record<string, string>> = {
  'people.outbox_message': `(select whole.* from people.outbox_message as m, jsonb_populate_record(m, jsonb_build_object(
    'body', people.whole_text(body, mailing_id), 'kept_text', people.whole_text(kept_text, mailing_id))) as whole) as moved`,
  'funding.sign_up': `(select *, replace(call, 'funding/call/', '') as call_id from intake.sign_up) as moved`,
};

/** The tables in which a row of the snapshot no longer has the value of each of its columns. */
export async function lostRows(
  source: ConnectionSource,
  snapshot: Snapshot,
  moved = movedTables,
): Promise<string[]> {
  const lost: string[] = [];
  // The journal's head moves with each new entry: `totem verify` checks it.
  for (const table of snapshot.tables.filter((one) => one.name !== 'journal.head')) {
    // Since format 11, a mailing's messages are stored without the passages that they share.
    const isInPlace = table.name === 'people.outbox_message' && (snapshot.format ?? 1) >= 11;
    const name = isInPlace ? table.name : (moved[table.name] ?? table.name);
    const now = Map.groupBy(await rowsOf(source, { ...table, name }), (row) => JSON.stringify(row));
    const missing = table.rows.filter((row) => !now.get(JSON.stringify(row))?.pop());
    if (missing.length > 0) lost.push(`${table.name}: ${missing.length} rows, such as ${missing[0]}`);
  }
  return lost;
}

export async function postgresMajor(source: ConnectionSource): Promise<string> {
  const [row] = await select<{ server_version: string }>(source, 'show server_version');
  return row?.server_version.split('.')[0] ?? '';
}

export async function dump(
  source: ConnectionSource,
): Promise<Pick<Snapshot, 'postgres' | 'tables' | 'sequences'>> {
  const shapes = await select<Omit<Table, 'rows'>>(
    source,
    `select c.oid::regclass::text as name, json_agg(json_build_object(
       'name', attname, 'type', format_type(atttypid, atttypmod), 'generated', attgenerated <> '') order by attnum) as columns
     from pg_class c join pg_attribute on attrelid = c.oid and attnum > 0 and not attisdropped
     where relkind = 'r' and relnamespace::regnamespace::text !~ '^(pg_|information_schema)'
     group by 1 order by 1`,
  );
  const tables: Table[] = [];
  for (const shape of shapes) tables.push({ ...shape, rows: await rowsOf(source, shape) });
  const sequences = await select<{ name: string; value: string }>(
    source,
    `select schemaname || '.' || sequencename as name, last_value::text as value from pg_sequences where last_value is not null`,
  );
  return { postgres: await postgresMajor(source), tables, sequences };
}

/** The migrations that the release had applied. */
export function migrationsOf({ tables }: Snapshot): string[] {
  return (tables.find(({ name }) => name === 'totem.migration')?.rows ?? []).map(([name]) =>
    readFileSync(new URL(`../../migrations/${name}`, import.meta.url), 'utf8'),
  );
}

/** Creates the release's tables in an empty database. */
export async function createTables(source: ConnectionSource, snapshot: Snapshot): Promise<void> {
  const connection = await source.acquire();
  try {
    await connection.exec(`create schema totem;
      create table totem.migration (name text primary key, sha256 text not null, applied_at timestamptz not null)`);
    for (const text of migrationsOf(snapshot)) await connection.exec(text);
  } finally {
    source.release(connection);
  }
}

/**
 * Rebuilds the released database: its tables unless they are there, then its rows with triggers off, as
 * pg_restore does. The rows include each migration's hash, so the next start refuses one that was edited since.
 */
export async function restore(source: ConnectionSource, snapshot: Snapshot): Promise<void> {
  const created = await select(source, `select 1 where to_regclass('totem.migration') is not null`);
  if (created.length === 0) await createTables(source, snapshot);
  const connection = await source.acquire();
  try {
    await connection.exec('begin; set local session_replication_role = replica');
    for (const { name, columns, rows } of snapshot.tables) {
      const stored = columns.map((column, rank) => ({ ...column, rank })).filter((one) => !one.generated);
      await connection.exec(`delete from ${name}`);
      await connection.query(
        `insert into ${name} (${stored.map((one) => `"${one.name}"`)}) overriding system value
         select ${stored.map((one) => `(r ->> ${one.rank})::${one.type}`)} from jsonb_array_elements($1::text::jsonb) r`,
        [JSON.stringify(rows)],
      );
    }
    for (const { name, value } of snapshot.sequences)
      await connection.exec(`select setval('${name}', ${value})`);
    await connection.exec('commit');
  } finally {
    source.release(connection);
  }
}
