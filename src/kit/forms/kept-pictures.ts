// A browser empties the file fields of a form that is drawn again. This process keeps each picture for an hour, outside
// the file store, and the form names it by a secret. No address serves it: it can only be sent again with the same form.
// A file whose encoding is asked is kept in the same way.
import { newSecret } from '../base/ids.ts';
import { asDiskFull } from '../db/database-error.ts';
import { type IncomingFile, receiveFile } from '../files/incoming-file.ts';
import type { FileFields } from '../files/multipart.ts';
import { piecesOf, type TemporaryFile, temporaryCopy } from '../files/temporary-file.ts';
import type { KeptPicture } from '../http/form.ts';
import type { Visit } from '../http/visit.ts';
import { encodingField } from '../tables/encoding.ts';

export type FilesByField = ReadonlyMap<string, readonly IncomingFile[]>;

interface Entry {
  /** Null on a form that needs no account. */
  readonly personId: string | null;
  readonly address: string;
  readonly name: string;
  readonly sha256: string;
  readonly bytes: TemporaryFile;
  readonly until: number;
  /** The last answer about its encoding. */
  encoding?: string;
}

const keptMs = 3_600_000;
const pictureBytesMax = 15_000_000;
const personBytesMax = 60_000_000;
const totalBytesMax = 200_000_000;
/** The least that a picture counts for, which bounds the number of open files. */
const countedBytesMin = 2_000_000;

const entries = new Map<string, Entry>();

function boxName(field: string): string {
  return `${field}-kept`;
}

function isOwn(entry: Entry, { viewer, address, ctx }: Visit): boolean {
  return entry.personId === viewer.personId && entry.address === address && entry.until > ctx.now().getTime();
}

function drop(secret: string): void {
  void entries.get(secret)?.bytes.close();
  entries.delete(secret);
}

/** The newest entry stays, whatever its size. */
function dropOldest(bytesMax: number, among: (entry: Entry) => boolean): void {
  let size = 0;
  for (const [secret, entry] of [...entries].reverse()) {
    if (!among(entry)) continue;
    const isNewest = size === 0;
    size += Math.max(entry.bytes.size, countedBytesMin);
    if (size > bytesMax && !isNewest) drop(secret);
  }
}

function secretOf(visit: Visit, { name, sha256 }: IncomingFile): string | undefined {
  return [...entries].find(([, one]) => isOwn(one, visit) && one.sha256 === sha256 && one.name === name)?.[0];
}

export async function keepFile(visit: Visit, field: string, file: IncomingFile): Promise<KeptPicture> {
  const secret = secretOf(visit, file) ?? (await keep(visit, file));
  return { field, box: boxName(field), fileName: file.name, secret };
}

async function keep(visit: Visit, { name, sha256, open }: IncomingFile): Promise<string> {
  const { personId } = visit.viewer;
  const secret = newSecret();
  const bytes = await temporaryCopy(await open());
  const until = visit.ctx.now().getTime() + keptMs;
  entries.set(secret, { personId, address: visit.address, name, sha256, bytes, until });
  setTimeout(drop, keptMs, secret).unref();
  dropOldest(personBytesMax, (entry) => entry.personId === personId);
  dropOldest(totalBytesMax, () => true);
  return secret;
}

/** Keeps the picture sent in each of these fields. On a full disk, the form asks for it again. */
export async function keepPictures(
  visit: Visit,
  fields: readonly string[],
  sent: FilesByField,
): Promise<KeptPicture[]> {
  const kept: KeptPicture[] = [];
  for (const field of fields) {
    const file = sent.get(field)?.[0];
    if (!file) continue;
    const isPicture = file.size <= pictureBytesMax && /\.(png|jpe?g|svg|webp|gif|avif)$/i.test(file.name);
    if (!isPicture && !secretOf(visit, file)) continue;
    try {
      kept.push(await keepFile(visit, field, file));
    } catch (error) {
      if (!asDiskFull(error)) throw error;
    }
  }
  return kept;
}

/** The secret that a post gives for this field, if any. It is removed from the texts, since it is not an answer. */
export function takeSecret(texts: URLSearchParams, field: string): string | null {
  const secret = texts.get(boxName(field));
  texts.delete(boxName(field));
  return secret;
}

/** A form that comes back for another fault does not ask the encoding of its kept file again: the answer is added to its texts. */
export function recallEncoding(visit: Visit, secret: string, texts: URLSearchParams): void {
  const entry = entries.get(secret);
  if (!entry || !isOwn(entry, visit)) return;
  const encoding = texts.get(encodingField)?.slice(0, 20) ?? entry.encoding;
  if (encoding === undefined) return;
  entry.encoding = encoding;
  texts.set(encodingField, encoding);
}

/** A kept picture, checked again as if it had just been sent. The caller discards it. */
export async function keptPicture(
  visit: Visit,
  secret: string,
  limits: FileFields[string],
): Promise<IncomingFile | null> {
  const entry = entries.get(secret);
  if (!entry || !isOwn(entry, visit)) return null;
  // The entry may be dropped while the copy is written.
  const pieces = piecesOf({
    size: entry.bytes.size,
    read: (at, length) => (entries.has(secret) ? entry.bytes.read(at, length) : Buffer.alloc(0)),
  });
  const received = await receiveFile(pieces, entry.name, limits);
  if (received.ok && entries.has(secret)) return received.value;
  if (received.ok) await received.value.discard();
  return null;
}
