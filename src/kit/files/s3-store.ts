import { sha256 } from '../base/ids.ts';
import { type FileStore, fileAddress } from './file-store.ts';
import { keysInBucket } from './key-store.ts';
import { type BucketOptions, S3Bucket } from './s3-bucket.ts';
import type { S3Place } from './s3-place.ts';
import { hashOf, temporaryCopy } from './temporary-file.ts';

/** Files in an S3-compatible object store. */
export function createS3Store(place: S3Place, options?: BucketOptions): FileStore {
  const bucket = new S3Bucket(place, options);
  return {
    mayBeShared: true,
    keys: keysInBucket(place, options),
    async put(hash, bytes, type) {
      if (bytes instanceof Uint8Array) {
        check(hash, sha256(bytes));
        return bucket.put(fileAddress(hash), { bytes, type, sha256: hash });
      }
      // Copied first: a deposit states its length, and a second try needs the bytes again.
      const file = await temporaryCopy(bytes);
      try {
        check(hash, await hashOf(file));
        await bucket.put(fileAddress(hash), { bytes: file, type, sha256: hash });
      } finally {
        await file.close();
      }
    },
    get: async (hash) => bucket.get(fileAddress(hash)),
    async *list() {
      for await (const key of bucket.keys()) if (/^\w\w\/\w\w\/[0-9a-f]{64}$/.test(key)) yield key.slice(-64);
    },
    remove: async (hash) => bucket.remove(fileAddress(hash)),
  };
}

function check(expected: string, actual: string): void {
  if (actual !== expected) throw new Error(`the bytes have the hash ${actual}, not ${expected}`);
}
