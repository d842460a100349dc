import { basename, dirname, join, resolve } from 'node:path';
import type { Settings } from '#app/settings.ts';
import { inLang } from '#kit/base/i18n.ts';
import { type Clock, wallClock } from '#kit/dates/clock.ts';
import { FolderInUse } from '#kit/db/folder-lock.ts';
import { createFolder } from '#kit/files/sync.ts';
import { readBackupName } from '#site/backups/rules.ts';
import { modeWords, restoreWords, sayRestoreLosses } from '#site/restore/messages.ts';
import type { ObligationRecord } from '#site/restore/record.rules.ts';
import { type ChosenMode, restorePath } from '#site/restore/rules.ts';
import { fileStoreOf } from '../adapters.ts';
import { type ArchiveSource, BadBackup, type Manifest } from '../backup/archive.ts';
import { backupWords } from '../backup/messages.ts';
import { checkBackup } from '../backup/restore-backup.ts';
import { restoreKey } from '../backup/restore-key.ts';
import { type RestoredSite, restoreSite } from '../backup/restore-site.ts';
import { backupsIn, keysReader, openBackup, type Place, readRecords } from '../backup/restore-source.ts';
import { fillTarget, replacedBackupSeries } from '../backup/restore-target.ts';
import { TargetInUse, TargetNotEmpty } from '../backup/unused-site.ts';
import { type ExitCode, fail, type Io } from '../io.ts';

export interface RestoreCall {
  /** The file of the private key, for an encrypted backup. */
  readonly identity: string | null;
  readonly fromBucket: boolean;
  /** `--as`, which `start` takes too. */
  readonly mode?: ChosenMode | null;
  /** The folder of the record of obligations, or `none`. By default, wherever backups are kept. */
  readonly obligations?: string | null;
}

/** `totem restore FILE`: checks the whole file, then fills a database that has no account and migrates it. */
export async function restoreCommand(
  settings: Settings,
  io: Io,
  args: readonly string[],
  { identity, fromBucket, mode = null, obligations = null }: RestoreCall,
  now: Clock = wallClock,
): Promise<ExitCode> {
  const w = inLang(backupWords, io.lang);
  const bucket = (fromBucket && settings.backup?.s3) || null;
  if (fromBucket && !bucket) return fail(io, 2, 'BAD_OPTIONS', w.bucketNeeded);
  const newest =
    bucket && args.length === 0 ? await newestBackups(bucket, settings).catch((error: Error) => error) : null;
  if (newest instanceof Error)
    return fail(io, 2, 'UNREADABLE', w.UNREADABLE('TOTEM_BACKUP_S3_BUCKET', newest.message));
  if (newest?.length === 0) return fail(io, 2, 'UNREADABLE', w.emptyBucket);
  if (newest && newest.length > 1) return fail(io, 2, 'BAD_OPTIONS', w.severalSites(newest.join(', ')));
  const [file] = newest ?? args;
  if (!file || args.length > 1) return fail(io, 2, 'BAD_OPTIONS', w.fileNeeded);
  const place = bucket ?? dirname(resolve(file));
  const readKeys = keysReader(identity, io);
  let backup: ArchiveSource;
  let manifest: Manifest;
  try {
    backup = await openBackup(file, bucket, readKeys);
    manifest = await checkBackup(backup);
  } catch (error) {
    const fault = error instanceof BadBackup ? error.fault : 'UNREADABLE';
    const others = fault === 'KEY_NEEDED' ? '' : await sayOthers(place, file, io);
    return fail(io, fault === 'NEWER' ? 3 : 2, fault, w[fault](file, (error as Error).message) + others);
  }
  if (newest && new Date(manifest.createdAt) > now())
    io.err(w.datedLater(file) + (await sayOthers(place, file, io)));
  const records = async (siteId: string): Promise<ObligationRecord[]> => {
    if (obligations === 'none') return [];
    const places = obligations ? [obligations] : [place, usualPlace(settings)];
    const found = await readRecords(places, siteId, readKeys, (name, why) =>
      io.err(w.recordUnreadable(name, why)),
    );
    if (obligations && found.length === 0) throw new Error(w.noRecord(obligations));
    return found;
  };
  try {
    const order = { backup, manifest, mode, now, files: fileStoreOf(settings), readRecords: records };
    const { restored, keyNotice } = await fillTarget(settings, async (runStep, replacesSite) => {
      const restored = await restoreSite(runStep, order);
      return { restored, keyNotice: await restoreKey(settings, restored, place, replacesSite, io.lang) };
    });
    // With a server and a bucket, it only awaits the signing key's copy, and the disk may be read-only.
    await createFolder(settings.dataFolder).catch(() => {});
    printOutcome(manifest, restored, io);
    if (keyNotice) io.err(keyNotice);
    return 0;
  } catch (error) {
    if (error instanceof FolderInUse) throw error;
    if (error instanceof TargetNotEmpty) return fail(io, 3, 'TARGET_NOT_EMPTY', w.notEmpty(error.message));
    if (error instanceof TargetInUse) return fail(io, 3, 'TARGET_NOT_EMPTY', w.earlierRunning);
    return fail(io, 1, 'FAILED', w.restoreFailed((error as Error).message));
  }
}

/** The newest backup of each site, except the one to replace, which may have backed itself up since its first start. */
async function newestBackups(place: Place, settings: Settings): Promise<string[]> {
  const newest = (await backupsIn(place)).flatMap((names) => names.slice(0, 1));
  if (newest.length < 2) return newest;
  const replaced = await replacedBackupSeries(settings).catch(() => null);
  return newest.filter((name) => readBackupName(name)?.series !== replaced);
}

function usualPlace({ backup, dataFolder }: Settings): Place {
  return backup?.s3 ?? backup?.folder ?? join(dataFolder, 'backups');
}

/** The same site's other backups, as a sentence to append. */
async function sayOthers(place: Place, file: string, { lang }: Io): Promise<string> {
  const name = basename(file);
  const sites = await backupsIn(place).catch((): string[][] => []);
  const others = (sites.find((names) => names.includes(name)) ?? sites.flat()).filter((one) => one !== name);
  return others.length > 0 ? ` ${backupWords.others[lang](others.join(', '))}` : '';
}

function printOutcome(
  { createdAt, version }: Manifest,
  { rows, files, state, applied, withdrawn }: RestoredSite,
  io: Io,
): void {
  const w = inLang(backupWords, io.lang);
  const { mode, address, obligationsAt } = state;
  const answer = { createdAt, rows, files, version: version ?? null, mode, address, obligationsAt, applied };
  io.out(io.json ? JSON.stringify(answer) : w.restored(createdAt, rows, files));
  if (version) io.err(w.writtenBy(version));
  if (obligationsAt) io.err(w.applied(applied));
  for (const { label, names } of withdrawn) {
    const named = [...new Set(names)].filter(Boolean);
    const list = named.slice(0, 20).join(', ') + (named.length > 20 ? '…' : '');
    io.err(`${w.withdrawn(label[io.lang], names.length)} ${list}`.trim());
  }
  for (const line of sayRestoreLosses(state, io.lang)) io.err(line);
  if (mode !== 'unconfirmed') io.err(modeWords[mode][io.lang]);
  else io.err(address ? w.liveOnlyAt(address) : w.addressUnknown);
  if (mode === 'unconfirmed') io.err(restoreWords.mailWaits[io.lang]);
  if (state.needsReview) io.err(w.review(restorePath));
}
