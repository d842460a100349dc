// Which documents hold the letters of a typed word.
import { errorsAllowed, isSlip, letterDistance } from '#sirene/public.ts';
import type { Facet } from '../../model/filters.rules.ts';
import { domainOfOwn } from '../../model/subdomain.rules.ts';
import { addDoc, type DocSet, eachDoc, intersect } from './doc-set.rules.ts';
import { isInGlossary } from './glossary.rules.ts';
import { numbersOf } from './lexicon.rules.ts';
import { inName, inTown } from './postings.rules.ts';
import { isBuiltOn, isPartOf, type TypedWord } from './query.rules.ts';
import { relatedWords } from './related-words.rules.ts';
import { addCells, type SearchIndex } from './search-index.rules.ts';
import { type SearchWord, searchWord } from './words.rules.ts';

/** The documents that answer one word: at all, by a word of a name that begins so, by the first word of a name. */
export interface WordHolders {
  readonly all: DocSet;
  readonly named: DocSet;
  readonly first: DocSet;
}

/** Below this, letters are looked for at the beginning of words only. */
const insideLengthMin = 3;
/** Below this, a word is not read as several glued together. */
const gluedLengthMin = 5;

export function wordHolders(index: SearchIndex, word: TypedWord): WordHolders {
  const holders = emptyHolders(index);
  const { lexicon, postings } = index;
  const { text } = word;
  const begun = lexicon.beginning(text);
  if (word.isWhole) addWhole(index, word, holders);
  else postings.collectBegun(begun, holders);
  if (!word.isWhole && text.length >= insideLengthMin) {
    const others = (words: readonly number[]) =>
      words.filter((number) => number < begun.from || number >= begun.until);
    postings.collectAll(others(relatedWords(text).flatMap((one) => lexicon.akin(one))), holders);
    const anywhere = { all: holders.all, named: null, first: null };
    const inside = others(lexicon.containing(text));
    const parts = isInGlossary(text) ? inside.filter((one) => isPartOf(text, lexicon.wordAt(one))) : inside;
    postings.collectAll(parts, anywhere);
    if (parts.length < inside.length) postings.collectAll(inside, anywhere, inName);
  }
  for (const doc of index.initials.get(text) ?? []) {
    addDoc(holders.all, doc);
    addDoc(holders.named, doc);
  }
  if (text.length >= gluedLengthMin)
    for (const parts of partings(index, text)) addGlued(index, parts, holders);
  addCoded(index, word, holders.all);
  return holders;
}

function addWhole({ lexicon, postings }: SearchIndex, word: TypedWord, holders: WordHolders): void {
  const { text } = word;
  const isKept = (number: number): boolean => isBuiltOn(word, lexicon.wordAt(number));
  postings.collectAll(lexicon.akin(text).filter(isKept), holders);
  if (text.length < insideLengthMin) return;
  const anywhere = { all: holders.all, named: null, first: null };
  const [begun, containing] = [lexicon.beginning(text), lexicon.containing(text)];
  postings.collectAll(numbersOf(begun).filter(isKept), holders);
  postings.collectAll(containing.filter(isKept), anywhere);
  // It may still be a part of a name, or the first letters of a town.
  postings.collectAll(containing, anywhere, inName);
  postings.collectBegun(begun, anywhere, inTown);
}

/** Two words typed apart that a name writes as one (« fit lab » for Fitlab), or that together begin the name of a code (« start up »). */
export function pairHolders(index: SearchIndex, first: string, second: TypedWord): WordHolders {
  const glued = first + second.text;
  const holders = emptyHolders(index);
  index.postings.collectBegun(index.lexicon.beginning(glued), holders);
  // A name that is half typed: « Colis Pr ».
  if (second.isWhole) addGlued(index, [first, second.text], holders);
  addCoded(index, searchWord(glued), holders.all);
  return holders;
}

/** Those with a name that begins with these words, the last one perhaps half typed. */
export function namesBeginning(index: SearchIndex, words: readonly string[]): DocSet {
  const holders = emptyHolders(index);
  const [first] = words;
  if (words.length > 1) addGlued(index, words, holders);
  else if (first) index.postings.collectBegun(index.lexicon.beginning(first), holders);
  return holders.first;
}

function emptyHolders({ pool }: SearchIndex): WordHolders {
  return { all: pool.take(), named: pool.take(), first: pool.take() };
}

const facetOfCodes: readonly (readonly [Facet, 'kinds' | 'layers' | 'domains'])[] = [
  ['kind', 'kinds'],
  ['layer', 'layers'],
  ['domain', 'domains'],
];

/** What is filed under it is mostly a neighbouring trade, such as photonics or lasers, and is found by its own name. */
const looseSector = 'imaging';

/** Adds those whose kind, layer or domain has a name that the word begins. */
export function addCoded(index: SearchIndex, word: Omit<SearchWord, 'text'>, all: DocSet): void {
  const { cells } = index;
  const wanted = new Uint8Array(cells.size);
  for (const [facet, codes] of facetOfCodes) {
    if (word[codes].length === 0) continue;
    const side = cells.sides.find((one) => one.facet === facet);
    if (!side) continue;
    const chosen = Uint8Array.from(side.values, (value) => (word[codes].includes(value) ? 1 : 0));
    const isUnderLoose = (code: number): boolean => domainOfOwn(side.values[code] ?? '') === looseSector;
    for (let cell = 0; cell < cells.size; cell += 1) {
      const end = side.starts[cell + 1] ?? 0;
      const start: number = side.starts[cell] ?? 0;
      for (let at: number = start; at < end; at += 1) {
        const code = side.codes[at] ?? 0;
        if (chosen[code] === 0) continue;
        if (side.values[code] !== looseSector || !side.codes.slice(start, end).some(isUnderLoose))
          wanted[cell] = 1;
      }
    }
  }
  if (!wanted.includes(1)) return;
  addCells(index, (cell) => wanted[cell] === 1, all);
}

const partsMax = 4;
const partLengthMin = 2;

/** The ways of reading « fitlab » as words of names glued together: each known whole, the last perhaps only begun. */
function partings(index: SearchIndex, text: string, depth = 1): string[][] {
  if (depth >= partsMax) return [];
  const found: string[][] = [];
  for (let at = partLengthMin; at <= text.length - partLengthMin; at += 1) {
    const [head, rest] = [text.slice(0, at), text.slice(at)];
    if (index.lexicon.numberOf(head) === undefined) continue;
    if (isBegun(index, rest)) found.push([head, rest]);
    for (const more of partings(index, rest, depth + 1)) found.push([head, ...more]);
  }
  return found;
}

function isBegun({ lexicon }: SearchIndex, letters: string): boolean {
  const { from, until, later } = lexicon.beginning(letters);
  return until > from || later.length > 0;
}

/** Adds those one of whose names holds these words one after the other. */
function addGlued(index: SearchIndex, parts: readonly string[], holders: WordHolders): void {
  let held: DocSet | null = null;
  parts.forEach((part, at) => {
    const one = index.pool.take();
    const { lexicon, postings } = index;
    const sets = { all: one, named: null, first: null };
    if (at === parts.length - 1) postings.collectBegun(lexicon.beginning(part), sets, inName);
    else postings.collectAll([lexicon.numberOf(part) ?? -1], sets, inName);
    if (held === null) held = one;
    else intersect(held, one);
  });
  if (held === null) return;
  const phrase = parts.join(' ');
  eachDoc(held, (doc) => {
    const names = index.documents.namesOf[doc] ?? '';
    const begins = names.includes(`|${phrase}`);
    if (!begins && !names.includes(` ${phrase}`)) return;
    addDoc(holders.all, doc);
    addDoc(holders.named, doc);
    if (begins) addDoc(holders.first, doc);
  });
}

/** A word of four letters may only hold a slip of the fingers. */
const slipLength = 4;
/** The most errors that any word may hold (`errorsAllowed`). */
const errorsMax = 2;

/** The documents whose names or town hold a word that this one may be, mistyped: with one error, then with two at most. */
export function nearHolders(index: SearchIndex, word: string): readonly DocSet[] {
  const allowed = word.length === slipLength ? 1 : errorsAllowed(word.length);
  const meant: number[][] = Array.from({ length: errorsMax }, () => []);
  if (allowed > 0)
    index.lexicon.near(word, allowed, (number, other) => {
      const errors =
        word.length === slipLength
          ? isSlip(word, other)
            ? 1
            : errorsMax + 1
          : letterDistance(word, other, allowed);
      if (errors <= allowed)
        for (let at = Math.max(errors, 1); at <= errorsMax; at += 1) meant[at - 1]?.push(number);
    });
  return meant.map((words) => {
    const all = index.pool.take();
    index.postings.collectAll(words, { all, named: null, first: null }, inName | inTown);
    return all;
  });
}
