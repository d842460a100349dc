import { sql } from 'kysely';
import { secretsKey } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type BackupDestination, BackupFailed, type BackupHost } from '#kit/context/hosting.ts';
import { modeAllows } from '#kit/context/site-mode.ts';
import { bucketAddress } from '#kit/files/s3-place.ts';
import { readRestoreState } from '../restore/queries.ts';
import type { RestoreState } from '../restore/rules.ts';
import { type Backup, type BackupFault, type BackupSettings, backupFault } from './rules.ts';
import { decryptSecret } from './secret.rules.ts';

/** Null on the example, until somebody chooses. */
export async function findBackupSettings({ db }: Pick<Ctx, 'db'>): Promise<BackupSettings | null> {
  const { rows } = await sql<BackupSettings>`
    select series, state, changed_at as "changedAt", bucket, public_key as "publicKey",
      is_requested as "isRequested", sends_alerts as "sendsAlerts", outside_place as "outsidePlace"
    from totem.backup_settings`.execute(db);
  return rows[0] ?? null;
}

/** The newest first. Those dated in the future were made under a wrong clock, and come last. */
export async function listBackups({ db, now }: Pick<Ctx, 'db' | 'now'>): Promise<Backup[]> {
  const { rows } = await sql<Backup>`
    select name, place, state, started_at as "startedAt", ended_at as "endedAt", report, failure, error
    from totem.backup order by started_at > ${now()}::timestamptz + interval '10 minutes', started_at desc`.execute(
    db,
  );
  return rows;
}

export interface BackupStatus {
  readonly restore: RestoreState;
  readonly settings: BackupSettings | null;
  readonly backups: readonly Backup[];
  readonly lastGood: Backup | undefined;
  readonly fault: BackupFault | null;
  /** Null while no backup is made. */
  readonly target: BackupTarget | null;
}

export interface BackupTarget extends Pick<BackupDestination, 'place' | 'disk'> {
  readonly publicKey: string | null;
}

export async function readBackupStatus(ctx: Pick<Ctx, 'db' | 'now' | 'hosting'>): Promise<BackupStatus> {
  const restore = await readRestoreState(ctx);
  const host = modeAllows(restore.mode, 'send') ? ctx.hosting?.backups : null;
  const settings = await findBackupSettings(ctx);
  const backups = settings ? await listBackups(ctx) : [];
  const target = host && settings?.state === 'on' ? targetOf(host, settings) : null;
  const moved = target && target.disk !== 'other' && settings?.outsidePlace ? 'MOVED' : null;
  const unencrypted = host && target && settings && lacksKey(host, settings) ? 'NOT_ENCRYPTED' : null;
  return {
    restore,
    settings,
    backups,
    lastGood: backups.find(({ state }) => state === 'checked'),
    fault: host ? (backupFault(settings, backups, ctx.now()) ?? unencrypted ?? moved) : null,
    target,
  };
}

/** Nothing goes to a bucket unencrypted: until there is a key, backups are made in the server's folder. */
function lacksKey(host: BackupHost, { bucket, publicKey }: BackupSettings): boolean {
  const usesBucket = host.isPlaceFixed ? host.hasFixedBucket : bucket !== null;
  return usesBucket && (host.fixedPublicKey ?? publicKey) === null;
}

function targetOf(host: BackupHost, settings: BackupSettings): BackupTarget {
  const publicKey = host.fixedPublicKey ?? settings.publicKey;
  if (publicKey && settings.bucket && !host.isPlaceFixed)
    return { place: bucketAddress(settings.bucket), disk: 'other', publicKey };
  const { place, disk } = lacksKey(host, settings) ? host.folder() : host.destination(null);
  return { place, disk, publicKey };
}

export async function openDestination(
  ctx: Ctx,
  host: BackupHost,
  settings: BackupSettings,
  signal?: AbortSignal,
): Promise<BackupDestination> {
  const { bucket } = settings;
  if (lacksKey(host, settings)) return host.folder(signal);
  if (!bucket || host.isPlaceFixed) return host.destination(null, signal);
  const secretAccessKey = decryptSecret(bucket.encryptedSecret, await secretsKey(ctx));
  if (secretAccessKey === null) throw new BackupFailed('SECRET');
  return host.destination({ ...bucket, secretAccessKey }, signal);
}
