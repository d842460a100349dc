// Moves the embedded database from the former PostgreSQL to this one, through the archive of a backup. No row is changed.
import { hash } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { wallClock } from '#kit/dates/clock.ts';
import { type Connection, type ConnectionSource, inTransaction } from '#kit/db/connection.ts';
import { MigrationFailed, NewerDatabase } from '#kit/db/database-error.ts';
import { minimumFreeBytes, requireFreeBytes } from '#kit/db/disk-space.ts';
import { appliedMigrations } from '#kit/db/migrate.ts';
import { openPgliteApart } from '#kit/db/pglite-source.ts';
import { unpackTemplate } from '#kit/db/pglite-template.ts';
import { TooLittleMemory } from '#kit/db/pglite-version.ts';
import { linesOf, portableSettings, sequencesOf } from '#kit/db/table-dump.ts';
import { type RunStep, schemasOf } from '#kit/db/table-load.ts';
import { type Manifest, writeArchive } from './backup/archive.ts';
import { checkBackup, restoreBackup } from './backup/restore-backup.ts';
import { databaseEntries } from './backup/write-backup.ts';
import { embeddedBytes, openCopy, replaceFormer } from './embedded-folder.ts';
import { hostBytes } from './memory-watch.ts';

export type MoveStage = 'reading' | 'writing' | 'comparing';

const neededMegabytes = 320;
/** For the template, and for the log of the migrations. */
const newDatabaseBytes = 80_000_000;

/**
 * Answers the folder in which the former database is kept. The new one is migrated by `upgrade` before it takes that one's place,
 * so the earlier release still opens the data folder after any failure. The caller holds the lock.
 */
export async function moveEmbedded(
  dataFolder: string,
  upgrade: (source: ConnectionSource) => Promise<unknown>,
  tell: (stage: MoveStage) => void,
): Promise<string> {
  const megabytes = Math.floor(hostBytes() / 2 ** 20);
  if (megabytes < neededMegabytes) throw new TooLittleMemory(megabytes, neededMegabytes);
  return replaceFormer(dataFolder, async (folder) => {
    // The rows are written three times: in the archive, in the new tables and in their log.
    requireFreeBytes(dataFolder, 2 * (await embeddedBytes(dataFolder)) + newDatabaseBytes + minimumFreeBytes);
    const archive = `${folder}.tar.gz`;
    try {
      tell('reading');
      const { manifest, sums } = await readFormer(dataFolder, archive);
      tell('writing');
      await unpackTemplate(folder);
      const source = await openPgliteApart({ folder, template: null, unsynced: true, isSmallHost: true });
      try {
        const runStep = stepsOn(source);
        await runStep((connection) => dropLaterTemplate(connection, manifest));
        await restoreBackup(archive, manifest, runStep, null);
        tell('comparing');
        for (const [name, sum] of await runStep((connection) => checksums(connection, manifest)))
          if (sum !== sums.get(name)) throw new Error(`the copy of ${name} differs from the original`);
        await upgrade(source);
      } finally {
        await source.close();
      }
    } catch (cause) {
      // A crash for lack of space does not say its cause.
      requireFreeBytes(dataFolder, minimumFreeBytes);
      if (cause instanceof NewerDatabase) throw cause;
      throw new MigrationFailed((cause as Error).message, { cause });
    } finally {
      await rm(archive, { force: true });
    }
  });
}

async function readFormer(
  dataFolder: string,
  archive: string,
): Promise<{ manifest: Manifest; sums: Map<string, bigint | string> }> {
  const { source, close } = await openCopy(dataFolder);
  return stepsOn(source)(async (connection) => {
    await writeArchive(archive, databaseEntries(connection, wallClock(), { rows: 0 }));
    const manifest = await checkBackup(archive);
    return { manifest, sums: await checksums(connection, manifest) };
  }).finally(close);
}

function stepsOn(source: ConnectionSource): RunStep {
  return (work) => inTransaction(source, work, `begin; ${portableSettings}`);
}

/** The template is emptied if it has migrations that the rows have not been through. Creating a database takes more memory. */
async function dropLaterTemplate(connection: Connection, { migrations }: Manifest): Promise<void> {
  const applied = await appliedMigrations(connection);
  if ([...applied].every(([name, sha256]) => migrations[name] === sha256)) return;
  await connection.exec(`drop schema ${await schemasOf([...applied.keys()])} cascade`);
}

/** The sequences, and a sum for each table that does not depend on the order of its rows. */
async function checksums(connection: Connection, manifest: Manifest): Promise<Map<string, bigint | string>> {
  const sequences = await sequencesOf(connection, await schemasOf(Object.keys(manifest.migrations)));
  const sums = new Map<string, bigint | string>();
  for (const name of Object.keys(manifest.sequences)) sums.set(name, sequences[name] ?? '');
  for (const table of manifest.tables) {
    let sum = 0n;
    for await (const lines of linesOf(connection, table))
      for (const line of lines) sum += BigInt(`0x${hash('sha256', line)}`);
    sums.set(table.name, sum);
  }
  return sums;
}
