// A row's version: a short hash of each exported cell. When the file comes back, it tells a cell edited in the file from one
// changed in Totem since.
import type { Said } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { type CellValue, type Field, type StoredActor, valueList } from './field.rules.ts';

export const versionHeading: Said = { fr: 'Version (ne pas modifier)', en: 'Version (do not edit)' };

function shortHash(text: string, length: number): string {
  return BigInt(`0x${sha256(text).slice(0, 16)}`)
    .toString(36)
    .slice(-length);
}

/** Spreadsheets change spaces and line ends, which is no edit. */
export function comparable(value: CellValue): string {
  const parts = valueList(value).map((one) => one.normalize('NFC').replace(/\s+/g, ' ').trim());
  return parts.sort().join('\n');
}

function valueHash(slug: string, value: CellValue): string {
  return shortHash(`${slug} ${comparable(value)}`, 6);
}

/** Give only the fields that the file holds: a short hash does not hide a value. */
export function rowVersion(actor: StoredActor, fields: readonly Field[]): string {
  const cells = fields.map((field) => shortHash(field.key, 4) + valueHash(actor.slug, field.read(actor)));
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
