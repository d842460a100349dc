import { randomBytes } from 'node:crypto';
import { openAsBlob } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sha256 } from '../base/ids.ts';
import { ok, type Result, refuse } from '../base/result.ts';
import { declaredType, type FileType, isFileName, nameForType } from './file-types.ts';
import { type HashedFile, writeHashed } from './hashed-file.ts';
import type { ImageRefusal } from './images.ts';
import { reducedPhoto } from './photo-conversion.ts';
import { withoutLocation } from './photo-metadata.ts';
import { photoBytesMax } from './photo-upload.ts';
import { type CaptureFormat, captureFormat, contentIs, signatureBytes, TextCheck } from './sniff-content.ts';

export type FileRefusal =
  | 'FILE_TOO_LARGE'
  | 'FILE_TYPE_NOT_ALLOWED'
  | 'FILE_CONTENT_MISMATCH'
  | 'FILE_EMPTY'
  | 'FILE_NAME_INVALID'
  | 'FILE_TO_CONVERT'
  | ImageRefusal;

/** A file somebody sent, checked, in a temporary place until it is stored or thrown away. */
export interface IncomingFile {
  /** As declared, in Unicode normal form C, with the extension of its real type. */
  readonly name: string;
  readonly type: FileType;
  readonly size: number;
  /** Lower-case hexadecimal: its address in a `FileStore`. */
  readonly sha256: string;
  /** The temporary file, for what needs a path. */
  readonly path: string;
  /** The bytes, as often as wanted until `discard`. */
  open(): Promise<ReadableStream<Uint8Array>>;
  /** Removes the temporary file. The caller does it in every case, stored or not. */
  discard(): Promise<void>;
}

export interface FileLimits {
  /** Of what is kept. Where photographs are taken, a heavier one is reduced. */
  readonly maxBytes: number;
  readonly allowed: readonly FileType[];
  /** `any`: a text may be in another encoding than UTF-8, and its reader decides; UTF-8 unless said. */
  readonly encoding?: 'any';
  /** The caller recognises the format from the content: any extension and content pass, and `type` is `txt`, but for an allowed picture. */
  readonly anyType?: true;
  /** For a file that Totem exported: it must be what its name says, and is never converted. */
  readonly isExact?: true;
}

function takesPhotos(limits: FileLimits): boolean {
  return !limits.isExact && (limits.allowed.includes('jpeg') || takesPhotosAsPdf(limits));
}

/** A field for PDFs alone receives photographs as reduced JPEGs, which `readUploadWithPapers` joins into a PDF. */
export function takesPhotosAsPdf({ allowed }: FileLimits): boolean {
  return allowed.length === 1 && allowed[0] === 'pdf';
}

/** The most bytes that are read of one file. */
export function sentBytesMax(limits: FileLimits): number {
  return takesPhotos(limits) ? Math.max(limits.maxBytes, photoBytesMax) : limits.maxBytes;
}

type Received = Result<IncomingFile, FileRefusal>;

/**
 * Reads a file to a temporary place, hashing on the way, and stops at the ceiling: memory holds one chunk (a picture that is kept
 * loses its location data, and is read whole), disk at most `sentBytesMax`.
 * A picture or a PDF is known by its content, any other file by its name. After a refusal the source is untouched or read to its
 * end, unless it is too large: it is then cancelled. Rejects when the source fails (the sender went away).
 */
export async function receiveFile(
  source: AsyncIterable<Uint8Array>,
  declaredName: string,
  limits: FileLimits,
): Promise<Received> {
  const name = declaredName.normalize('NFC');
  const judged = limits.anyType && isFileName(name) ? ok<FileType>('txt') : judgeName(name, limits.allowed);
  if (!isFileName(name) || !takesPhotos(limits))
    return judged.ok ? receiveAs(judged.value, source, name, limits) : judged;
  const { head, chunks } = await peek(source);
  const format = captureFormat(head);
  if (format === 'jpeg' || format === 'png' || format === 'webp')
    return receivePhoto(format, chunks, name, limits);
  if (format === 'pdf' && limits.allowed.includes('pdf'))
    return receiveAs('pdf', chunks, nameForType(name, 'pdf'), limits);
  const type = format === 'heic' || format === 'tiff' ? refuse('FILE_TO_CONVERT' as const) : judged;
  if (type.ok) return receiveAs(type.value, chunks, name, limits);
  // The rest of the form comes after these bytes.
  for await (const _chunk of chunks);
  return type;
}

/** The first bytes of a source, and all its chunks from the start. */
async function peek(
  source: AsyncIterable<Uint8Array>,
): Promise<{ head: Buffer; chunks: AsyncIterable<Uint8Array> }> {
  const iterator = source[Symbol.asyncIterator]();
  let head = Buffer.alloc(0);
  while (head.length < signatureBytes) {
    const next = await iterator.next();
    if (next.done) break;
    head = Buffer.concat([head, next.value]);
  }
  async function* chunks(): AsyncGenerator<Uint8Array> {
    try {
      yield head;
      yield* { [Symbol.asyncIterator]: () => iterator };
    } finally {
      await iterator.return?.();
    }
  }
  return { head, chunks: chunks() };
}

/** A picture that its field can keep is not encoded again. */
async function receivePhoto(
  format: Extract<CaptureFormat, 'jpeg' | 'png' | 'webp'>,
  source: AsyncIterable<Uint8Array>,
  name: string,
  limits: FileLimits,
): Promise<Received> {
  const sent = await receiveAs('txt', source, name, {
    maxBytes: sentBytesMax(limits),
    allowed: [],
    anyType: true,
  });
  if (!sent.ok) return sent;
  const file = sent.value;
  const fits = file.size <= limits.maxBytes && !takesPhotosAsPdf(limits);
  if (fits && format === 'webp' && limits.anyType) return sent;
  const type = format === 'png' && limits.allowed.includes('png') ? 'png' : 'jpeg';
  const typed = { ...file, type, name: nameForType(name, type) } as const;
  try {
    if (fits && format === type) return ok({ ...typed, ...(await removeLocation(type, file.path)) });
    const reduced = await reducedPhoto(file, type, limits.maxBytes);
    if (reduced.ok) return ok({ ...typed, ...(await rewrite(file.path, reduced.value)) });
    await file.discard();
    return reduced;
  } catch (error) {
    await file.discard();
    throw error;
  }
}

async function rewrite(path: string, bytes: Buffer): Promise<HashedFile> {
  await writeFile(path, bytes);
  return { size: bytes.length, sha256: sha256(bytes) };
}

async function receiveAs(
  type: FileType,
  source: AsyncIterable<Uint8Array>,
  name: string,
  limits: FileLimits,
): Promise<Received> {
  const path = join(tmpdir(), `totem-upload-${process.pid}-${randomBytes(12).toString('hex')}`);
  const text = new TextCheck();
  let written: HashedFile;
  try {
    written = await writeHashed(source, path, (chunk, sizeSoFar) => {
      if (sizeSoFar > limits.maxBytes) throw new CeilingReached();
      if (type === 'csv' || type === 'tsv' || type === 'txt') text.see(chunk);
    });
  } catch (error) {
    if (error instanceof CeilingReached) return refuse('FILE_TOO_LARGE');
    throw error;
  }
  const discard = () => rm(path, { force: true });
  const isText = limits.encoding === 'any' || text.isText();
  const fault = written.size === 0 ? 'FILE_EMPTY' : 'FILE_CONTENT_MISMATCH';
  if (written.size === 0 || !(limits.anyType || (await contentIs(type, path, isText)))) {
    await discard();
    return refuse(fault);
  }
  if (type === 'jpeg' || type === 'png')
    written = await removeLocation(type, path).catch(async (error: unknown) => {
      await discard();
      throw error;
    });
  return ok({ name, type, ...written, path, open: async () => (await openAsBlob(path)).stream(), discard });
}

/** A picture is held twice while it is rewritten, so those of all requests take turns. */
let lastPicture: Promise<unknown> = Promise.resolve();

/** Here, so that no upload route can store, hash or show a photograph's position. */
function removeLocation(type: 'jpeg' | 'png', path: string): Promise<HashedFile> {
  const done = lastPicture.then(async () => rewrite(path, withoutLocation(type, await readFile(path))));
  lastPicture = done.catch(() => {});
  return done;
}

/** The type the name declares, or everything that is wrong with the name. */
function judgeName(name: string, allowed: readonly FileType[]): Result<FileType, FileRefusal> {
  const refusals: FileRefusal[] = isFileName(name) ? [] : ['FILE_NAME_INVALID'];
  const type = declaredType(name);
  if (type === null || !allowed.includes(type)) return refuse(...refusals, 'FILE_TYPE_NOT_ALLOWED');
  return refusals.length > 0 ? refuse(...refusals) : ok(type);
}

class CeilingReached extends Error {}
