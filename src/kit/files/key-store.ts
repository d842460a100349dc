import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { sha256 } from '../base/ids.ts';
import { ignoring, keyFileAt } from './key-file.ts';
import { type BucketOptions, S3Bucket } from './s3-bucket.ts';
import type { S3Place } from './s3-place.ts';
import { syncFolder } from './sync.ts';

/** Short-lived encryption keys, by name. Every process can read them, and no backup holds them. */
export interface KeyStore {
  /** The name must be new. When it resolves, the key survives a power cut. */
  put(name: string, key: string): Promise<void>;
  get(name: string): Promise<string | null>;
  list(): Promise<string[]>;
  remove(name: string): Promise<void>;
}

const folderName = 'keys';
/** The caller may hold a lock in the database. */
const requestMaxMs = 15_000;

export function keysOnDisk(root: string): KeyStore {
  const folder = join(root, folderName);
  return {
    put: (name, key) => keyFileAt(join(folder, name)).create(key),
    get: (name) => keyFileAt(join(folder, name)).read(),
    list: async () => (await readdir(folder).catch(ignoring('ENOENT'))) ?? [],
    async remove(name) {
      await rm(join(folder, name), { force: true });
      await syncFolder(folder);
    },
  };
}

export function keysInBucket(place: S3Place, options?: BucketOptions): KeyStore {
  const prefix = `${folderName}/`;
  const bucket = (): S3Bucket =>
    new S3Bucket(place, { ...options, signal: AbortSignal.timeout(requestMaxMs) });
  return {
    put: (name, key) =>
      bucket().put(prefix + name, { bytes: Buffer.from(key), type: 'text/plain', sha256: sha256(key) }),
    async get(name) {
      const stream = await bucket().get(prefix + name);
      return stream && text(stream);
    },
    list: () =>
      Readable.from(bucket().keys(prefix))
        .map((path: string) => path.slice(prefix.length))
        .toArray(),
    remove: (name) => bucket().remove(prefix + name),
  };
}
