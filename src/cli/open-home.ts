import { join } from 'node:path';
import type { Settings } from '#app/settings.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { wallClock } from '#kit/dates/clock.ts';
import { type ConnectionSource, inTransaction } from '#kit/db/connection.ts';
import { type Database, openDatabase, readOnly } from '#kit/db/database.ts';
import { NoDatabase, UnfinishedRestore } from '#kit/db/database-error.ts';
import { lockFolder } from '#kit/db/folder-lock.ts';
import { appliedMigrations, isTemplateCopy, migrate, pendingMigrations } from '#kit/db/migrate.ts';
import { startMaintenance } from '#kit/db/pglite-maintenance.ts';
import { openSupervised, type SupervisedSource } from '#kit/db/pglite-supervisor.ts';
import { folderMajor, formerMajor } from '#kit/db/pglite-version.ts';
import { GuardedSource } from '#kit/db/restore-guard.ts';
import { createFolder } from '#kit/files/sync.ts';
import { loadTimeZone } from '#site/core/stored-settings.queries.ts';
import {
  createEmbedded,
  createFromTemplate,
  embeddedIn,
  finishMove,
  hasEmbedded,
  keepCopyBefore,
  openCopy,
  unfinishedRestoreIn,
} from './embedded-folder.ts';
import type { Io } from './io.ts';
import { commandWords } from './messages.ts';
import type { MoveStage } from './move-embedded.ts';

export interface Opened {
  readonly source: ConnectionSource;
  /** The same source, when it is the data folder's embedded database. */
  readonly supervised?: SupervisedSource | undefined;
  close(): Promise<void>;
}

/** The data this process works on: opened, locked if embedded, and migrated. */
export interface Home extends Opened {
  readonly database: Database;
  /** Migrations that were there before this opening. */
  readonly alreadyMigrated: number;
}

/** `detail` is the migration's file, the folder of the copy kept before migrating, or why a vacuum failed. */
export interface HomeStep {
  readonly step: 'opening' | MoveStage | 'copied' | 'migrating' | 'vacuumFailed';
  readonly detail: string | null;
  readonly isNewDatabase?: boolean;
}

export function sayStep({ step, detail }: HomeStep, lang: Lang): string {
  const w = inLang(commandWords, lang);
  const words = w[step];
  return typeof words === 'string' ? words : words(detail ?? '');
}

/** Prints each step, but one line for all the migrations of a new database. */
export function briefSteps(lang: Lang, print: (line: string) => void): (step: HomeStep) => void {
  let isCreating = false;
  return (step) => {
    if (!step.isNewDatabase || step.step === 'opening') print(sayStep(step, lang));
    if (step.isNewDatabase && !isCreating) print(commandWords.creating[lang]);
    isCreating = step.isNewDatabase === true;
  };
}

/**
 * Opens the database that the settings name, creates it if need be and brings it to this version. The embedded one is
 * locked first: throws `FolderInUse` when another process holds it.
 */
export async function openHome(settings: Settings, tell: (line: HomeStep) => void): Promise<Home> {
  if (settings.databaseUrl !== null) return migrated(await onServer(settings.databaseUrl), settings, tell);
  const { dataFolder } = settings;
  await createFolder(dataFolder);
  let created = false;
  const opened = await embedded(dataFolder, async () => {
    await moveIfFormer(dataFolder, tell);
    created = !hasEmbedded(dataFolder);
    tell({ step: 'opening', detail: null, isNewDatabase: created });
    if (!created) return;
    const copied = await createFromTemplate(dataFolder);
    if (copied === null) await createEmbedded(dataFolder, (source) => migrateTelling(source, tell));
    for (const detail of copied ?? []) tell({ step: 'migrating', detail, isNewDatabase: true });
  });
  const home = await migrated(opened, settings, tell);
  return created ? { ...home, alreadyMigrated: 0 } : home;
}

/** The same for a command that only reads: throws `NoDatabase` and creates nothing. */
export async function openExistingHome(settings: Settings, io: Pick<Io, 'lang' | 'err'>): Promise<Home> {
  const move = (): Promise<void> =>
    moveIfFormer(settings.dataFolder, (step) => io.err(sayStep(step, io.lang)));
  return migrated(await openAsItIs(settings, move), settings, () => {});
}

/** An existing database, without migrating it. */
export async function openAsItIs(
  { databaseUrl, dataFolder }: Settings,
  onceLocked: () => Promise<void> = async () => {},
): Promise<Opened> {
  if (databaseUrl === null) {
    if (!hasEmbedded(dataFolder) && !unfinishedRestoreIn(dataFolder)) throw new NoDatabase(dataFolder);
    return embedded(dataFolder, onceLocked);
  }
  const opened = await onServer(databaseUrl);
  return closingOnError(opened.close, async () => {
    if ((await inTransaction(opened.source, appliedMigrations)).size === 0)
      throw new NoDatabase('DATABASE_URL');
    return opened;
  });
}

/** Runs `work` while no other process does on this database: two first starts would both install the example. */
export function oneAtATime<T>({ source }: Pick<Home, 'source'>, work: () => Promise<T>): Promise<T> {
  // The embedded database's folder is locked already, and it has no second connection.
  if (source.kind === 'pglite') return work();
  return inTransaction(source, async (connection) => {
    await connection.exec(
      'set local idle_in_transaction_session_timeout = 0; select pg_advisory_xact_lock(20140130)',
    );
    return work();
  });
}

async function onServer(url: string): Promise<Opened> {
  const source = new GuardedSource((await import('#kit/db/server-source.ts')).openServer(url));
  return { source, close: () => source.close() };
}

async function isFormer(dataFolder: string): Promise<boolean> {
  return (await folderMajor(embeddedIn(dataFolder))) === formerMajor;
}

async function moveIfFormer(dataFolder: string, tell: (line: HomeStep) => void): Promise<void> {
  if (!(await isFormer(dataFolder))) return;
  const { moveEmbedded } = await import('./move-embedded.ts');
  const kept = await moveEmbedded(
    dataFolder,
    (source) => migrateTelling(source, tell),
    (step) => tell({ step, detail: null }),
  );
  tell({ step: 'copied', detail: kept });
}

async function embedded(dataFolder: string, onceLocked: () => Promise<void>): Promise<Opened> {
  const unlock = await lockFolder(dataFolder);
  return closingOnError(unlock, async () => {
    const unfinished = unfinishedRestoreIn(dataFolder);
    if (unfinished) throw new UnfinishedRestore(unfinished);
    await finishMove(dataFolder);
    await onceLocked();
    // A backup leaves it as it is, for the earlier release.
    if (await isFormer(dataFolder)) {
      const copy = await openCopy(dataFolder);
      return { source: copy.source, close: () => copy.close().finally(unlock) };
    }
    const source = await openSupervised({
      folder: embeddedIn(dataFolder),
      reserveFile: join(dataFolder, 'disk-reserve'),
    });
    return { source, supervised: source, close: () => source.close().finally(unlock) };
  });
}

function migrated(
  { source, supervised, close }: Opened,
  { dataFolder }: Settings,
  tell: (line: HomeStep) => void,
): Promise<Home> {
  return closingOnError(close, async () => {
    const applied = await inTransaction(source, appliedMigrations);
    const [next] = await pendingMigrations(applied);
    const isCopy = applied.size > 0 && (await inTransaction(source, isTemplateCopy));
    if (next && !isCopy && applied.size > 0 && source.kind === 'pglite')
      tell({ step: 'copied', detail: await keepCopyBefore(next, dataFolder, source) });
    const alreadyMigrated = next || isCopy ? await migrateTelling(source, tell) : applied.size;
    const database = openDatabase(source);
    await loadTimeZone({ db: readOnly(database) });
    if (source.kind === 'server') return { source, database, alreadyMigrated, close };
    const stop = startMaintenance(source, (error) => tell({ step: 'vacuumFailed', detail: String(error) }));
    return { source, supervised, database, alreadyMigrated, close: () => stop().then(close) };
  });
}

/** Answers how many migrations were there already. */
async function migrateTelling(source: ConnectionSource, tell: (line: HomeStep) => void): Promise<number> {
  const { already } = await migrate(source, wallClock(), (file, isNewDatabase) =>
    tell({ step: 'migrating', detail: file, isNewDatabase }),
  );
  return already;
}

async function closingOnError<T>(close: () => Promise<void>, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    await close();
    throw error;
  }
}
