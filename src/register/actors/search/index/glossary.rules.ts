// Reads the French-English glossary of ../search-glossary. Its format is in src/register/README.md.
import type { Lang } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { letterDistance } from '#sirene/public.ts';
import { glossarySubjects } from '../glossary/subjects.rules.ts';
import { inflections, rootOf } from './word-forms.rules.ts';
import { tellingWords, wordsOf } from './words.rules.ts';

/** One way to say a meaning: a word or a phrase, plain and without joining words. */
export interface Wording {
  readonly words: readonly string[];
  readonly lang: Lang;
  readonly meaning: Meaning;
}

export interface Meaning {
  readonly wordings: readonly Wording[];
  /** English words for narrower or neighbouring meanings, separated by commas. */
  readonly related: string;
}

function phrasesOf(list: string): (readonly string[])[] {
  return list
    .split(',')
    .map((text) => tellingWords(wordsOf(text)))
    .filter((words) => words.length > 0);
}

function readLine(line: string): Wording[] {
  const [french = '', english = '', related = ''] = line.split(/[=>]/);
  const wordings: Wording[] = [];
  const meaning = { wordings, related };
  for (const words of phrasesOf(french)) wordings.push({ words, lang: 'fr', meaning });
  for (const words of phrasesOf(english)) wordings.push({ words, lang: 'en', meaning });
  return wordings;
}

let byBeginning: ReadonlyMap<string, readonly Wording[]> | undefined;

/** It is read once, at the first search or before. */
export function loadGlossary(): ReadonlyMap<string, readonly Wording[]> {
  byBeginning ??= Map.groupBy(
    glossarySubjects.flatMap((text) => text.split('\n')).flatMap(readLine),
    ({ words }) => words[0]?.slice(0, 3) ?? '',
  );
  return byBeginning;
}

/** The wordings whose first three letters are this word's: no inflection changes those. */
function beginningLike(word = ''): readonly Wording[] {
  return loadGlossary().get(word.slice(0, 3)) ?? [];
}

/** The inflections of each of its words. */
export const formsOf = memoize(({ words, lang }: Wording): readonly (readonly string[])[] =>
  words.map((word) => inflections(word, lang)),
);

/** Null for a phrase. */
export const rootOfWording = memoize(({ words, lang }: Wording): string | null =>
  words.length === 1 ? rootOf(words[0] ?? '', lang) : null,
);

/** The wordings that these words are, in any gender and number. */
export function lookUp(words: readonly string[]): Wording[] {
  return beginningLike(words[0]).filter(
    (one) =>
      one.words.length === words.length && formsOf(one).every((forms, at) => forms.includes(words[at] ?? '')),
  );
}

export function isInGlossary(word: string): boolean {
  return lookUp([word]).length > 0;
}

export function lookUpByRoot(word: string): Wording[] {
  const roots = { fr: rootOf(word, 'fr'), en: rootOf(word, 'en') };
  return beginningLike(word).filter(
    (one) => roots[one.lang] !== null && rootOfWording(one) === roots[one.lang],
  );
}

const mistypedLengthMin = 7;

/** The words that this one would be without one typing error after its third letter. */
export function lookUpMistyped(word: string): Wording[] {
  if (word.length < mistypedLengthMin) return [];
  return beginningLike(word).filter(
    (one) => one.words.length === 1 && formsOf(one)[0]?.some((form) => letterDistance(word, form, 1) <= 1),
  );
}

/** Whether the other language has the same word only for something else: « pain », « location », « chat ». */
export const isFalseFriend = memoize((wording: Wording): boolean => {
  const others = lookUp(wording.words).filter((one) => one.lang !== wording.lang);
  return others.length > 0 && others.every((one) => one.meaning !== wording.meaning);
});

/** In both languages, where the glossary has a line for them. */
export const relatedWordings = memoize(({ related }: Meaning): readonly Wording[] =>
  phrasesOf(related).flatMap((words) => {
    const known = lookUp(words).filter((one) => one.lang === 'en');
    return known.length > 0 ? known.flatMap((one) => one.meaning.wordings) : readLine(`= ${words.join(' ')}`);
  }),
);
