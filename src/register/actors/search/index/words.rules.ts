import type { Lang, Said } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { plainText } from '#kit/base/text.ts';
import { codesOf, type Domain, domains, kinds, layers } from '../../core/vocabulary.rules.ts';
import { stemOf } from './french-stem.rules.ts';
import { relatedStems } from './related-words.rules.ts';

/** « r.p.s. », « r. p. s. »: one word, written letter by letter. */
const dottedLetters = /(?<![\p{L}\p{N}])(?:[\p{L}\p{N}]\. ?){2,}(?:[\p{L}\p{N}](?![\p{L}\p{N}]))?/gu;
/** What an apostrophe leaves of an article: « l'éducation », « qu'une ». */
const elision = /(?<![\p{L}\p{N}])(?:[cdjlmnst]|qu|jusqu|lorsqu|puisqu)['´`ʼ](?=[\p{L}\p{N}])/gu;

/** The words that initials leave out. */
const particles = new Set(
  'a au aux avec d de des du en et l la le les of ou par pour sur the un une and for in'.split(' '),
);

const frenchJoining = new Set(
  'au aux avec de des du et la le les ou par pour sur un une dans qui que vos votre leur leurs ses nos notre mes chez sont'.split(
    ' ',
  ),
);
const englishJoining = new Set(
  'of the and for to with that which who from by your their our is are into'.split(' '),
);
const joining = new Set([
  ...particles,
  ...frenchJoining,
  ...englishJoining,
  'an',
  'on',
  'at',
  'as',
  'my',
  'via',
]);

/** Words that join others: a text may be found without them, and they decide nothing. The letter of « série A » is not one. */
export function isJoining(word: string, previous = ''): boolean {
  return joining.has(word) && !(word === 'a' && /^series?$/.test(previous));
}

/** Only joining words tell. */
export function languageOfWord(word: string): Lang | null {
  return frenchJoining.has(word) ? 'fr' : englishJoining.has(word) ? 'en' : null;
}

/**
 * The words of a text that `plainText` (or `register.plain`) has made plain already, as the search compares them: « & » is `et`,
 * « R.P.S. » is `rps`, elided articles go, every other sign only separates. « H3C-Énergies » is `h3c`, `energies`.
 */
export function tokensOf(plain: string): readonly string[] {
  const text = joinedUp(plain);
  const words: string[] = [];
  eachWord(text, (from, until) => words.push(text.slice(from, until)));
  return words;
}

/** The same text, where every word is one run of letters and digits (`eachWord`). */
export function joinedUp(plain: string): string {
  let text = plain;
  if (text.includes('&')) text = text.replaceAll('&', ' et ');
  if (text.includes('.'))
    text = text.replace(dottedLetters, (letters) => `${letters.replace(/[.\s]/g, '')} `);
  if (/['´`ʼ]/.test(text)) text = text.replace(elision, ' ');
  return text;
}

/** Where each run of letters and digits begins and ends, and its `hashOf`: a million actors hold tens of millions of them. */
export function eachWord(text: string, visit: (from: number, until: number, hash: number) => void): void {
  let from = 0;
  let hash = 0;
  for (let at = 0; at <= text.length; at += 1) {
    const code = at < text.length ? text.charCodeAt(at) : 32;
    const isInside =
      (code >= 97 && code <= 122) || (code >= 48 && code <= 57) || (code > 127 && isLetter(code));
    if (isInside) hash = (Math.imul(hash, 31) + code) | 0;
    else {
      if (at > from) visit(from, at, hash);
      from = at + 1;
      hash = 0;
    }
  }
}

/** The number by which the lexicon finds a word. */
export function hashOf(word: string): number {
  let hash = 0;
  for (let at = 0; at < word.length; at += 1) hash = (Math.imul(hash, 31) + word.charCodeAt(at)) | 0;
  return hash;
}

const letters = new Map<number, boolean>();

/** Letters and digits beyond ASCII; each sign is judged once. */
function isLetter(code: number): boolean {
  const known = letters.get(code);
  if (known !== undefined) return known;
  const judged = /[\p{L}\p{N}]/u.test(String.fromCharCode(code));
  letters.set(code, judged);
  return judged;
}

/** The words of a text as somebody wrote it. */
export function wordsOf(text: string): readonly string[] {
  return tokensOf(plainText(text));
}

/** Words without those that only join; all of them when nothing else is there. */
export function tellingWords(words: readonly string[]): readonly string[] {
  const telling = words.filter((word, at) => !isJoining(word, words[at - 1]));
  return telling.length > 0 ? telling : words;
}

/** The first letters of the words of a name: « Commissariat à l’énergie atomique » is `cea`; none below three words. */
export function initialsOf(words: readonly string[]): string | null {
  const telling = words.filter((word) => !particles.has(word) && /^\p{L}/u.test(word));
  return telling.length < 3 ? null : telling.map((word) => word[0]).join('');
}

/** One word of a search: the text to find, and the codes whose name it begins (« energ » begins Énergie). */
export interface SearchWord {
  readonly text: string;
  readonly kinds: readonly string[];
  readonly layers: readonly string[];
  readonly domains: readonly string[];
}

const wordsMax = 8;
/** Below three letters a prefix names half of the vocabulary. */
const prefixLengthMin = 3;

/**
 * The words of a search, as texts are cut (`tokensOf`), without those that only join. A number typed in groups (« 200 040 715 ») is
 * one word: a SIREN is printed that way. Every word must be found; each may be found in the texts of an actor or in the name of
 * its kind, layer or domain.
 */
export function searchWords(query: string): readonly SearchWord[] {
  const plain = plainText(query).replace(/(?<=\d)\s+(?=\d)/g, '');
  if (plain.trim() === '') return [];
  const words = tellingWords(tokensOf(plain)).slice(0, wordsMax);
  // Nothing but signs (« % ») is still a question, and the answer is not « everything ».
  return (words.length > 0 ? words : [plain.trim()]).map((word) => searchWord(word));
}

/** Common words for a shipped sector, in English and in French, that do not begin its name. All are plain and singular. */
const sectorSynonyms: Readonly<Partial<Record<Domain, string>>> = {
  health: 'healthcare healthtech medtech biotech biotechnology biotechnologie ehealth esante',
  energy: 'cleantech energytech',
  environment: 'cleantech greentech climatetech ecotech',
  finance: 'fintech insurtech assurtech',
  education: 'edtech',
  agriculture: 'agritech agtech agrotech',
  ai: 'ai ia',
  connected_objects: 'iot',
  microelectronics: 'semiconductor semiconducteur',
  cybersecurity: 'infosec',
  sport: 'sportech sporttech',
  real_estate: 'proptech',
  construction: 'btp contech',
  travel: 'traveltech',
  hr: 'hr rh hrtech',
  legal: 'legaltech',
  marketing: 'martech',
  fashion: 'fashiontech',
  food: 'foodtech',
  aerospace: 'spacetech',
  blockchain: 'web3',
};

const sectorsBySynonym = Map.groupBy(
  codesOf(domains).flatMap((code) => sectorSynonyms[code]?.split(' ').map((word) => ({ word, code })) ?? []),
  (one) => one.word,
);

function sectorsCalled(word: string): Domain[] {
  const singular = word.length > 5 ? word.replace(/s$/, '') : word;
  return sectorsBySynonym.get(singular)?.map((one) => one.code) ?? [];
}

/** « Tourisme et voyage » is also « tourisme » and « voyage ». */
export function sectorNames({ fr, en }: Said): string[] {
  return [fr, en].flatMap((name) => [name, ...name.split(/ (?:et|and|&) /)]);
}

/** The same for a phrase in any gender and number. */
function phraseKey(words: readonly string[]): string {
  return tellingWords(words).map(stemOf).join(' ');
}

const sectorsByName = new Map(
  codesOf(domains).flatMap((code) =>
    sectorNames(domains[code]).map((name) => [phraseKey(wordsOf(name)), code] as const),
  ),
);

/** The shipped sector that has exactly this name, if any. */
export function sectorsNamed(words: readonly string[]): Domain[] {
  const code = sectorsByName.get(phraseKey(words));
  return code ? [code] : [];
}

type Extent = 'whole' | 'beginning';

export function searchWord(text: string, extent: Extent = 'beginning'): SearchWord {
  return {
    text,
    kinds: begunBy(text, kinds, extent),
    layers: begunBy(text, layers, extent),
    domains: [...new Set([...begunBy(text, domains, extent), ...sectorsCalled(text)])],
  };
}

function begunBy(word: string, vocabulary: Readonly<Record<string, Said>>, extent: Extent): string[] {
  if (word.length < prefixLengthMin) return [];
  const stems = relatedStems(word);
  return codesOf(vocabulary).filter((code) =>
    wordsOfName(vocabulary[code] ?? {}).some(
      ({ text, stem }) => (extent === 'beginning' && text.startsWith(word)) || stems.has(stem),
    ),
  );
}

const wordsOfName = memoize((name: Partial<Said>) =>
  Object.values(name)
    .flatMap(beginningsOf)
    .map((text) => ({ text, stem: stemOf(text) })),
);

/** « Start-up » answers to start, to up and to startup; « Pôle ou cluster » to each of its words. */
export function beginningsOf(name: string): string[] {
  const glued = name.split(/\s+/).map((part) => wordsOf(part).join(''));
  return [...wordsOf(name), ...glued].filter((word) => word.length >= prefixLengthMin);
}

/**
 * Which of its other names made an actor answer what was typed: null when its own name did, or when none of them did (its town,
 * what it is for). A word answers by its beginning, by its stem, or glued to its neighbours.
 */
export function matchedName(typed: string, name: string, otherNames: readonly string[]): string | null {
  const words = tellingWords(tokensOf(plainText(typed)));
  if (words.length === 0 || answers(words, name)) return null;
  return otherNames.find((other) => answers(words, other)) ?? null;
}

function answers(words: readonly string[], name: string): boolean {
  const tokens = tokensOf(plainText(name));
  const glued = tokens.map((_token, at) => tokens.slice(at).join(''));
  return words.every(
    (word) =>
      tokens.some((token) => token.startsWith(word) || stemOf(token) === stemOf(word)) ||
      glued.some((text) => text.startsWith(word)) ||
      glued.some((text) => text.startsWith(words.join(''))),
  );
}
