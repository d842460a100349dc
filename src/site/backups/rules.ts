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
  /** `restored`: paused by the restore of a backup that does not give its site's address. */
  readonly state: 'on' | 'off' | 'restored';
  readonly changedAt: Date;
  readonly bucket: StoredBucket | null;
  readonly publicKey: string | null;
  readonly isRequested: boolean;
  readonly sendsAlerts: boolean;
  readonly outsidePlace: string | null;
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

export type BackupFault =
  | BackupFailure
  | 'INCOMPLETE'
  | 'LATE'
  | 'PAUSED'
  | 'NOT_DELETED'
  | 'MOVED'
  | 'NOT_ENCRYPTED'
  | 'OTHER_WRITER';

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;
const nightly = { dayAt: '03:00' };
const kept = { newest: 3, days: 7, weeks: 5 };

export function backupName(series: string, at: Date, isEncrypted: boolean): string {
  return `totem-${series}-${at.toISOString().replace(/:|\.\d+/g, '')}.tar.gz${isEncrypted ? '.age' : ''}`;
}

/** The copy of the signing key's file, beside a site's unencrypted backups. */
export function keyCopyName(series: string): string {
  return `signing-keys-${series}.json`;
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

/**
 * The first of a day or of a week is kept, so that a backup asked for after a mistake never replaces the night's. Only days and
 * weeks that have a backup are counted, so a clock that jumps, or a long stop, deletes no more than one night does.
 */
export function namesToKeep(oldestFirst: readonly NamedBackup[], now: Date): Set<string> {
  const dayOf = (at: Date): number => Date.parse(civilDay(at)) / dayMs;
  // Day 0 was a Thursday, and weeks begin on Monday.
  const weekOf = (at: Date): number => Math.floor((dayOf(at) + 3) / 7);
  const { past = [], future = [] } = Object.groupBy(oldestFirst, ({ at }) =>
    dayOf(at) > dayOf(now) ? 'future' : 'past',
  );
  const firsts = (count: number, periodOf: (at: Date) => number): NamedBackup[] =>
    [...Map.groupBy(past, ({ at }) => periodOf(at)).values()]
      .slice(-count)
      .flatMap((group) => group.slice(0, 1));
  const all = [
    ...past.slice(-kept.newest),
    ...firsts(kept.days, dayOf),
    ...firsts(kept.weeks, weekOf),
    ...future,
  ];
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
  const previous = newestFirst.filter(({ state }) => state === 'checked')[1]?.startedAt ?? now;
  if (
    newestFirst.some(({ state, startedAt }) => state === 'found' && startedAt > previous && startedAt <= now)
  )
    return 'OTHER_WRITER';
  const latest = Math.max(newestFirst[0]?.startedAt.getTime() ?? 0, settings.changedAt.getTime());
  return now.getTime() - latest > 30 * hourMs ? 'LATE' : null;
}
