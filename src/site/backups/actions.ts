import { randomBytes } from 'node:crypto';
import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { secretsKey } from '#journal/public.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { BackupFailed, type BackupHost } from '#kit/context/hosting.ts';
import { siteMaySql } from '#kit/context/site-mode.ts';
import type { S3Place } from '#kit/files/s3-place.ts';
import { those } from '#kit/http/route-line.ts';
import { sitePermissions } from '../core/permissions.ts';
import type { backupRefusals } from './messages.ts';
import { findBackupSettings, openDestination, readBackupStatus } from './queries.ts';
import { backupsTaskName, type StoredBucket } from './rules.ts';
import { decryptSecret, encryptSecret } from './secret.rules.ts';

const allowed = those(sitePermissions, 'settings.edit');
const subject = 'site/backups';

export interface BackupChoices extends S3Place {
  readonly place: 'server' | 'bucket' | 'none';
  readonly publicKey: string;
  readonly sendsAlerts: boolean;
}

interface Refusal {
  readonly code: keyof typeof backupRefusals;
  readonly field?: string;
  readonly text?: string;
}

/** Tries the bucket first, and starts a backup afterwards. Without `host`, only the alerts are chosen. */
export async function saveBackupSettings(
  ctx: Ctx,
  host: BackupHost | null,
  choices: BackupChoices,
): Promise<Result<null, Refusal>> {
  const { place, sendsAlerts } = choices;
  const publicKey = choices.publicKey || null;
  if (host && publicKey && !(await host.isPublicKey(publicKey)))
    return refuse({ field: 'publicKey', code: 'KEY_INVALID' });
  const usesBucket = place === 'bucket' || (place === 'server' && host?.hasFixedBucket);
  if (host && usesBucket && !(host.fixedPublicKey ?? publicKey))
    return refuse({ field: 'publicKey', code: 'KEY_NEEDED' });
  const before = (await findBackupSettings(ctx))?.bucket ?? null;
  // The form offers no bucket while the host's variables replace it, as during a recovery.
  const keepsBucket = place === 'none' || host?.isPlaceFixed !== false;
  const bucket =
    host && place === 'bucket'
      ? await triedBucket(ctx, host, choices, before)
      : ok(keepsBucket ? before : null);
  if (!bucket.ok) return bucket;
  const isOn = place !== 'none';
  const done = await runAction<null>(ctx, {
    allowed,
    once: null,
    events: { event: 'backups.configured', subject },
    work: async (tx) => {
      await sql`insert into totem.backup_settings (state, changed_at, bucket, public_key, is_requested, sends_alerts)
        values (${isOn ? 'on' : 'off'}, ${ctx.now()}, ${bucket.value && JSON.stringify(bucket.value)}::jsonb, ${publicKey},
          ${isOn}, ${sendsAlerts})
        on conflict (is_only) do update set state = excluded.state, changed_at = excluded.changed_at, bucket = excluded.bucket,
          public_key = excluded.public_key, is_requested = excluded.is_requested, sends_alerts = excluded.sends_alerts,
          outside_place = case when ${host?.destination(null).disk === 'other'}::boolean then backup_settings.outside_place end`.execute(
        tx,
      );
      return ok(null);
    },
  });
  ctx.hosting?.runSoon(backupsTaskName);
  return done;
}

/** A blank secret keeps the stored one, for the same service and access key. */
async function triedBucket(
  ctx: Ctx,
  host: BackupHost,
  { endpoint, bucket, region, accessKeyId, secretAccessKey: typed }: S3Place,
  before: StoredBucket | null,
): Promise<Result<StoredBucket, Refusal>> {
  const key = await secretsKey(ctx);
  if (key === null) return refuse({ code: 'NO_SIGNING_KEY' });
  const isSameKey = before?.endpoint === endpoint && before.accessKeyId === accessKeyId;
  const secretAccessKey = typed || (isSameKey && decryptSecret(before.encryptedSecret, key));
  if (!secretAccessKey) return refuse({ field: 'secretAccessKey', code: 'SECRET_NEEDED' });
  const place = { endpoint, bucket, region, accessKeyId };
  try {
    await host.checkBucket({ ...place, secretAccessKey });
  } catch (error) {
    if (!(error instanceof BackupFailed)) throw error;
    if (error.failure === 'ADDRESS') return refuse({ field: 'endpoint', code: 'ADDRESS' });
    const code = error.failure === 'SAME_BUCKET' ? 'SAME_BUCKET' : 'BUCKET_REFUSED';
    return refuse({ field: 'bucket', code, text: error.message });
  }
  return ok({ ...place, encryptedSecret: encryptSecret(secretAccessKey, key, randomBytes(12)) });
}

export async function requestBackup(ctx: Ctx): Promise<Result<null, Refusal>> {
  const done = await runAction<null, Refusal>(ctx, {
    allowed,
    once: null,
    events: { event: 'backup.requested', subject },
    work: async (tx) => {
      const changed =
        await sql`update totem.backup_settings set is_requested = true where state = 'on' and ${siteMaySql('send')}`.execute(
          tx,
        );
      return changed.numAffectedRows ? ok(null) : refuse({ code: 'BACKUPS_OFF' });
    },
  });
  ctx.hosting?.runSoon(backupsTaskName);
  return done;
}

/** The journal has its entry before the first byte is sent. */
export async function downloadBackup(
  ctx: Ctx,
  host: BackupHost,
  name: string,
): Promise<Result<ReadableStream<Uint8Array>, Refusal>> {
  const { settings, backups } = await readBackupStatus(ctx);
  const isKept = backups.some(
    (one) => one.name === name && (one.state === 'checked' || one.state === 'found'),
  );
  if (!settings || !isKept) return refuse({ code: 'BACKUP_GONE' });
  let stream: ReadableStream<Uint8Array> | null = null;
  try {
    stream = await (await openDestination(ctx, host, settings)).read(name);
    if (!stream) return refuse({ code: 'BACKUP_GONE' });
    const events = { event: 'backup.downloaded', subject, data: { name } };
    await runAction<null>(ctx, { allowed, once: null, events, work: async () => ok(null) });
    return ok(stream);
  } catch (error) {
    await stream?.cancel();
    if (error instanceof BackupFailed)
      return refuse({ code: 'BUCKET_REFUSED', text: error.message || error.failure });
    throw error;
  }
}
