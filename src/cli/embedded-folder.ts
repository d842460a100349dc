// The embedded database's folder: created whole or not at all, and copied while it is open. The caller holds the data folder's lock.
import { randomUUID } from 'node:crypto';
import { constants, existsSync, readdirSync } from 'node:fs';
import { copyFile, mkdir, readdir, rename, rm, rmdir, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { wallClock } from '#kit/dates/clock.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { minimumFreeBytes, requireFreeBytes } from '#kit/db/disk-space.ts';
import { migrationFiles } from '#kit/db/migrate.ts';
import { openPgliteApart } from '#kit/db/pglite-source.ts';
import { formerMajor } from '#kit/db/pglite-version.ts';
import { createFolder, renameSynced, syncTree } from '#kit/files/sync.ts';

/** A new database with the example and its reserve file, then the space that writes need. */
const firstStartBytes = 136_000_000 + minimumFreeBytes;

export function embeddedIn(dataFolder: string): string {
  return join(dataFolder, 'database');
}

export function hasEmbedded(dataFolder: string): boolean {
  const folder = embeddedIn(dataFolder);
  return existsSync(folder) ? readdirSync(folder).length > 0 : existsSync(movedIn(dataFolder));
}

export async function embeddedBytes(dataFolder: string): Promise<number> {
  const folder = embeddedIn(dataFolder);
  let bytes = 0;
  for (const name of await readdir(folder, { recursive: true }).catch(() => []))
    bytes += (await stat(join(folder, name)).catch(() => null))?.size ?? 0;
  return bytes;
}

/** Opening a database writes to it, so this opens a copy of the closed one. `close` deletes the copy. */
export async function openCopy(
  dataFolder: string,
): Promise<{ source: ConnectionSource; close(): Promise<void> }> {
  const folder = `${embeddedIn(dataFolder)}.unfinished-${randomUUID()}`;
  const remove = (): Promise<void> => rm(folder, { recursive: true, force: true });
  try {
    await copyTree(embeddedIn(dataFolder), folder);
    const source = await openPgliteApart({ folder, template: null, unsynced: true, isSmallHost: true });
    return { source, close: () => source.close().finally(remove) };
  } catch (error) {
    await remove();
    throw error;
  }
}

/** A whole and verified database, about to replace that of the former PostgreSQL. */
function movedIn(dataFolder: string): string {
  return join(dataFolder, 'database.moved');
}

/** Followed by the time of the move, in milliseconds. Not under `backups`, which may be on another disk. */
const formerPrefix = `database.postgresql-${formerMajor}-`;

/** Puts the folder that `write` makes in the place of the database, and answers that one's new name. */
export async function replaceFormer(
  dataFolder: string,
  write: (folder: string) => Promise<void>,
): Promise<string> {
  await deleteUnfinished(embeddedIn(dataFolder));
  // The earlier release may have written since this one was made.
  await rm(movedIn(dataFolder), { recursive: true, force: true });
  await inOneStep(movedIn(dataFolder), write);
  const kept = join(dataFolder, formerPrefix + wallClock().getTime());
  await renameSynced(embeddedIn(dataFolder), kept);
  await finishMove(dataFolder);
  return kept;
}

/** Also for a process that was killed between the two renamings. */
export async function finishMove(dataFolder: string): Promise<void> {
  if (!existsSync(embeddedIn(dataFolder)) && existsSync(movedIn(dataFolder)))
    await renameSynced(movedIn(dataFolder), embeddedIn(dataFolder));
}

/** Creates the database as a copy of the template, and answers the migrations that it has. Null if the template does not fit. */
export async function createFromTemplate(dataFolder: string): Promise<string[] | null> {
  const { templateMigrations, unpackTemplate } = await import('#kit/db/pglite-template.ts');
  const migrations = await templateMigrations();
  if (migrations === null) return null;
  const folder = embeddedIn(dataFolder);
  await inOneStep(folder, async (unfinished) => {
    requireFreeBytes(dataFolder, firstStartBytes);
    await unpackTemplate(unfinished);
    if (existsSync(folder)) await rmdir(folder);
  });
  return migrations;
}

/** Creates the database under another name, lets `fill` write without syncing, then syncs it once and renames it. */
export async function createEmbedded<T>(
  dataFolder: string,
  fill: (source: ConnectionSource) => Promise<T>,
): Promise<T> {
  const folder = embeddedIn(dataFolder);
  return inOneStep(folder, async (unfinished) => {
    const result = await fillNew(dataFolder, unfinished, fill);
    if (existsSync(folder)) await rmdir(folder);
    return result;
  });
}

const restorePrefix = 'database.unfinished-restore-';

/** The same for a restore, which replaces the database if there is one. If it is killed, its folder is left to say so. */
export function restoreEmbedded<T>(
  dataFolder: string,
  fill: (source: ConnectionSource) => Promise<T>,
): Promise<T> {
  return inOneStep(
    embeddedIn(dataFolder),
    (unfinished) => fillNew(dataFolder, unfinished, fill),
    restorePrefix,
  );
}

export function unfinishedRestoreIn(dataFolder: string): string | null {
  const name = existsSync(dataFolder) && readdirSync(dataFolder).find((one) => one.startsWith(restorePrefix));
  return name ? join(dataFolder, name) : null;
}

async function fillNew<T>(
  dataFolder: string,
  folder: string,
  fill: (source: ConnectionSource) => Promise<T>,
): Promise<T> {
  requireFreeBytes(dataFolder, firstStartBytes);
  await mkdir(folder, { mode: 0o700 });
  const source = await openPgliteApart({ folder, template: null, unsynced: true });
  return fill(source)
    .finally(() => source.close())
    .catch((error: unknown) => {
      // A crash for lack of space does not say its cause.
      requireFreeBytes(dataFolder, minimumFreeBytes);
      throw error;
    });
}

/** Copies the open database's files to a new folder. Statements wait meanwhile. */
export async function copyEmbedded(dataFolder: string, source: ConnectionSource, to: string): Promise<void> {
  const connection = await source.acquire();
  try {
    await connection.exec('checkpoint');
    await copyTree(embeddedIn(dataFolder), to);
  } finally {
    source.release(connection);
  }
}

/**
 * Keeps a copy of the database as it is before this migration, and answers its folder. It is a copy of the files, which the
 * earlier program opens as it is.
 */
export async function keepCopyBefore(
  migration: string,
  dataFolder: string,
  source: ConnectionSource,
): Promise<string> {
  await createFolder(join(dataFolder, 'backups'));
  const folder = join(dataFolder, 'backups', `before-${migration.replace(/\.sql$/, '')}`);
  await inOneStep(folder, async (unfinished) => {
    await copyEmbedded(dataFolder, source, unfinished);
    await rm(folder, { recursive: true, force: true });
  });
  return folder;
}

const copyKeptMs = 35 * 86_400_000;

/** These copies hold people who have been erased since, so they expire like backups. */
export async function deleteOldUpgradeCopies(dataFolder: string, now: Date): Promise<void> {
  const oldest = now.getTime() - copyKeptMs;
  for (const name of existsSync(dataFolder) ? await readdir(dataFolder) : [])
    if (name.startsWith(formerPrefix) && Number(name.slice(formerPrefix.length)) < oldest)
      await rm(join(dataFolder, name), { recursive: true, force: true });
  const folder = join(dataFolder, 'backups');
  for (const name of existsSync(folder) ? await readdir(folder) : []) {
    const [, migration, unfinished] = /^before-([\w-]+)(\.unfinished-[\w-]+)?$/.exec(name) ?? [];
    if (!migration || !(await migrationFiles()).includes(`${migration}.sql`)) continue;
    const copy = join(folder, name);
    if (unfinished || (await stat(copy)).mtimeMs < oldest) await rm(copy, { recursive: true, force: true });
  }
}

async function deleteUnfinished(folder: string): Promise<void> {
  for (const name of await readdir(dirname(folder)))
    if (name.startsWith(`${basename(folder)}.unfinished-`))
      await rm(join(dirname(folder), name), { recursive: true, force: true, maxRetries: 3 });
}

async function inOneStep<T>(
  folder: string,
  write: (unfinished: string) => Promise<T>,
  ownPrefix?: string,
): Promise<T> {
  const prefix = `${basename(folder)}.unfinished-`;
  await deleteUnfinished(folder);
  // A new name each time: the child of a killed process may still be writing to the last one.
  const unfinished = join(dirname(folder), (ownPrefix ?? prefix) + randomUUID());
  const replaced = join(dirname(folder), prefix + randomUUID());
  try {
    const result = await write(unfinished);
    await syncTree(unfinished);
    if (existsSync(folder)) await rename(folder, replaced);
    await renameSynced(unfinished, folder);
    await rm(replaced, { recursive: true, force: true });
    return result;
  } finally {
    await rm(unfinished, { recursive: true, force: true });
  }
}

/** `fs.cp` copies one file at a time, and the site waits for this. */
async function copyTree(from: string, to: string): Promise<void> {
  await mkdir(to, { mode: 0o700 });
  const entries = await readdir(from, { withFileTypes: true });
  const copies = await Promise.allSettled(
    entries.map((entry) => {
      const [source, target] = [join(from, entry.name), join(to, entry.name)];
      return entry.isDirectory()
        ? copyTree(source, target)
        : copyFile(source, target, constants.COPYFILE_FICLONE);
    }),
  );
  for (const copy of copies) if (copy.status === 'rejected') throw copy.reason;
}
