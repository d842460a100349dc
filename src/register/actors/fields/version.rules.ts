// A row's version: a short hash of each exported cell. When the file comes back, it tells a cell edited in the file from one
// changed in Totem since.
import type { Said } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import type { CellValue } from '#kit/fields/field.ts';
import type { Field, StoredActor } from './field.rules.ts';

export const versionHeading: Said = { fr: 'Version (ne pas modifier)', en: 'Version (do not edit)' };

/** FNV-1a, going on from `start`. An export hashes every cell, and SHA-256 would take most of its time. */
function hashOf(text: string, start = 0x811c9dc5 | 0): number {
  let hash = start;
  for (let at = 0; at < text.length; at += 1) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash;
}

const digits = Buffer.from('0123456789abcdefghijklmnopqrstuv');

/** Writes 30 bits of the hash as six character codes. */
function writeHash(codes: Uint8Array, at: number, hash: number): void {
  const bits = ((hash >>> 12) << 10) | ((hash ^ (hash >>> 10)) & 1023);
  for (let place = 0; place < 6; place += 1)
    codes[at + place] = digits[(bits >>> (25 - 5 * place)) & 31] ?? 0;
}

function shortHash(text: string): string {
  const codes = Buffer.alloc(6);
  writeHash(codes, 0, hashOf(text));
  return codes.toString('latin1');
}

/** Most texts have none of this, and are already as `tidy` would make them. */
const untidy = /[^ -~¡-˿’]| {2}|^ | $/;

function tidy(text: string): string {
  return untidy.test(text)
    ? text
        .normalize('NFC')
        .replace(/\s{2,}|[^\S ]/g, ' ')
        .trim()
    : text;
}

/** Spreadsheets change spaces and line ends, which is no edit. */
export function comparable(value: CellValue): string {
  return typeof value === 'string' ? tidy(value) : (value?.map(tidy).sort().join('\n') ?? '');
}

function keyHash(key: string): string {
  return shortHash(key).slice(2);
}

/** A version with the hash of each key, and room after it for that of the cell. Every row of a file is written over it. */
const templateOf = memoize(
  (fields: readonly Field[]): Buffer =>
    Buffer.from(`v${fields.map(({ key }) => keyHash(key).padEnd(10)).join('')}`),
);

/** The hash of `comparable(text)`. A text that is tidy already is read only once. */
function hashOfText(text: string, start: number): number {
  const space = 0x20;
  let hash = start;
  let last = space;
  for (let at = 0; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    const isPlain = (code > space && code <= 0x7e) || (code >= 0xa1 && code <= 0x2ff) || code === 0x2019;
    if (!isPlain && (code !== space || last === space)) return hashOf(tidy(text), start);
    hash = Math.imul(hash ^ code, 0x01000193);
    last = code;
  }
  return last === space ? hashOf(tidy(text), start) : hash;
}

function hashOfCell(value: CellValue, start: number): number {
  if (!value) return start;
  if (typeof value === 'string') return hashOfText(value, start);
  return value.length === 1 ? hashOfText(value[0] ?? '', start) : hashOf(comparable(value), start);
}

/** Give only the fields that the file holds: a short hash does not hide a value. */
export function rowVersion(actor: StoredActor, fields: readonly Field[]): string {
  const start = hashOf(' ', hashOf(actor.slug));
  const codes = templateOf(fields);
  let at = 5;
  for (const field of fields) {
    writeHash(codes, at, hashOfCell(field.read(actor), start));
    at += 10;
  }
  return codes.toString('latin1');
}

export interface RowVersion {
  has(key: string): boolean;
  /** Whether the cell held this value when it was exported. */
  held(key: string, value: CellValue): boolean;
}

/** Null when the text is not a version. */
export function readVersion(slug: string, text: string): RowVersion | null {
  if (!/^v(?:[a-z0-9]{10})+$/.test(text)) return null;
  const cells = new Map((text.slice(1).match(/.{10}/g) ?? []).map((one) => [one.slice(0, 4), one.slice(4)]));
  return {
    has: (key) => cells.has(keyHash(key)),
    held: (key, value) => cells.get(keyHash(key)) === shortHash(`${slug} ${comparable(value)}`),
  };
}
