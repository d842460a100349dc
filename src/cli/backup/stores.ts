// Where automatic backups are kept: a folder, or a bucket.
import { createHash } from 'node:crypto';
import { createReadStream, existsSync } from 'node:fs';
import { readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type BackupDestination, BackupFailed } from '#kit/context/hosting.ts';
import { wallClock } from '#kit/dates/clock.ts';
import { minimumFreeBytes, requireFreeBytes } from '#kit/db/disk-space.ts';
import type { S3Bucket } from '#kit/files/s3-bucket.ts';
import { createFolder, renameSynced, syncFile } from '#kit/files/sync.ts';
import { TemporaryFile } from '#kit/files/temporary-file.ts';
import { RequestError } from '#kit/http/guarded-client.ts';
import { streamOf } from '#kit/http/stream-of.ts';
import { recordPrefix } from '#site/restore/record.rules.ts';
import type { Chunks } from './archive.ts';
import { removeAbandoned, unfinishedPath } from './unfinished-file.ts';

export interface BackupStore extends Pick<BackupDestination, 'list' | 'read' | 'remove'> {
  /** The name exists only once all the bytes are stored. */
  put(name: string, chunks: Chunks): Promise<void>;
}

/** A backup stops rather than leave less than this free, so the site can still write. */
export const spareBytes = minimumFreeBytes + 136_000_000;

async function* whileRoomIn(folder: string, chunks: Chunks): Chunks {
  for await (const chunk of chunks) {
    requireFreeBytes(folder, spareBytes + chunk.length);
    yield chunk;
  }
}

export function folderStore(folder: string): BackupStore {
  const list = async (): Promise<string[]> => (existsSync(folder) ? readdir(folder) : []);
  return {
    list,
    read: async (name) =>
      existsSync(join(folder, name)) ? streamOf(createReadStream(join(folder, name))) : null,
    async remove(name) {
      for (const found of await list())
        if (found === name || (found.startsWith(`${name}.`) && found.endsWith('.part')))
          await rm(join(folder, found), { force: true });
    },
    async put(name, chunks) {
      const file = join(folder, name);
      const unfinished = unfinishedPath(file);
      await createFolder(folder);
      // The record may be written during a backup, whose file would look abandoned after a jump of the clock.
      if (name.startsWith(recordPrefix)) await rm(unfinished, { force: true });
      else await removeAbandoned(file, wallClock());
      try {
        await writeFile(unfinished, whileRoomIn(folder, chunks), { flag: 'wx', mode: 0o600 });
        await syncFile(unfinished);
        await renameSynced(unfinished, file);
      } finally {
        await rm(unfinished, { force: true });
      }
    },
  };
}

export function throwBucketFailure(error: NodeJS.ErrnoException): never {
  if (error instanceof RequestError && error.failure === 'address') throw new BackupFailed('ADDRESS');
  throw new BackupFailed('BUCKET', error instanceof RequestError ? 'ENOTFOUND' : error.message || error.code);
}

export function bucketStore(bucket: S3Bucket, dataFolder: string): BackupStore {
  const list = async (): Promise<string[]> => {
    const names: string[] = [];
    for (const prefix of ['totem-', recordPrefix])
      for await (const name of bucket.keys(prefix)) names.push(name);
    return [...new Set(names)];
  };
  return {
    list: () => list().catch(throwBucketFailure),
    read: (name) => bucket.get(name).catch(throwBucketFailure),
    remove: (name) => bucket.remove(name).catch(throwBucketFailure),
    // An upload states its length and hash, so it is written to disk first. The system's temporary folder may be in memory.
    async put(name, chunks) {
      const folder = existsSync(dataFolder) ? dataFolder : tmpdir();
      const bytes = new TemporaryFile('backup', folder);
      const hash = createHash('sha256');
      try {
        for await (const chunk of whileRoomIn(folder, chunks)) {
          hash.update(chunk);
          bytes.write(chunk);
        }
        const upload = { bytes, type: 'application/octet-stream', sha256: hash.digest('hex') };
        await bucket.put(name, upload).catch(throwBucketFailure);
      } finally {
        await bytes.close();
      }
    },
  };
}
