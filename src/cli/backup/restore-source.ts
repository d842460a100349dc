// What `totem restore` reads: a file or an object of the backups' bucket, encrypted or not.

import { createReadStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import { S3Bucket } from '#kit/files/s3-bucket.ts';
import type { S3Place } from '#kit/files/s3-place.ts';
import { piecesOf, temporaryCopy } from '#kit/files/temporary-file.ts';
import { readBackupName } from '#site/backups/rules.ts';
import type { Io } from '../io.ts';
import { BadBackup, type Chunks } from './archive.ts';
import { ageHeader, decrypt } from './encryption.ts';

/** The newest backup of each instance that uses this bucket. */
export async function newestInBucket(place: S3Place): Promise<string[]> {
  const newest = new Map<string, string>();
  for await (const name of new S3Bucket(place).keys('totem-')) {
    const series = readBackupName(name)?.series;
    if (series && name > (newest.get(series) ?? '')) newest.set(series, name);
  }
  return [...newest.values()];
}

/** `identity` is the private key's file, or `-` for standard input. */
export async function openBackup(
  name: string,
  bucket: S3Place | null,
  identity: string | null,
  io: Io,
): Promise<() => Chunks> {
  const read = bucket ? await download(bucket, name) : () => createReadStream(name);
  if (!(await isEncrypted(read()))) return read;
  if (identity === null) throw new BadBackup('KEY_NEEDED');
  const keyFile = await (identity === '-' ? text(io.input) : readFile(identity, 'utf8'));
  return () => decrypt(read(), keyFile.match(/AGE-SECRET-KEY-\S+/g) ?? []);
}

async function download(bucket: S3Place, name: string): Promise<() => Chunks> {
  const stream = await new S3Bucket(bucket).get(encodeURIComponent(name));
  if (!stream) throw new Error('NoSuchKey');
  const file = await temporaryCopy(stream);
  return () => piecesOf(file);
}

async function isEncrypted(chunks: Chunks): Promise<boolean> {
  for await (const chunk of chunks)
    return Buffer.from(chunk.subarray(0, ageHeader.length)).toString() === ageHeader;
  return false;
}
