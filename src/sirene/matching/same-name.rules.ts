// When two names are the same organisation's. The register's rule of identity adds SIRENs, websites and towns.

import { hasOtherScript, plainText, spelled } from '#kit/base/text.ts';
import { legalForms, nameForm } from './name-form.rules.ts';

/** How names are compared: without accents, case, legal form nor spaces; « Fit Lab » is « Fitlab ». */
export function nameKey(name: string): string {
  if (/^[A-Za-z\d]+$/.test(name)) return name.toLowerCase();
  if (!hasOtherScript(name)) return nameForm(spelled(name))?.whole ?? plainText(name);
  const words = plainText(name.normalize('NFKC').replace(otherLegalForms, ' ')).split(/[^\p{L}\p{M}\p{N}]+/u);
  return words.filter((word) => !legalForms.has(word)).join('') || plainText(name);
}

const otherLegalForms = /(?:株式|有限|合同)会社|(?:股份)?有限公司|주식회사|\([株주]\)|^(?:ООО|ТОВ)\s/g;

const formerly = String.raw`(?:(?:formerly|previously)(?: known as| called| named)?|anciennement|pr[ée]c[ée]demment|auparavant|ancien nom|f/?k/?a)[\s:]+`;
const shortFormerly = String.raw`(?:ex[\s:.‐–-]+|anc\.\s*)`;
const formerPatterns: readonly RegExp[] = [
  String.raw`[(\[]\s*(?:${formerly}|${shortFormerly})([^()\[\]]+)[)\]]`,
  String.raw`(?:,|\s[-–—|/])\s*(?:${formerly}|${shortFormerly})(.+)`,
  // Without punctuation, « ex » needs its hyphen, and no article: « Deus Ex Machina » and « Club des ex-mineurs » are whole.
  String.raw`(?<!\b(?:des?|du|les?|la|aux?|of|the))\s(?:${formerly}|ex-)(.+)`,
].map((ending) => new RegExp(`^(.+?)${ending}$`, 'i'));
const renamedPattern =
  /^(.+?)\(\s*(?:(?:rebranded|renamed)(?: as| to)?|now known as|devenue?|désormais)\s([^()]+)\)$/i;
const nextFormerName = new RegExp(String.raw`\s*[,;/]\s*(?:${formerly}|${shortFormerly})`, 'i');
/** A longer cell is no name, and would make the patterns slow. */
const cellLengthMax = 300;

interface SplitName {
  readonly name: string;
  readonly formerNames: readonly string[];
}

/** « Ecliria (ex-Dervanne) » is Ecliria, once called Dervanne. */
export function splitFormerNames(cell: string): SplitName {
  const whole = { name: cell, formerNames: [] };
  if (cell.length > cellLengthMax || !/[\s(,]/.test(cell)) return whole;
  const [, before, after] = renamedPattern.exec(cell) ?? [];
  if (before && after?.trim()) return { name: after.trim(), formerNames: [before.trim()] };
  for (const pattern of formerPatterns) {
    const [, name, former] = pattern.exec(cell) ?? [];
    if (!name?.trim() || !former?.trim()) continue;
    return { name: name.trim(), formerNames: former.trim().split(nextFormerName) };
  }
  return whole;
}

export interface OwnNames {
  /** The key of its present name. */
  readonly name: string;
  /** The keys of all its names, former ones included. */
  readonly names: readonly string[];
  /** The same names, as they are written. */
  readonly spellings: readonly string[];
}

export function ownNames(cells: readonly string[]): OwnNames {
  const spellings: string[] = [];
  for (const cell of cells) {
    if (spellings.includes(cell)) continue;
    const { name, formerNames } = splitFormerNames(cell);
    spellings.push(name, ...formerNames);
  }
  const names: string[] = [];
  for (const key of spellings.map(nameKey))
    if (/[\p{L}\d]/u.test(key) && !names.includes(key)) names.push(key);
  return { name: names[0] ?? '', names, spellings };
}

/** Null unless one has the other's present name. Keys have no punctuation, yet « Orvalys+ » may not be « Orvalys ». */
export function compareOwnNames(a: OwnNames, b: OwnNames): 'equal' | 'core' | null {
  if (!a.names.includes(b.name) && !b.names.includes(a.name)) return null;
  const agree = a.spellings.some((one) =>
    b.spellings.some((other) => one.includes('+') === other.includes('+')),
  );
  return agree ? 'equal' : 'core';
}
