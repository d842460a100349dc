import { existsSync } from 'node:fs';
import type { Settings } from '#app/settings.ts';
import { inLang } from '#kit/base/i18n.ts';
import { wallClock } from '#kit/dates/clock.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { FolderInUse, lockFolder } from '#kit/db/folder-lock.ts';
import { migrate } from '#kit/db/migrate.ts';
import { createFolder } from '#kit/files/sync.ts';
import { fileStoreOf, keyFileOf } from '../adapters.ts';
import { type ArchiveSource, BadBackup, type Manifest } from '../backup/archive.ts';
import { backupWords } from '../backup/messages.ts';
import { checkBackup, type RestoreReport, restoreBackup, TargetNotEmpty } from '../backup/restore-backup.ts';
import { newestInBucket, openBackup } from '../backup/restore-source.ts';
import { createEmbedded, hasEmbedded } from '../embedded-folder.ts';
import { type ExitCode, fail, type Io } from '../io.ts';

export interface RestoreCall {
  /** The file of the private key, for an encrypted backup. */
  readonly identity: string | null;
  readonly fromBucket: boolean;
}

/** `totem restore FILE`: checks the whole file, then fills a new data folder or an empty server database and migrates it. */
export async function restoreCommand(
  settings: Settings,
  io: Io,
  args: readonly string[],
  { identity, fromBucket }: RestoreCall,
): Promise<ExitCode> {
  const w = inLang(backupWords, io.lang);
  const bucket = (fromBucket && settings.backup?.s3) || null;
  if (fromBucket && !bucket) return fail(io, 2, 'BAD_OPTIONS', w.bucketNeeded);
  const newest =
    bucket && args.length === 0 ? await newestInBucket(bucket).catch((error: Error) => error) : null;
  if (newest instanceof Error)
    return fail(io, 2, 'UNREADABLE', w.UNREADABLE('TOTEM_BACKUP_S3_BUCKET', newest.message));
  if (newest?.length === 0) return fail(io, 2, 'UNREADABLE', w.emptyBucket);
  if (newest && newest.length > 1) return fail(io, 2, 'BAD_OPTIONS', w.severalSites(newest.join(', ')));
  const [file] = newest ?? args;
  if (!file || args.length > 1) return fail(io, 2, 'BAD_OPTIONS', w.fileNeeded);
  let backup: ArchiveSource;
  let manifest: Manifest;
  try {
    backup = await openBackup(file, bucket, identity, io);
    manifest = await checkBackup(backup);
  } catch (error) {
    const fault = error instanceof BadBackup ? error.fault : 'UNREADABLE';
    return fail(io, fault === 'NEWER' ? 3 : 2, fault, w[fault](file, (error as Error).message));
  }
  try {
    const { rows, files, signingKeys } = await inTarget(settings, async (source) => {
      const report = await restoreBackup(backup, manifest, source, fileStoreOf(settings));
      await migrate(source, wallClock());
      return report;
    });
    const { createdAt } = manifest;
    io.out(io.json ? JSON.stringify({ createdAt, rows, files }) : w.restored(createdAt, rows, files));
    if (settings.signingKey || existsSync(settings.keyFile)) return 0;
    if (signingKeys) await keyFileOf(settings).create(signingKeys);
    io.err((signingKeys ? w.keyRestored : w.keyNotRestored)(settings.keyFile));
    return 0;
  } catch (error) {
    if (error instanceof FolderInUse) throw error;
    if (error instanceof TargetNotEmpty) return fail(io, 3, 'TARGET_NOT_EMPTY', w.notEmpty(error.message));
    return fail(io, 1, 'FAILED', w.restoreFailed((error as Error).message));
  }
}

async function inTarget(
  { databaseUrl, dataFolder }: Settings,
  fill: (source: ConnectionSource) => Promise<RestoreReport>,
): Promise<RestoreReport> {
  if (databaseUrl !== null) {
    const source = (await import('#kit/db/server-source.ts')).openServer(databaseUrl);
    return fill(source).finally(() => source.close());
  }
  await createFolder(dataFolder);
  const unlock = await lockFolder(dataFolder);
  try {
    if (hasEmbedded(dataFolder)) throw new TargetNotEmpty(dataFolder);
    return await createEmbedded(dataFolder, fill);
  } finally {
    await unlock();
  }
}
