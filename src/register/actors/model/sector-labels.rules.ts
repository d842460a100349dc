// What a list's label says about sectors, whatever its spelling.
import { codesOf, type Domain, domains } from '../core/vocabulary.rules.ts';
import { headingKey } from './import-fields.rules.ts';
import {
  emptyWords,
  equivalentWords,
  generalSectors,
  sectorWords,
  standaloneWords,
} from './sector-words.rules.ts';

export interface LabelMeaning {
  /** `same`: it names these shipped sectors. `narrower`: a part of the first. `standalone`: a usual sector under none. */
  readonly kind: 'same' | 'narrower' | 'standalone' | 'empty' | 'unknown';
  readonly sectors: readonly Domain[];
}

const unknown: LabelMeaning = { kind: 'unknown', sectors: [] };
const empty: LabelMeaning = { kind: 'empty', sectors: [] };

function singular(word: string): string {
  if (word.length <= 3 || word === 'news') return word;
  return word
    .replace(/(?<!s)s$|(?<=u)x$/, '')
    .replace(/al$/, 'au')
    .replace(/(?<=[^aeo])y$/, 'ie');
}

function wordsOf(text: string): string[] {
  return headingKey(text)
    .split(' ')
    .filter((word) => word !== '' && word !== 'and' && word !== 'et');
}

function keyOf(words: readonly string[]): string {
  // "Sports Tech", "SportsTech" and « Sportech » are one.
  return words
    .flatMap((word) => word.split(/(?=techs?$)/))
    .map(singular)
    .join('')
    .replace(/ttech$/, 'tech');
}

const equivalents = new Map(
  equivalentWords.flatMap((line) => {
    const keys = line.split(',').map((name) => keyOf(wordsOf(name)));
    return keys.map((key) => [key, keys[0]] as const);
  }),
);

/** The same for all spellings of a name: case, accents, spaces, signs, "and" and plurals do not count. */
export function sectorKey(text: string): string {
  const key = keyOf(wordsOf(text)) || headingKey(text);
  return equivalents.get(key) ?? key;
}

interface Term extends LabelMeaning {
  readonly text: string;
}

function termsIn(list: string, meaning: LabelMeaning): Term[] {
  return list
    .split(/,\s*/)
    .filter(Boolean)
    .map((text) => ({ text, ...meaning }));
}

const terms: readonly Term[] = [
  ...termsIn(emptyWords, empty),
  ...termsIn(standaloneWords, { kind: 'standalone', sectors: [] }),
  ...codesOf(domains).flatMap((code) => {
    const { same, narrower } = sectorWords[code];
    return [
      ...termsIn(narrower, { kind: 'narrower', sectors: [code] }),
      ...termsIn([code, domains[code].fr, domains[code].en, same].join(), { kind: 'same', sectors: [code] }),
    ];
  }),
];
const prefixes = terms
  .filter(({ text }) => text.endsWith('*'))
  .map((term) => ({ ...term, text: term.text.slice(0, -1) }));
const termsByKey = new Map(
  terms
    .filter(({ text }) => !text.endsWith('*'))
    .flatMap((term) => [sectorKey(term.text), keyOf(wordsOf(term.text))].map((key) => [key, term] as const)),
);
const termWordsMax = 4;

/** The longest term that these words start with, and how many of them it takes. */
function firstTerm(words: readonly string[]): [Term | undefined, number] {
  for (let length = words.length; length > 0; length -= 1) {
    const term = termsByKey.get(keyOf(words.slice(0, length)));
    if (term && term.sectors.length > 0 && !term.text.startsWith('=')) return [term, length];
  }
  return [prefixes.find(({ text }) => words[0]?.startsWith(text)), 1];
}

function sectorsAmong(words: readonly string[]): Domain[] {
  const found = new Set<Domain>();
  for (let at = 0; at < words.length;) {
    const [term, length] = firstTerm(words.slice(at, at + termWordsMax));
    for (const sector of term?.sectors ?? []) found.add(sector);
    at += length;
  }
  const specific = [...found].filter((sector) => !generalSectors.includes(sector));
  return specific.length > 0 ? specific : [...found];
}

const headingWord = /^(?:categor(?:y|ie)|secteur|sector|domaine|activite)s?$/;
const notGiven =
  /^(?:non|not|pas) (?:de$|dispo|avail|rense|class|commun|defin|preci|specif|applic|connu|known|categ)/;

function readPart(text: string): LabelMeaning {
  const all = wordsOf(text);
  const words = all.filter((word) => !headingWord.test(word));
  if (!/\p{L}/u.test(words.join('')) || notGiven.test(words.join(' '))) return empty;
  const term = termsByKey.get(keyOf(words));
  if (term) return term;
  const sectors = sectorsAmong(all);
  return sectors.length > 0 ? { kind: 'narrower', sectors } : unknown;
}

const conjunction = /[,/&+]|\s(?:and|et|-)\s/i;

/** Reads one label, which may be compound: "PropTech & Real Estate" is property. */
export function readLabel(text: string): LabelMeaning {
  if (text.length > 100) return unknown;
  const whole = termsByKey.get(sectorKey(text));
  if (whole) return whole;
  const parts = text
    .split(conjunction)
    .map(readPart)
    .filter(({ kind }) => kind !== 'empty');
  if (parts.length <= 1) return parts[0] ?? empty;
  const sectors = [...new Set(parts.flatMap((part) => part.sectors))];
  if (sectors.length === 0) return unknown;
  const named = parts.flatMap((part) => (part.kind === 'same' ? part.sectors : []));
  if (sectors.every((sector) => named.includes(sector))) return { kind: 'same', sectors };
  // A company of "Insurance & Legal" is seldom of both, so the label is kept whole, under its first sector.
  return { kind: 'narrower', sectors: sectors.slice(0, 1) };
}

/** Whether the whole text is one of the listed words, as opposed to holding one. */
export function isListedLabel(text: string): boolean {
  return termsByKey.has(sectorKey(text));
}

/** Whether a cell names a sector, or several. A sentence or a web address that mentions one does not. */
export function namesSector(cell: string): boolean {
  if (cell.length > 300 || /@|:\/\/|\w\.[a-z]{2}/.test(cell)) return false;
  const parts = cell.split(/[|;\n]/).flatMap((part) => part.split(conjunction));
  if (parts.some((part) => wordsOf(part).length > termWordsMax)) return false;
  const kinds = (isListedLabel(cell) ? [cell] : parts)
    .map((part) => readLabel(part).kind)
    .filter((kind) => kind !== 'empty');
  return kinds.length > 0 && kinds.filter((kind) => kind === 'unknown').length <= kinds.length / 2;
}
