// When a backup is due, what it is called and how long it is kept. See docs/BACKUP.md.
import { isDue, neverRun } from '#journal/public.ts';
import type { BackupFailure, WrittenBackup } from '#kit/context/hosting.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { S3Place } from '#kit/files/s3-place.ts';

export const healthPath = '/site/etat';
export const backupSettingsPath = '/site/etat/sauvegardes';
export const backupsTaskName = 'backups';

export interface StoredBucket extends Omit<S3Place, 'secretAccessKey'> {
  readonly encryptedSecret: string;
}

export interface BackupSettings {
  readonly series: string;
  /** `restored`: paused by a restore, since a test copy must not use the live site's bucket. */
  readonly state: 'on' | 'off' | 'restored';
  readonly changedAt: Date;
  readonly bucket: StoredBucket | null;
  readonly publicKey: string | null;
  readonly isRequested: boolean;
  readonly sendsAlerts: boolean;
}

export interface Backup {
  readonly name: string;
  readonly place: string;
  readonly state: 'running' | 'checked' | 'failed' | 'found';
  readonly startedAt: Date;
  readonly endedAt: Date | null;
  readonly report: WrittenBackup | null;
  readonly failure: BackupFailure | null;
  readonly error: string | null;
}

export type BackupFault = BackupFailure | 'INCOMPLETE' | 'LATE' | 'PAUSED' | 'NOT_DELETED';

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;
const nightly = { dayAt: '03:00' };
const kept = { newest: 3, dailyDays: 7, weeklyDays: 35 };

export function backupName(series: string, at: Date, isEncrypted: boolean): string {
  return `totem-${series}-${at.toISOString().replace(/:|\.\d+/g, '')}.tar.gz${isEncrypted ? '.age' : ''}`;
}

export interface NamedBackup {
  readonly name: string;
  readonly series: string;
  readonly at: Date;
}

/** Null for any other file. */
export function readBackupName(name: string): NamedBackup | null {
  const [, series, hour, minute, second] =
    /^totem-([0-9a-f]{8})-(\d{4}-\d\d-\d\dT\d\d)(\d\d)(\d\d)Z\.tar\.gz(?:\.age)?$/.exec(name) ?? [];
  const at = new Date(`${hour}:${minute}:${second}Z`);
  return series && !Number.isNaN(at.getTime()) ? { name, series, at } : null;
}

/** This instance's backups among these files, the oldest first. */
export function backupsAmong(names: readonly string[], series: string): NamedBackup[] {
  return names
    .toSorted()
    .flatMap((name) => readBackupName(name) ?? [])
    .filter((one) => one.series === series);
}

/** The first of a day or of a week is kept, so that a backup asked for after a mistake never replaces the night's. */
export function namesToKeep(oldestFirst: readonly NamedBackup[], now: Date): Set<string> {
  const dayOf = (at: Date): number => Date.parse(civilDay(at)) / dayMs;
  // Day 0 was a Thursday, and weeks begin on Monday.
  const weekOf = (at: Date): number => Math.floor((dayOf(at) + 3) / 7);
  const since = (days: number): NamedBackup[] =>
    oldestFirst.filter(({ at }) => dayOf(now) - dayOf(at) < days);
  const firsts = (days: number, periodOf: (at: Date) => number): NamedBackup[] =>
    [...Map.groupBy(since(days), ({ at }) => periodOf(at)).values()].flatMap((group) => group.slice(0, 1));
  const newest = since(kept.weeklyDays).slice(-kept.newest);
  const all = [...newest, ...firsts(kept.dailyDays, dayOf), ...firsts(kept.weeklyDays, weekOf)];
  return new Set(all.map(({ name }) => name));
}

/** `last` is the latest attempt. A failure is tried again each hour. */
export function isBackupDue(settings: BackupSettings, last: Backup | undefined, now: Date): boolean {
  if (settings.state !== 'on') return false;
  if (settings.isRequested) return true;
  if (last?.state === 'failed') return Math.abs(now.getTime() - last.startedAt.getTime()) >= hourMs;
  return isDue(
    nightly,
    { ...neverRun(backupsTaskName), succeededAt: last?.startedAt ?? settings.changedAt },
    now,
  );
}

/** False after a change of destination, or once encryption is turned on or off, until the next backup succeeds. */
export function matchesTarget(
  { name, place }: Pick<Backup, 'name' | 'place'>,
  target: { readonly place: string; readonly publicKey: string | null },
): boolean {
  return place === target.place && name.endsWith('.age') === (target.publicKey !== null);
}

export function backupFault(
  settings: BackupSettings | null,
  newestFirst: readonly Backup[],
  now: Date,
): BackupFault | null {
  if (!settings || settings.state === 'off') return null;
  if (settings.state === 'restored') return 'PAUSED';
  const last = newestFirst.find(({ state }) => state === 'checked' || state === 'failed');
  if (last?.state === 'failed') return last.failure;
  if (last?.report?.missingFiles) return 'INCOMPLETE';
  if (last?.error) return 'NOT_DELETED';
  const latest = Math.max(newestFirst[0]?.startedAt.getTime() ?? 0, settings.changedAt.getTime());
  return now.getTime() - latest > 30 * hourMs ? 'LATE' : null;
}
