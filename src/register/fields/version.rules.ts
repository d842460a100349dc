// A row's version: a short hash of each exported cell. When the file comes back, it tells a cell edited in the file from one
// changed in Totem since.
import type { Said } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { type CellValue, type Field, type StoredActor, valueList } from './field.rules.ts';

export const versionHeading: Said = { fr: 'Version (ne pas modifier)', en: 'Version (do not edit)' };

/** FNV-1a, cut to 30 bits. An export hashes every cell, and SHA-256 would take most of its time. */
function shortHash(text: string, length: number): string {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return (((hash >>> 30) ^ hash) & 0x3fffffff).toString(36).padStart(length, '0').slice(-length);
}

/** Most texts have none of this, and are already as `tidy` would make them. */
const untidy = /[^ -~¡-˿’]| {2}|^ | $/;

function tidy(text: string): string {
  return untidy.test(text) ? text.normalize('NFC').replace(/\s+/g, ' ').trim() : text;
}

/** Spreadsheets change spaces and line ends, which is no edit. */
export function comparable(value: CellValue): string {
  return typeof value === 'string' ? tidy(value) : valueList(value).map(tidy).sort().join('\n');
}

const keyHash = memoize((field: Field) => shortHash(field.key, 4));

function valueHash(slug: string, value: CellValue): string {
  return shortHash(`${slug} ${comparable(value)}`, 6);
}

/** Give only the fields that the file holds: a short hash does not hide a value. */
export function rowVersion(actor: StoredActor, fields: readonly Field[]): string {
  const cells = fields.map((field) => keyHash(field) + valueHash(actor.slug, field.read(actor)));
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
    has: (key) => cells.has(shortHash(key, 4)),
    held: (key, value) => cells.get(shortHash(key, 4)) === valueHash(slug, value),
  };
}
