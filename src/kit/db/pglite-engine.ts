import { readFile } from 'node:fs/promises';
import { PGlite } from '@electric-sql/pglite';
import { btree_gist } from '@electric-sql/pglite/contrib/btree_gist';
import { pg_trgm } from '@electric-sql/pglite/contrib/pg_trgm';
import { unaccent } from '@electric-sql/pglite/contrib/unaccent';
import { SyncedFolder } from './pglite-disk.ts';
import type { WorkerAnswer, WorkerOptions, WorkerRequest } from './pglite-messages.ts';
import { querySnapshot } from './pglite-snapshot.ts';
import { PreparedStatements } from './pglite-statements.ts';
import { boundedTimers } from './pglite-timers.ts';
import { folderMajor, formerMajor } from './pglite-version.ts';

const int8 = 20;
const date = 1082;
/** The exit status with which PGlite reports an ordinary SQL error. */
const statementFailed = 100;

/** PostgreSQL's memory never shrinks, and each prepared statement keeps its plan there. */
const smallHostStatements = 200;

const settings = [
  // The default, `fdatasync`, never reaches the file layer.
  'wal_sync_method=fsync',
  // Emscripten's `posix_fallocate` takes no disk space, so a full disk would only show later, during a read.
  'file_extend_method=write_zeros',
];

const current = { PGlite, extensions: { unaccent, pg_trgm, btree_gist } };

/** The two packages have the same interface, in types that TypeScript keeps apart. */
async function formerPackage(): Promise<typeof current> {
  const extensions = {
    unaccent: (await import('pglite-18/contrib/unaccent')).unaccent,
    pg_trgm: (await import('pglite-18/contrib/pg_trgm')).pg_trgm,
    btree_gist: (await import('pglite-18/contrib/btree_gist')).btree_gist,
  };
  return { PGlite: (await import('pglite-18')).PGlite, extensions } as unknown as typeof current;
}

/** Starts the embedded database in this thread. Requests are answered one at a time, in order. `onCrash` must end the thread. */
export async function startEngine(
  options: WorkerOptions,
  onCrash?: () => never,
): Promise<(request: WorkerRequest) => Promise<WorkerAnswer>> {
  const template = options.template ? new Blob([await readFile(options.template)]) : undefined;
  const synced = options.unsynced || options.folder === null ? null : new SyncedFolder(options.folder);
  // Resident from the start, and the system caches the same files. The default is 128 MB.
  const buffers = `shared_buffers=${options.isSmallHost ? 16 : 48}MB`;
  const isFormer = options.folder !== null && (await folderMajor(options.folder)) === formerMajor;
  const engine = isFormer ? await formerPackage() : current;
  const database = await engine.PGlite.create({
    dataDir: options.folder ?? 'memory://',
    ...(synced ? { fs: synced } : {}),
    startParams: [
      // `-F` turns `fsync` off.
      ...engine.PGlite.defaultStartParams.filter((one) => one !== '-F' || !synced),
      ...[...settings, buffers].flatMap((setting) => ['-c', setting]),
    ],
    extensions: { ...engine.extensions, boundedTimers },
    // Both drivers must read these the same way: a bigint, and a civil date that no time zone can shift.
    parsers: { [int8]: (text: string) => BigInt(text), [date]: (text: string) => text },
    ...(template ? { loadDataDir: template } : {}),
  });
  if (options.shared) synced?.supervise(options.shared);
  if (onCrash) reportCrashes(database, onCrash);
  const kept = options.statementsKept ?? (options.isSmallHost ? smallHostStatements : undefined);
  const statements = new PreparedStatements(database, kept);
  let last: Promise<unknown> = Promise.resolve();
  return (request) => {
    const answered = last.then(() => answer(database, statements, request));
    last = answered;
    return answered;
  };
}

/** When PostgreSQL aborts or exits, PGlite ignores the exception and calls its main loop again, for ever. */
function reportCrashes({ Module: postgres }: PGlite, onCrash: () => never): void {
  const loopOnce = postgres._PostgresMainLoopOnce;
  postgres._PostgresMainLoopOnce = () => {
    try {
      loopOnce();
    } catch (error) {
      const { name, status } = error as { name?: string; status?: number };
      if (name === 'RuntimeError' || (name === 'ExitStatus' && status !== statementFailed)) onCrash();
      throw error;
    }
  };
}

async function answer(
  database: PGlite,
  statements: PreparedStatements,
  request: WorkerRequest,
): Promise<WorkerAnswer> {
  try {
    if (request.verb === 'query')
      return { id: request.id, ...(await statements.query(request.sql, request.parameters)) };
    if (request.verb === 'snapshot')
      return { id: request.id, ...(await querySnapshot(statements, request.sql, request.parameters)) };
    if (request.verb === 'exec') await statements.exec(request.sql);
    if (request.verb === 'copy')
      await database.query(`copy ${request.target} from '/dev/blob'`, [], {
        blob: new Blob([request.rows]),
      });
    if (request.verb === 'close') await database.close();
    if (request.verb === 'dump') {
      const archive = await database.dumpDataDir('none');
      return { id: request.id, rows: [new Uint8Array(await archive.arrayBuffer())], affectedRows: 0 };
    }
    return { id: request.id, rows: [], affectedRows: 0 };
  } catch (error) {
    return { id: request.id, error: describe(error) };
  }
}

/** Errors lose their fields when they cross threads: carry the ones that name a constraint. */
function describe(error: unknown): { message: string; code: string | null; constraint: string | null } {
  const fields = error as { message?: string; code?: string; constraint?: string };
  return {
    message: fields.message ?? String(error),
    code: fields.code ?? null,
    constraint: fields.constraint ?? null,
  };
}
