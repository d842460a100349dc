import { buffer } from 'node:stream/consumers';
import { sha256 } from '../base/ids.ts';
import type { FileStore } from './file-store.ts';
import { AccessDenied } from './s3-bucket.ts';

/** Always the same bytes, so that a store that refuses deletions keeps one such file at most. */
const probe = Buffer.from('Totem checks its permissions with this file.\n');

export interface Denied {
  readonly permissions: readonly string[];
  /** What the store said of its first refusal. */
  readonly explanation: string;
}

/** The S3 permissions that the store refuses, found by listing, then writing, reading and deleting one small file. */
export async function deniedPermissions(store: FileStore): Promise<Denied> {
  const hash = sha256(probe);
  const denied: string[] = [];
  let explanation = '';
  const attempt = async (permission: string, request: () => Promise<unknown>): Promise<boolean> => {
    try {
      await request();
      return true;
    } catch (error) {
      if (!(error instanceof AccessDenied)) throw error;
      denied.push(permission);
      explanation ||= error.explanation;
      return false;
    }
  };
  const lists = await attempt('s3:ListBucket', () => store.list().next());
  const writes = await attempt('s3:PutObject', () => store.put(hash, probe, 'text/plain'));
  // Without the right to list, a missing file answers 403 too, which says nothing of the right to read.
  if (lists || writes) await attempt('s3:GetObject', async () => (await store.get(hash))?.cancel());
  await attempt('s3:DeleteObject', () => store.remove(hash));
  return { permissions: denied, explanation };
}

/** Rejects unless the store gives back a small file that was just written to it. */
export async function writeAndReadProbe(store: FileStore): Promise<void> {
  const hash = sha256(probe);
  const readBack = async (): Promise<Buffer | null> => {
    await store.put(hash, probe, 'text/plain');
    const stream = await store.get(hash);
    return stream && buffer(stream);
  };
  // Another process may delete the same file between the two requests.
  const bytes = (await readBack()) ?? (await readBack());
  if (!bytes?.equals(probe))
    throw new Error('the object store did not give back a file that it had accepted');
  // Uploads work without the right to delete, which the start warns of.
  await store.remove(hash).catch((error: unknown) => {
    if (!(error instanceof AccessDenied)) throw error;
  });
}
