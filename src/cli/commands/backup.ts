import { rm, stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { dataDeclarations } from '#app/data.ts';
import type { Settings } from '#app/settings.ts';
import { inLang } from '#kit/base/i18n.ts';
import { wallClock } from '#kit/dates/clock.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { FolderInUse } from '#kit/db/folder-lock.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { createFolder, renameSynced, syncFile } from '#kit/files/sync.ts';
import { fileStoreOf } from '../adapters.ts';
import { readArchive } from '../backup/archive.ts';
import { backupWords } from '../backup/messages.ts';
import { removeAbandoned, removeWhenStopped, unfinishedPath } from '../backup/unfinished-file.ts';
import { writeBackup } from '../backup/write-backup.ts';
import { askForSnapshot } from '../control.ts';
import { placeOfFiles } from '../file-store-checks.ts';
import { type ExitCode, fail, type Io } from '../io.ts';
import { type Opened, openAsItIs } from '../open-home.ts';

/** `totem backup --out FILE`. The file gets its name once it is whole and on disk. It does not migrate the database. */
export async function backupCommand(settings: Settings, io: Io, out: string | null): Promise<ExitCode> {
  const w = inLang(backupWords, io.lang);
  if (!out) return fail(io, 2, 'BAD_OPTIONS', w.outNeeded);
  const file = resolve(out);
  if (!(await mayReplace(file))) return fail(io, 3, 'FILE_EXISTS', w.outTaken(file));
  let opened: Opened | null = await openOrSnapshot(settings);
  const reopen = async (): Promise<ConnectionSource> => {
    await opened?.close();
    opened = null;
    opened = await openOrSnapshot(settings);
    return opened.source;
  };
  const unfinished = unfinishedPath(file);
  const stopListening = removeWhenStopped(unfinished);
  try {
    await createFolder(dirname(file));
    await removeAbandoned(file, wallClock());
    const { rows, files, missing } = await writeBackup(unfinished, opened.source, reopen, {
      files: fileStoreOf(settings),
      now: wallClock,
      data: dataDeclarations,
    });
    await syncFile(unfinished);
    const [first] = missing;
    // Under another name, so that it never replaces a complete backup.
    const name = first ? `${file}.incomplete` : file;
    await renameSynced(unfinished, name);
    if (first)
      return fail(io, 1, 'FILES_MISSING', w.incomplete(name, placeOfFiles(settings), missing.size, first));
    io.out(io.json ? JSON.stringify({ file, rows, files }) : w.written(file, rows, files));
    return 0;
  } catch (error) {
    await rm(unfinished, { force: true }).catch(() => {});
    return fail(io, 1, 'FAILED', w.backupFailed((error as Error).message));
  } finally {
    stopListening();
    await opened?.close();
  }
}

/** Nothing there, an empty file, or an earlier backup. */
async function mayReplace(file: string): Promise<boolean> {
  const found = await stat(file).catch(() => null);
  if (!found) return true;
  if (!found.isFile()) return false;
  if (found.size === 0) return true;
  const entries = readArchive(file);
  return entries.next().then(
    () => entries.return(null).then(() => true),
    () => false,
  );
}

/** The embedded database has one connection: a running server only copies its files, and the copy is read here. */
async function openOrSnapshot(settings: Settings): Promise<Opened> {
  try {
    return await openAsItIs(settings);
  } catch (error) {
    const snapshot = error instanceof FolderInUse ? await askForSnapshot(settings.dataFolder) : null;
    if (!snapshot) throw error;
    const source = await openPglite({ folder: snapshot.folder, template: null, unsynced: true });
    return { source, close: () => source.close().finally(snapshot.release) };
  }
}
