// What `totem restore` reads: a file or an object of the backups' bucket, encrypted or not.

import { createReadStream, existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { S3Bucket } from '#kit/files/s3-bucket.ts';
import type { S3Place } from '#kit/files/s3-place.ts';
import { piecesOf, temporaryCopy } from '#kit/files/temporary-file.ts';
import { firstIssueOnly, jsonLimits, parseBoundedJson } from '#kit/formats/bounded-json.ts';
import { readBackupName } from '#site/backups/rules.ts';
import {
  type ObligationRecord,
  obligationRecordShape,
  recordPrefix,
  recordSince,
} from '#site/restore/record.rules.ts';
import type { Io } from '../io.ts';
import { BadBackup, type Chunks } from './archive.ts';
import { ageHeader, decrypt } from './encryption.ts';

/** A bucket, or a folder's path. */
export type Place = S3Place | string;

async function namesIn(place: Place, prefix: string): Promise<string[]> {
  if (typeof place !== 'string') return Readable.from(new S3Bucket(place).keys(prefix)).toArray();
  return existsSync(place) ? readdir(place) : [];
}

/** The automatic backups of each site that uses this place, the newest first. */
export async function backupsIn(place: Place): Promise<string[][]> {
  const names = (await namesIn(place, 'totem-')).filter(readBackupName).sort().reverse();
  return [...Map.groupBy(names, (name) => readBackupName(name)?.series).values()];
}

type ReadKeys = () => Promise<string[]>;

/** `identity` is the private key's file, or `-` for standard input, which can be read only once. */
export function keysReader(identity: string | null, io: Io): ReadKeys {
  let keyFile: string | undefined;
  return async () => {
    if (identity === null) throw new BadBackup('KEY_NEEDED');
    keyFile ??= await (identity === '-' ? text(io.input) : readFile(identity, 'utf8'));
    return keyFile.match(/AGE-SECRET-KEY-\S+/g) ?? [];
  };
}

export async function openBackup(
  name: string,
  bucket: S3Place | null,
  readKeys: ReadKeys,
): Promise<() => Chunks> {
  const read = bucket ? await download(bucket, name) : () => createReadStream(name);
  if (!(await isEncrypted(read()))) return read;
  const keys = await readKeys();
  return () => decrypt(read(), keys);
}

/** This site's records of obligations. One that cannot be read is reported, and stops no recovery. */
export async function readRecords(
  places: readonly Place[],
  siteId: string,
  readKeys: ReadKeys,
  report: (name: string, why: string) => void,
): Promise<ObligationRecord[]> {
  const failed =
    (name: string) =>
    (error: Error): never[] => {
      report(
        name,
        error instanceof BadBackup ? error.fault : error.message.replace(/\s+/g, ' ').slice(0, 200),
      );
      return [];
    };
  const records: ObligationRecord[] = [];
  for (const place of new Set(places)) {
    const names = await namesIn(place, recordPrefix).catch(
      failed(typeof place === 'string' ? place : place.bucket),
    );
    for (const name of names.filter((one) => recordSince(one, siteId) !== null))
      records.push(...[await readRecord(place, name, readKeys).catch(failed(name))].flat());
  }
  return records;
}

async function readRecord(place: Place, name: string, readKeys: ReadKeys): Promise<ObligationRecord> {
  const read = await (typeof place === 'string'
    ? openBackup(join(place, name), null, readKeys)
    : openBackup(name, place, readKeys));
  const value = parseBoundedJson(await text(read()), { valuesMax: jsonLimits.commandValues });
  return obligationRecordShape.parse(value, firstIssueOnly);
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
