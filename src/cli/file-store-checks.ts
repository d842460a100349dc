// What a start checks about the file store.

import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { Settings } from '#app/settings.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { newSecret, sha256 } from '#kit/base/ids.ts';
import { type ConnectionSource, inTransaction } from '#kit/db/connection.ts';
import { select } from '#kit/db/table-dump.ts';
import type { FileStore } from '#kit/files/file-store.ts';
import { deniedPermissions } from '#kit/files/s3-permissions.ts';
import { MissingBucket } from '#kit/files/s3-store.ts';

const words = {
  missingBucket: {
    fr: (place: string) =>
      `Le compartiment S3 ${place} n’existe pas : aucun fichier ne peut être déposé ni lu. Créez-le, ou corrigez S3_BUCKET.`,
    en: (place: string) =>
      `The S3 bucket ${place} does not exist: no file can be uploaded or read. Create it, or correct S3_BUCKET.`,
  },
  denied: {
    fr: (place: string, permissions: string) =>
      `Le compartiment S3 ${place} refuse ${permissions}. Accordez ces droits à la clé, ou corrigez S3_ACCESS_KEY_ID et S3_SECRET_ACCESS_KEY.`,
    en: (place: string, permissions: string) =>
      `The S3 bucket ${place} refuses ${permissions}. Give the key these permissions, or correct S3_ACCESS_KEY_ID and S3_SECRET_ACCESS_KEY.`,
  },
  unusable: {
    fr: (place: string, why: string) => `Le stockage des fichiers ${place} n’a pas pu être vérifié : ${why}`,
    en: (place: string, why: string) => `The file store ${place} could not be checked: ${why}`,
  },
  notShared: {
    fr: (place: string, other: string) =>
      `Les fichiers de cette base ne sont pas dans ${place} : un autre processus a rangé les siens dans ${other}, ici ou sur une autre machine. Tous les processus doivent partager un compartiment S3 ou un dossier ; après un déménagement, copiez-y tous les fichiers.`,
    en: (place: string, other: string) =>
      `This database's files are not in ${place}: another process stored its own in ${other}, here or on another machine. All processes must share one S3 bucket or folder; after a move, copy every file there.`,
  },
} as const;

const limitMs = 5_000;

type Place = Pick<Settings, 's3' | 'dataFolder'>;

export function placeOfFiles({ s3, dataFolder }: Place): string {
  return s3 ? `${s3.endpoint.replace(/\/+$/, '')}/${s3.bucket}` : join(dataFolder, 'files');
}

/** What to warn about at start, or null: a missing bucket or permission, a store that fails, or one that the database's other processes do not use. */
export async function fileStoreWarning(
  settings: Place,
  source: ConnectionSource,
  store: FileStore,
  lang: Lang,
): Promise<string | null> {
  const w = inLang(words, lang);
  const place = placeOfFiles(settings);
  const check = async (): Promise<string | null> => {
    const denied = settings.s3 ? await deniedPermissions(store) : [];
    if (denied.length > 0) return w.denied(place, denied.join(', '));
    const other = source.kind === 'server' ? await otherStore(source, store, place) : null;
    return other && w.notShared(place, other);
  };
  const late = wait(limitMs, w.unusable(place, 'ETIMEDOUT'), { ref: false });
  return Promise.race([check(), late]).catch((error: Error) =>
    error instanceof MissingBucket ? w.missingBucket(place) : w.unusable(place, error.message),
  );
}

/** The first process on a database leaves a marker file in its store. Answers that store's place when the marker is not in this one. */
async function otherStore(source: ConnectionSource, store: FileStore, place: string): Promise<string | null> {
  const text = Buffer.from(`Totem file store ${newSecret()}\n`);
  const first = await inTransaction(source, async (connection) => {
    const { affectedRows } = await connection.query(
      'insert into totem.file_store (marker, place) values ($1, $2) on conflict do nothing',
      [sha256(text), place],
    );
    if (affectedRows > 0) await store.put(sha256(text), text, 'text/plain');
    return (
      await select<{ marker: string; place: string }>(
        connection,
        'select marker, place from totem.file_store',
      )
    )[0];
  });
  const marker = first && (await store.get(first.marker));
  await marker?.cancel();
  return marker ? null : (first?.place ?? null);
}
