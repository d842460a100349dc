import { rm } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { deletionMs } from '#journal/public.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Connection, ConnectionSource } from '#kit/db/connection.ts';
import { appliedMigrations, pendingMigrations } from '#kit/db/migrate.ts';
import { linesOf, portableSettings, sequencesOf, tablesOf } from '#kit/db/table-dump.ts';
import { schemasOf } from '#kit/db/table-load.ts';
import type { FileStore } from '#kit/files/file-store.ts';
import { hashOf, temporaryCopy } from '#kit/files/temporary-file.ts';
import { totemVersion } from '../version.ts';
import {
  type ArchiveTarget,
  type Entry,
  formatVersion,
  inMemoryBytesMax,
  type Manifest,
  manifestName,
  signingKeysName,
  writeArchive,
} from './archive.ts';
import { type ExpectedFiles, expectedFiles, missingAmong } from './expected-files.ts';

export interface BackupReport {
  rows: number;
  files: number;
  /** Hashes of the files that the database names and the store lacks, and of those whose bytes are damaged. */
  readonly missing: Set<string>;
}

interface BackupContext extends Pick<Ctx, 'files' | 'now' | 'data'> {
  /** The key file's text, for a backup that is encrypted. */
  readonly signingKeys?: string | null | undefined;
}

const attemptsMax = 3;

/**
 * An import, an erasure or the retention task may delete a file between the reading of the rows and the copy of the files. The backup
 * is then taken again, since later rows record the deletion. A file that is absent twice is lost.
 * `reopen` gives the database as it is by then.
 */
export async function writeBackup(
  target: ArchiveTarget,
  first: ConnectionSource,
  reopen: () => Promise<ConnectionSource>,
  ctx: BackupContext,
): Promise<BackupReport> {
  let earlier = new Set<string>();
  for (let attempt = 1; ; attempt += 1) {
    const source = attempt === 1 ? first : await reopen();
    const { report, absent, expected } = await writeOnce(target, source, ctx);
    const isSettled = absent.length <= expected.acceptedLoss || absent.every((hash) => earlier.has(hash));
    if (isSettled || attempt === attemptsMax) {
      for (const hash of missingAmong(absent, expected)) report.missing.add(hash);
      return report;
    }
    earlier = new Set(absent);
    if (typeof target === 'string') await rm(target);
    if (absent.some((hash) => !expected.inUse.has(hash))) await sleep(deletionMs);
  }
}

/**
 * Writes the database as of one instant, then the store's files. A file is stored before the row that names it is
 * committed, so a list taken after that instant has all but those deleted since.
 */
async function writeOnce(
  target: ArchiveTarget,
  source: ConnectionSource,
  { files, now, data, signingKeys }: BackupContext,
): Promise<{ report: BackupReport; absent: string[]; expected: ExpectedFiles }> {
  const report: BackupReport = { rows: 0, files: 0, missing: new Set() };
  const seen = new Set<string>();
  let read: ExpectedFiles | undefined;
  async function* entries(): AsyncGenerator<Entry> {
    // The store is not asked while the connection is held: on a small host, it is the site's only one.
    const listed = files.mayBeShared ? new Set<string>(await Readable.from(files.list()).toArray()) : null;
    const foreign = new Set<string>();
    const connection = await source.acquire();
    try {
      await connection.exec(`begin isolation level repeatable read read only; ${portableSettings}`);
      read = await expectedFiles(connection, source.kind, data);
      for (const hash of listed ?? []) if (!read.all.has(hash)) foreign.add(hash);
      for await (const entry of databaseEntries(connection, now(), report)) {
        dropNamed(foreign, entry);
        yield entry;
      }
    } finally {
      await connection.exec('rollback').finally(() => source.release(connection));
    }
    const { all } = read;
    const isOwn = (hash: string): boolean =>
      !listed || all.has(hash) || (listed.has(hash) && !foreign.has(hash));
    yield* fileEntries(files, Readable.from(files.list()).filter(isOwn), report, seen);
    if (signingKeys) yield { name: signingKeysName, bytes: Buffer.from(signingKeys) };
  }
  await writeArchive(target, entries());
  const expected = present(read, 'the rows are read before the archive ends');
  return { report, expected, absent: [...expected.all].filter((hash) => !seen.has(hash)) };
}

/** A file that any row names is this site's, even if no declaration says so. */
function dropNamed(foreign: Set<string>, { bytes }: Entry): void {
  if (foreign.size === 0) return;
  for (const [hash] of bytes.toString().matchAll(/[0-9a-f]{64}/g)) foreign.delete(hash);
}

export async function* databaseEntries(
  connection: Connection,
  now: Date,
  report: Pick<BackupReport, 'rows'>,
): AsyncGenerator<Entry> {
  const migrations = await appliedMigrations(connection);
  // Throws on a newer database, whose schemas this program may not know.
  await pendingMigrations(migrations);
  const schemas = await schemasOf([...migrations.keys()]);
  const tables = await tablesOf(connection, schemas);
  const manifest: Manifest = {
    format: formatVersion,
    createdAt: now.toISOString(),
    version: totemVersion(),
    migrations: Object.fromEntries(migrations),
    tables,
    sequences: await sequencesOf(connection, schemas),
  };
  yield { name: manifestName, bytes: Buffer.from(JSON.stringify(manifest, null, 1)) };
  for (const table of tables) {
    let part = 0;
    for await (const lines of linesOf(connection, table)) {
      report.rows += lines.length;
      yield {
        name: `tables/${table.name}/${String(++part).padStart(6, '0')}`,
        bytes: Buffer.from(lines.join('')),
      };
    }
  }
}

async function* fileEntries(
  store: FileStore,
  hashes: Iterable<string> | AsyncIterable<string>,
  report: BackupReport,
  seen: Set<string>,
): AsyncGenerator<Entry> {
  for await (const hash of hashes) {
    const stream = await store.get(hash);
    if (stream === null) continue;
    seen.add(hash);
    // Copied first: an entry states its size, and a damaged file is left out.
    const file = await temporaryCopy(stream);
    try {
      if ((await hashOf(file)) !== hash) {
        report.missing.add(hash);
        continue;
      }
      report.files += 1;
      yield { name: `files/${hash}`, bytes: file.size > inMemoryBytesMax ? file : file.read(0, file.size) };
    } finally {
      await file.close();
    }
  }
}
