import { sha256 } from '../base/ids.ts';
import type { FileStore } from './file-store.ts';
import { AccessDenied } from './s3-store.ts';

/** Always the same bytes, so that a store that refuses deletions keeps one such file at most. */
const probe = Buffer.from('Totem checks its permissions with this file.\n');

/** The S3 permissions that the store refuses, found by listing, then writing, reading and deleting one small file. */
export async function deniedPermissions(store: FileStore): Promise<string[]> {
  const hash = sha256(probe);
  const denied: string[] = [];
  const attempt = async (permission: string, request: () => Promise<unknown>): Promise<boolean> => {
    try {
      await request();
      return true;
    } catch (error) {
      if (!(error instanceof AccessDenied)) throw error;
      denied.push(permission);
      return false;
    }
  };
  const lists = await attempt('s3:ListBucket', () => store.list().next());
  const writes = await attempt('s3:PutObject', () => store.put(hash, probe, 'text/plain'));
  // Without the right to list, a missing file answers 403 too, which says nothing of the right to read.
  if (lists || writes) await attempt('s3:GetObject', async () => (await store.get(hash))?.cancel());
  await attempt('s3:DeleteObject', () => store.remove(hash));
  return denied;
}
