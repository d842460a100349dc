// Automatic backups as this server can make them. The archive's and the encryption's code is loaded at its first use.
import { existsSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import type { Settings } from '#app/settings.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type BackupDestination, BackupFailed, type BackupHost } from '#kit/context/hosting.ts';
import type { ConnectionSource } from '#kit/db/connection.ts';
import { freeBytes } from '#kit/db/disk-space.ts';
import { type BucketOptions, S3Bucket } from '#kit/files/s3-bucket.ts';
import { deniedPermissions, writeAndReadProbe } from '#kit/files/s3-permissions.ts';
import { bucketAddress, type S3Place } from '#kit/files/s3-place.ts';
import { createS3Store } from '#kit/files/s3-store.ts';
import { checkedLookup } from '#kit/http/guarded-client.ts';
import { urlFault } from '#kit/http/outside-address.ts';
import { openSnapshot, snapshotBytes } from './snapshot.ts';
import { type BackupStore, bucketStore, folderStore, spareBytes, throwBucketFailure } from './stores.ts';

const bucketCheckMs = 20_000;

export function createBackupHost(ctx: Ctx, settings: Settings, source: ConnectionSource): BackupHost | null {
  const { backup } = settings;
  if (!backup?.isOn) return null;
  return {
    isPlaceFixed: backup.s3 !== null || backup.folder !== null,
    hasFixedBucket: backup.s3 !== null,
    fixedPublicKey: backup.publicKey,
    allowsDownload: backup.allowsDownload,
    destination: (bucket, signal) => destinationOf(ctx, settings, source, bucket, signal),
    folder: (signal) =>
      destinationOf(ctx, { ...settings, backup: { ...backup, s3: null } }, source, null, signal),
    checkBucket: (bucket) => checkBucket(settings, bucket),
    isPublicKey: async (text) => (await import('./encryption.ts')).isPublicKey(text),
    newKeyFile: async () => (await import('./encryption.ts')).newKeyFile(),
  };
}

/** For a bucket entered on a page. It is checked at each use, since the host's list may have changed. */
function guardedOptions(
  { backup, s3 }: Settings,
  bucket: S3Place,
  signal: AbortSignal | undefined,
): BucketOptions {
  const allowed = backup?.allowed ?? [];
  if (urlFault(bucket.endpoint, allowed) !== null) throw new BackupFailed('ADDRESS');
  if (s3 && bucketAddress(s3) === bucketAddress(bucket)) throw new BackupFailed('SAME_BUCKET');
  return { signal, lookup: checkedLookup({ allowed }) };
}

async function checkBucket(settings: Settings, bucket: S3Place): Promise<void> {
  const store = createS3Store(bucket, guardedOptions(settings, bucket, AbortSignal.timeout(bucketCheckMs)));
  const { permissions, explanation } = await deniedPermissions(store).catch(throwBucketFailure);
  if (permissions.length > 0)
    throw new BackupFailed('BUCKET', `403 ${permissions.join(', ')} ${explanation}`.trim());
  await writeAndReadProbe(store).catch(throwBucketFailure);
}

function destinationOf(
  ctx: Ctx,
  settings: Settings,
  source: ConnectionSource,
  entered: S3Place | null,
  signal: AbortSignal | undefined,
): BackupDestination {
  const { dataFolder, backup, temporaryDisk } = settings;
  const bucket = entered ?? backup?.s3;
  const folder = backup?.folder ?? join(dataFolder, 'backups');
  const store = (): BackupStore => {
    if (!bucket) return folderStore(folder);
    const options = entered ? guardedOptions(settings, entered, signal) : { signal };
    return bucketStore(new S3Bucket(bucket, options), dataFolder);
  };
  const sharesDisk = !bucket && deviceOf(folder) === deviceOf(dataFolder);
  return {
    place: bucket ? bucketAddress(bucket) : folder,
    disk: !sharesDisk ? 'other' : temporaryDisk ? 'temporary' : 'data',
    list: async () => store().list(),
    read: async (name) => store().read(name),
    remove: async (name) => store().remove(name),
    async hasRoomFor(bytes) {
      if (bucket) return true;
      const copy = sharesDisk ? await snapshotBytes(dataFolder, source) : 0;
      return freeBytes(folder) >= spareBytes + copy + bytes;
    },
    async writeText(name, text, publicKey) {
      const chunks = Readable.from([Buffer.from(text)]);
      const cipher = publicKey === null ? null : new (await import('./encryption.ts')).FileCipher(publicKey);
      await store().put(name, cipher?.encrypt(chunks) ?? chunks);
    },
    write: async (name, publicKey) =>
      (await import('./checked-backup.ts')).writeCheckedBackup(ctx, {
        store: store(),
        name,
        publicKey,
        signal,
        isKeyInVariable: settings.signingKey !== undefined,
        isOnKeysDisk: !bucket && deviceOf(folder) === deviceOf(settings.keyFile),
        openDatabase: () => openSnapshot(dataFolder, source),
      }),
  };
}

/** The file system that holds this path, or would hold it. */
function deviceOf(path: string): number {
  return existsSync(path) || dirname(path) === path ? statSync(path).dev : deviceOf(dirname(path));
}
