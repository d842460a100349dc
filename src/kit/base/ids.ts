import { createHash, randomBytes, randomUUID } from 'node:crypto';

/**
 * A UUID version 7 (RFC 9562 §5.7): 48 bits of milliseconds then random bits, so that new rows sort by age.
 * Made here because PostgreSQL 15 has no uuidv7() and both homes must run the same SQL.
 */
export function newId(at: Date): string {
  const time = at.getTime().toString(16).padStart(12, '0');
  // `randomUUID` draws its bits in bulk, and sets the variant.
  return `${time.slice(0, 8)}-${time.slice(8)}-7${randomUUID().slice(15)}`;
}

/** Makes such ids in increasing order (RFC 9562 §6.2), which indexes take in faster. They show the order in which rows were written. */
export function orderedIds(at: Date): () => string {
  const start = newId(at).slice(0, 15);
  let count = 0;
  return () => {
    const digits = (count++).toString(16).padStart(6, '0').slice(-6);
    return `${start}${digits.slice(0, 3)}-8${digits.slice(3)}${randomUUID().slice(23)}`;
  };
}

/** When `newId` made this id. Null for any other kind of id. */
export function timeOfId(id: string): Date | null {
  return id[14] === '7' ? new Date(Number.parseInt(id.slice(0, 8) + id.slice(9, 13), 16)) : null;
}

/** A stable id for a row of the shipped example: loading twice names the same rows. */
export function exampleId(name: string): string {
  return nameBasedId(`totem-example/${name}`);
}

/** A UUID version 8 (RFC 9562 §5.8) that is always the same for this name. */
export function nameBasedId(name: string): string {
  const bytes = createHash('sha256').update(name).digest().subarray(0, 16);
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x80;
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
  return formatUuid(bytes);
}

/** A secret for a link or a session: 32 random bytes, base64url. Only its hash is stored. */
export function newSecret(): string {
  return randomBytes(32).toString('base64url');
}

export function sha256(data: string | Uint8Array): string {
  return createHash('sha256').update(data).digest('hex');
}

const uuidPattern = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/;

/** True when the text has the shape of an id, so that a hostile address never reaches the database as a cast error. */
export function isId(text: string): boolean {
  return uuidPattern.test(text);
}

function formatUuid(bytes: Uint8Array): string {
  const hex = Buffer.from(bytes).toString('hex');
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-');
}
