// What a start checks about the file store.

import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { Settings } from '#app/settings.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { newSecret, sha256 } from '#kit/base/ids.ts';
import { type ConnectionSource, inTransaction } from '#kit/db/connection.ts';
import type { FileStore } from '#kit/files/file-store.ts';
import { MissingBucket } from '#kit/files/s3-bucket.ts';
import { deniedPermissions, writeAndReadProbe } from '#kit/files/s3-permissions.ts';

const words = {
  missingBucket: {
    fr: (place: string) =>
      `Le compartiment S3 ${place} n’existe pas : aucun fichier ne peut être déposé ni lu. Créez-le, ou corrigez S3_BUCKET.`,
    en: (place: string) =>
      `The S3 bucket ${place} does not exist: no file can be uploaded or read. Create it, or correct S3_BUCKET.`,
  },
  denied: {
    fr: (place: string, permissions: string) =>
      `Le compartiment S3 ${place} refuse ${permissions}. Accordez ces droits à la clé, ou corrigez S3_ACCESS_KEY_ID, S3_SECRET_ACCESS_KEY et S3_REGION.`,
    en: (place: string, permissions: string) =>
      `The S3 bucket ${place} refuses ${permissions}. Give the key these permissions, or correct S3_ACCESS_KEY_ID, S3_SECRET_ACCESS_KEY and S3_REGION.`,
  },
  unusable: {
    fr: (place: string, why: string) => `Le stockage des fichiers ${place} n’a pas pu être vérifié : ${why}`,
    en: (place: string, why: string) => `The file store ${place} could not be checked: ${why}`,
  },
} as const;

const limitMs = 5_000;

type Place = Pick<Settings, 's3' | 'dataFolder' | 'temporaryDisk'>;

export function placeOfFiles({ s3, dataFolder }: Place): string {
  return s3 ? `${s3.endpoint.replace(/\/+$/, '')}/${s3.bucket}` : join(dataFolder, 'files');
}

/** What to warn about at start, or null: a missing bucket or permission, or a store that fails. Marks a server database's first store. */
export async function fileStoreWarning(
  settings: Place,
  source: ConnectionSource,
  store: FileStore,
  lang: Lang,
): Promise<string | null> {
  const place = placeOfFiles(settings);
  const check = async (): Promise<string | null> => {
    const denied = settings.s3 && (await deniedPermissions(store));
    if (denied && denied.permissions.length > 0)
      return `${words.denied[lang](place, denied.permissions.join(', '))} ${denied.explanation}`.trim();
    if (source.kind === 'server' && (settings.s3 || !settings.temporaryDisk))
      await markFirstStore(source, store, place);
    return null;
  };
  return withinLimit(check()).catch((error: Error) => sayStoreFailure(error, place, lang));
}

/** A bucket that keeps versions would otherwise gain one every minute. */
const probeEveryMs = 3_600_000;

/** Answers a check that rejects while the bucket cannot be written and read. After a success it waits an hour. */
export function createBucketProbe(store: FileStore, now: () => Date): () => Promise<void> {
  let nextAt = 0;
  return async () => {
    if (now().getTime() < nextAt) return;
    await withinLimit(writeAndReadProbe(store));
    nextAt = now().getTime() + probeEveryMs;
  };
}

/** Rejects when a store takes too long to answer. */
export function withinLimit<T>(check: Promise<T>): Promise<T> {
  const late = wait(limitMs, null, { ref: false }).then(() => Promise.reject(new Error('ETIMEDOUT')));
  return Promise.race([check, late]);
}

export function sayStoreFailure(error: Error, place: string, lang: Lang): string {
  const w = inLang(words, lang);
  return error instanceof MissingBucket ? w.missingBucket(place) : w.unusable(place, error.message);
}

/** A small file that no other store holds. */
export function newMarker(): { readonly hash: string; readonly bytes: Buffer } {
  const bytes = Buffer.from(`Totem file store ${newSecret()}\n`);
  return { hash: sha256(bytes), bytes };
}

function markFirstStore(source: ConnectionSource, store: FileStore, place: string): Promise<void> {
  const { hash, bytes } = newMarker();
  return inTransaction(source, async (connection) => {
    const { affectedRows } = await connection.query(
      'insert into totem.file_store (marker, place) values ($1, $2) on conflict do nothing',
      [hash, place],
    );
    if (affectedRows > 0) await store.put(hash, bytes, 'text/plain');
  });
}
