import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { setImmediate } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { sha256 } from '#kit/base/ids.ts';
import { type Connection, type ConnectionSource, preparedMark } from '#kit/db/connection.ts';
import { migrate, migrationFiles } from '#kit/db/migrate.ts';
import { startEngine } from '#kit/db/pglite-engine.ts';
import { openPglite, type PgliteSource, pgliteSource } from '#kit/db/pglite-source.ts';
import { formerMajor } from '#kit/db/pglite-version.ts';
import { openServer } from '#kit/db/server-source.ts';
import { analyzeFilled, freshDatabase, postgresServer } from '../postgres/server.ts';
import { keptIn } from './example-cache.ts';
import { filesFolder } from './files-folder.ts';
import { atFixedDate, fixedDate } from './fixed-date.ts';

const cache = fileURLToPath(new URL('../../node_modules/.cache/totem/', import.meta.url));
const migrations = new URL('../../migrations/', import.meta.url);
/** A database of the server that the runner has migrated. */
const migratedTemplate = process.env['TOTEM_TEST_MIGRATED_DATABASE'];

type Load = (source: ConnectionSource) => Promise<void>;

const opened = new Map<string, Promise<ConnectionSource>>();
const sources: ConnectionSource[] = [];
let uploads: string | undefined;

/** The files that go with this process's databases. */
export function uploadsFolder(): string {
  uploads ??= filesFolder();
  return uploads;
}

/**
 * One migrated database of this name for the whole process, filled once by `load`: on a server under TOTEM_TEST_SERVER, else embedded.
 * `loaded` gives an archive of the embedded one that is filled already.
 */
export function testDatabase(
  name: string,
  load: Load,
  loaded?: () => Promise<string>,
): Promise<ConnectionSource> {
  const source = opened.get(name) ?? open(load, loaded);
  opened.set(name, source);
  return source;
}

async function open(load: Load, loaded?: () => Promise<string>): Promise<ConnectionSource> {
  const onServer = process.env['TOTEM_TEST_SERVER'];
  const source = onServer ? await openOnServer() : await openInThread(await (loaded ?? preparedArchive)());
  sources.push(source);
  if (keptIn) await migrate(source, fixedDate);
  await useGenericPlans(source);
  if (onServer || !loaded) await fill(source, load);
  return source;
}

/** Writes the archive of an embedded database that `load` has filled. */
export async function writeLoadedArchive(file: string, load: Load): Promise<void> {
  const source = await openInThread(await preparedArchive());
  try {
    await useGenericPlans(source);
    await fill(source, load);
    writeFileSync(file, await archiveOf(source));
  } finally {
    await source.close();
  }
}

async function archiveOf(source: PgliteSource): Promise<Uint8Array> {
  const connection = await source.acquire();
  // Otherwise each start replays all that was written.
  await connection.exec('checkpoint').finally(() => source.release(connection));
  return source.dump();
}

async function useGenericPlans(source: ConnectionSource): Promise<void> {
  const connection = await source.acquire();
  // Otherwise PostgreSQL plans each statement six times at least, which on small tables costs more than running it.
  await connection.exec('set plan_cache_mode = force_generic_plan').finally(() => source.release(connection));
}

async function fill(source: ConnectionSource, load: Load): Promise<void> {
  await load(source);
  await analyzeFilledTables(source);
}

/** What autovacuum does on a server. Without statistics the planner expects one row of each filter, and nests whole scans. */
export async function analyzeFilledTables(source: ConnectionSource): Promise<void> {
  const connection = await source.acquire();
  await connection.exec(analyzeFilled).finally(() => source.release(connection));
}

async function openOnServer(): Promise<ConnectionSource> {
  const server = await postgresServer();
  if (!server) throw new Error('the PostgreSQL server of the tests does not answer');
  const pool = openServer(await freshDatabase(server, migratedTemplate), { max: 1 });
  await migrate(pool, fixedDate);
  // Held to the end: the pool would close an idle connection, and its plans with it.
  const connection = await pool.acquire();
  // Stories repeat the same statements on small tables, where planning costs more than running.
  const query: Connection['query'] = (sql, parameters) =>
    connection.query(sql.length < 8_000 ? preparedMark + sql : sql, parameters);
  return {
    ...borrowed(pool, { ...connection, query }),
    close: async () => {
      pool.release(connection);
      await pool.close();
      await server.stop();
    },
  };
}

/** A migrated, empty database for a program served by this process: on the server if the runner prepared one, else embedded. */
export async function openForServing(): Promise<ConnectionSource> {
  const server = process.env['TOTEM_TEST_PREPARED_DATABASE'] ? await postgresServer() : null;
  if (!server) return openInThread(await preparedArchive());
  const pool = openServer(await freshDatabase(server, migratedTemplate));
  await migrate(pool, fixedDate);
  return { ...pool, close: () => pool.close().then(server.stop) };
}

/** The embedded database in memory and without its worker, which saves two thread switches for each statement. */
export async function openInThread(template: string): Promise<PgliteSource> {
  const answer = await keepingExitCode(() => startEngine({ folder: null, template, statementsKept: 5_000 }));
  return pgliteSource(async (request) => {
    // Timers and I/O run between statements, as they do with a worker.
    await setImmediate();
    return request.verb === 'close' ? keepingExitCode(() => answer(request)) : answer(request);
  });
}

/** Emscripten sets the exit code of the process when PostgreSQL starts or stops, which could hide a failed test. */
async function keepingExitCode<T>(work: () => Promise<T>): Promise<T> {
  const { exitCode } = process;
  return work().finally(() => {
    process.exitCode = exitCode ?? 0;
  });
}

/** The archive of a migrated empty database, made once per set of migrations. */
export async function preparedArchive(): Promise<string> {
  const names = await migrationFiles();
  const texts = await Promise.all(names.map((name) => readFile(new URL(name, migrations), 'utf8')));
  const key = sha256([await blankArchive(), ...texts].join('\n')).slice(0, 16);
  return cachedArchive(`template-${key}`, blankArchive, (source) => migrate(source, fixedDate));
}

/** The archive of a database without any table, made once per version of PGlite: creating one takes seconds. */
export async function blankArchive(): Promise<string> {
  const manifest = new URL('../package.json', import.meta.resolve('@electric-sql/pglite'));
  const { version } = JSON.parse(await readFile(manifest, 'utf8')) as { version: string };
  return cachedArchive(`blank-${version}`, async () => null);
}

/** The same as a folder, made by the PGlite of releases 0.1 to 0.11. */
export async function blankFormerFolder(): Promise<string> {
  const folder = `${cache}blank-postgresql-${formerMajor}`;
  if (existsSync(folder)) return folder;
  const unfinished = `${folder}.${process.pid}`;
  mkdirSync(unfinished, { recursive: true });
  const { PGlite } = await import('pglite-18');
  await keepingExitCode(async () => (await PGlite.create(unfinished)).close());
  if (existsSync(folder)) rmSync(unfinished, { recursive: true });
  else renameSync(unfinished, folder);
  return folder;
}

/** The archive that `fill` makes of `template`, kept under this name. */
export async function cachedArchive(
  name: string,
  template: () => Promise<string | null>,
  fill?: (source: ConnectionSource) => Promise<unknown>,
): Promise<string> {
  const file = `${cache}${name}.tar`;
  if (existsSync(file)) return file;
  mkdirSync(cache, { recursive: true });
  const source = await openPglite({ folder: null, template: await template() });
  try {
    await fill?.(source);
    const unfinished = `${file}.${process.pid}`;
    writeFileSync(unfinished, await archiveOf(source));
    renameSync(unfinished, file);
  } finally {
    await source.close();
  }
  return file;
}

/** Ends the databases, so that the test process can end. */
export async function closeTestDatabases(): Promise<void> {
  opened.clear();
  for (const source of sources.splice(0)) await source.close();
}

/** Lends a database's one connection inside a transaction that is always rolled back. */
export async function inSandbox<T>(
  base: ConnectionSource,
  work: (source: ConnectionSource) => Promise<T>,
): Promise<T> {
  const connection = await base.acquire();
  await connection.exec('begin');
  try {
    // A copy: what a story wraps around `query` ends with the story.
    return await work(borrowed(base, atFixedDate(connection)));
  } finally {
    await connection.exec('rollback');
    await vacuumGrownTables(connection).finally(() => base.release(connection));
  }
}

const vacuumed = new WeakMap<Connection, Map<string, bigint>>();

/** A rollback leaves dead rows, which every later story would read through. */
async function vacuumGrownTables(connection: Connection): Promise<void> {
  const before = vacuumed.get(connection) ?? new Map<string, bigint>();
  vacuumed.set(connection, before);
  const { rows } = await connection.query(
    `select oid::regclass::text as name, written from pg_class, lateral (select pg_stat_get_tuples_inserted(oid) + pg_stat_get_tuples_updated(oid)
       + pg_stat_get_xact_tuples_inserted(oid) + pg_stat_get_xact_tuples_updated(oid) as written) counted
     where relkind = 'r' and relnamespace <> 'pg_catalog'::regnamespace and written > 0`,
    [],
  );
  for (const { name, written } of rows as { name: string; written: bigint }[]) {
    if (written - (before.get(name) ?? 0n) < 300n) continue;
    await connection.exec(`vacuum ${name}`);
    before.set(name, written);
  }
}

/** The same connection for everybody, one at a time: a transaction of the program keeps the others waiting. */
export function borrowed(source: ConnectionSource, connection: Connection): ConnectionSource {
  const queue: (() => void)[] = [];
  let lent = false;
  return {
    kind: source.kind,
    acquire: async () => {
      if (lent) await new Promise<void>((resolve) => queue.push(resolve));
      lent = true;
      return connection;
    },
    release: () => {
      const next = queue.shift();
      if (next) next();
      else lent = false;
    },
    close: async () => {},
  };
}
