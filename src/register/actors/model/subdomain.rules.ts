import type { Lang, Said } from '#kit/base/i18n.ts';
import { type Domain, domains } from '../core/vocabulary.rules.ts';
import { headingKey } from './import-fields.rules.ts';
import { isDomain } from './taxonomy.rules.ts';

// A field of the territory’s own is a value of the filter by field, under the one of the vocabulary that holds it: who is of
// « e-commerce » is of commerce, so that choosing commerce finds it too.

/** Stands for the parent in the code and the values of a sector that has none. It is not a sector itself. */
export const noParent = 'other';
export type SectorParent = Domain | typeof noParent;

export function isSectorParent(code: string): code is SectorParent {
  return code === noParent || isDomain(code);
}

/** Whether this is the code of an own sector without a parent. */
export function isParentless(code: string): boolean {
  return code.startsWith(`${noParent}.`);
}

/** The sectors by which an actor is ranked: the shipped ones, then its own that have no parent. */
export function topSectors(actor: {
  readonly domains: readonly string[];
  readonly subdomains: readonly string[];
}): readonly string[] {
  return actor.subdomains.length === 0
    ? actor.domains
    : [...actor.domains, ...actor.subdomains.filter(isParentless)];
}

/** « commerce.e-commerce »: a field of the territory’s own as filters name it, the same however its French name is accented. */
export function ownFieldCode(domain: SectorParent, nameFr: string): string {
  return `${domain}.${headingKey(nameFr).replaceAll(' ', '-')}`;
}

function parentOf(code: string): SectorParent | null {
  const [, parent = ''] = /^([a-z_]+)\.[\p{L}\p{N}]+(?:-[\p{L}\p{N}]+)*$/u.exec(code) ?? [];
  return isSectorParent(parent) ? parent : null;
}

export function isOwnSector(code: string): boolean {
  return parentOf(code) !== null;
}

/** The shipped sector above an own one; null for any other code. */
export function domainOfOwn(code: string): Domain | null {
  const parent = parentOf(code);
  return parent === noParent ? null : parent;
}

/** « Commerce : E-commerce », or the name alone without a parent. */
export function withParentName(parent: SectorParent, name: Said): Said {
  if (parent === noParent) return name;
  return { fr: `${domains[parent].fr}\u00a0: ${name.fr}`, en: `${domains[parent].en}: ${name.en}` };
}

/** How a code is said where the name that the territory gave is not at hand. */
export function ownFieldSaid(code: string): Said | null {
  const domain = parentOf(code);
  if (domain === null) return null;
  const name = code.slice(domain.length + 1).replaceAll('-', ' ');
  return withParentName(domain, { fr: name, en: name });
}

/** « commerce: E-commerce »: how a list’s word for a field of the territory’s own is kept as a value. */
export function ownFieldContent(domain: SectorParent, nameFr: string): string {
  return `${domain}: ${nameFr}`;
}

/** What a kept value of a field says: the one of the vocabulary, and the territory’s own with the name it had. */
export function readField(content: string): {
  readonly domain: string;
  readonly own: { readonly code: string; readonly nameFr: string } | null;
} {
  const [domain = '', ...rest] = content.split(': ');
  const nameFr = rest.join(': ');
  const own =
    nameFr === '' || !isSectorParent(domain) ? null : { code: ownFieldCode(domain, nameFr), nameFr };
  return { domain, own };
}

/** A kept value of a field in words. */
export function fieldText(content: string, lang: Lang): string {
  const { domain, own } = readField(content);
  if (!isDomain(domain)) return own?.nameFr ?? content;
  const said = domains[domain][lang];
  return own === null ? said : `${said}${lang === 'fr' ? '\u00a0: ' : ': '}${own.nameFr}`;
}

/** Whether a count of this sector, under a filter on these, is the count of its own list. Sectors of a filter are alternatives. */
export function isAmongSectors(sector: string, asked: readonly string[]): boolean {
  return asked.length === 0 || asked.includes(sector) || asked.includes(domainOfOwn(sector) ?? '');
}
