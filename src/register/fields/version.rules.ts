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

const pairs = Array.from({ length: 1024 }, (_, bits) => bits.toString(32).padStart(2, '0'));

/** Six characters. */
function shortHash(text: string, start?: number): string {
  const hash = hashOf(text, start);
  return `${pairs[hash >>> 22]}${pairs[(hash >>> 12) & 1023]}${pairs[(hash ^ (hash >>> 10)) & 1023]}`;
}

/** Most texts have none of this, and are already as `tidy` would make them. */
const untidy = /[^ -~¡-˿’]| {2}|^ | $/;

function tidy(text: string): string {
  return untidy.test(text) ? text.normalize('NFC').replace(/\s+/g, ' ').trim() : text;
}

/** Spreadsheets change spaces and line ends, which is no edit. */
export function comparable(value: CellValue): string {
  return typeof value === 'string' ? tidy(value) : (value?.map(tidy).sort().join('\n') ?? '');
}

function keyHash(key: string): string {
  return shortHash(key).slice(2);
}

const keyHashes = memoize((fields: readonly Field[]) => fields.map((field) => keyHash(field.key)));

/** Give only the fields that the file holds: a short hash does not hide a value. */
export function rowVersion(actor: StoredActor, fields: readonly Field[]): string {
  const start = hashOf(`${actor.slug} `);
  const [keys, ofEmpty] = [keyHashes(fields), shortHash('', start)];
  const cells = fields.map((field, at) => {
    const value = field.read(actor);
    return keys[at] + (value === null ? ofEmpty : shortHash(comparable(value), start));
  });
  return `v${cells.join('')}`;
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
