// Which documents hold a term of a query, and in what form.
import type { Lang } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import { addDoc, type DocSet, eachDoc, intersect, removeDoc, unite } from './doc-set.rules.ts';
import { formsOf, isFalseFriend, isInGlossary, rootOfWording, type Wording } from './glossary.rules.ts';
import { type Lexicon, numbersOf } from './lexicon.rules.ts';
import { Occurrences } from './occurrences.rules.ts';
import type { Term } from './query.rules.ts';
import { relatedWords } from './related-words.rules.ts';
import type { SearchIndex } from './search-index.rules.ts';
import { isSameVerb, losesVerbSuffix, rootOf } from './word-forms.rules.ts';
import { addCoded } from './word-holders.rules.ts';
import { type Phrase, wordCode } from './word-order.rules.ts';
import { sectorsNamed } from './words.rules.ts';

export interface TermMatch {
  readonly term: Term;
  /** Hold it as typed, in any gender and number. */
  readonly typed: DocSet;
  /** Hold that, a synonym or a translation. */
  readonly same: DocSet;
  /** Hold another form of the same verb, or are in the sector that it names. */
  readonly derived: DocSet;
  /** All of those, and those that hold it inside a word, or hold the words of a phrase near one another. */
  readonly full: DocSet;
  readonly parts: readonly TermMatch[];
  /** The words that only share its stem. They give partial matches. */
  readonly sameStem: readonly number[];
  /** How texts say it. */
  readonly phrases: readonly Phrase[];
}

export function addHolders(index: SearchIndex, words: readonly number[], all: DocSet, places = 0): void {
  index.postings.collectAll(words, { all, named: null, first: null }, places);
}

export const phraseOf = memoize(
  (wording: Wording): Phrase => formsOf(wording).map((forms) => forms.map(wordCode)),
);

function wordingHolders(index: SearchIndex, wordings: readonly Wording[]): DocSet {
  const { lexicon, pool, wordOrder } = index;
  const [all, candidates, next] = [pool.take(), pool.take(), pool.take()];
  for (const wording of wordings) {
    const words = formsOf(wording).map((forms) => forms.flatMap((form) => lexicon.numberOf(form) ?? []));
    if (words.some((numbers) => numbers.length === 0)) continue;
    const [first = [], ...others] = words;
    if (others.length === 0 && !isFalseFriend(wording)) {
      addHolders(index, first, all);
      continue;
    }
    addHolders(index, first, candidates.fill(0));
    for (const numbers of others) {
      addHolders(index, numbers, next.fill(0));
      intersect(candidates, next);
    }
    const phrase = phraseOf(wording);
    const otherLang = wording.lang === 'fr' ? 'en' : 'fr';
    eachDoc(candidates, (doc) => {
      if (others.length > 0 ? wordOrder.hasPhrase(doc, phrase) : !wordOrder.isOnlyIn(doc, otherLang))
        addDoc(all, doc);
    });
  }
  return all;
}

const recentRoots = memoize((_lexicon: Lexicon, _size: number) => recentResults<readonly number[]>(1000));

/** Words are in alphabetical order, so only the few that begin like the root are stemmed, and none when the index is built. */
function wordsWithRoot(lexicon: Lexicon, root: string | null, lang: Lang): readonly number[] {
  if (root === null) return [];
  return recentRoots(lexicon, lexicon.size)(`${lang} ${root}`, () =>
    numbersOf(lexicon.beginning(root.replace(/i$/, ''))).filter((number) => {
      const word = lexicon.wordAt(number);
      // A word of the glossary has its own meaning: "animation" is not about animals.
      return rootOf(word, lang) === root && !isInGlossary(word);
    }),
  );
}

/** `literal`: for each word of the query, the documents that hold its letters. */
export function matchTerm(index: SearchIndex, term: Term, literal: readonly DocSet[]): TermMatch {
  const { lexicon, pool } = index;
  const parts = term.parts.map((part) => matchTerm(index, part, literal));
  const word = parts.length === 0 ? term.words[0] : undefined;
  const typed = wordingHolders(index, term.typed);
  if (word && term.typed.length === 0) addHolders(index, lexicon.akin(word.text), typed);
  const same = wordingHolders(index, term.same);
  unite(same, typed);
  const derived = pool.take();
  const verbs: number[] = [];
  const sameStem: number[] = [];
  for (const one of term.same) {
    if (isFalseFriend(one)) continue;
    const forms = wordsWithRoot(lexicon, rootOfWording(one), one.lang).filter(
      (number) => !losesVerbSuffix(one.words[0] ?? '', lexicon.wordAt(number)),
    );
    for (const form of forms)
      (isSameVerb(one.words[0] ?? '', lexicon.wordAt(form)) ? verbs : sameStem).push(form);
  }
  addHolders(index, verbs, derived);
  const domains = [...(word?.domains ?? []), ...term.same.flatMap((one) => sectorsNamed(one.words))];
  addCoded(index, { kinds: [], layers: [], domains }, derived);
  // The words of « série A » mean nothing apart.
  const isFixed = parts.length > 0 && term.words.at(-1)?.text.length === 1;
  const full = isFixed ? pool.take() : pool.copy(parts[0]?.full ?? literal[term.at] ?? same);
  for (const part of parts) intersect(full, part.full);
  if (parts.length > 0) removeScattered(index, parts, full);
  unite(full, same);
  unite(full, derived);
  const akin = word ? relatedWords(word.text).flatMap((one) => lexicon.akin(one)) : [];
  const codes = [...akin, ...verbs].map((number) => wordCode(lexicon.wordAt(number)));
  const phrases = [...term.same.map((one) => phraseOf(one)), [codes]];
  return { term, typed, same, derived, full, sameStem, phrases, parts: isFixed ? [] : parts };
}

const gapMax = 6;
/** A text of so few words has one subject. */
export const shortText = 25;

/** In a long text, « thérapie » in one sentence and « cellule » in another are not « thérapie cellulaire ». */
function removeScattered({ wordOrder }: SearchIndex, parts: readonly TermMatch[], docs: DocSet): void {
  const found = new Occurrences(
    wordOrder,
    parts.map((part) => part.phrases),
  );
  eachDoc(docs, (doc) => {
    if (wordOrder.wordCount(doc) <= shortText) return;
    found.read(doc);
    if (found.gaps.slice(0, -1).some((gap) => gap > gapMax)) removeDoc(docs, doc);
  });
}

/** The documents that hold a neighbouring meaning, or the root of a word that the glossary lacks. */
export function relatedHolders(index: SearchIndex, { related, typed, words }: Term): DocSet {
  const all = wordingHolders(index, related);
  if (typed.length === 0)
    for (const lang of ['fr', 'en'] as const)
      addHolders(index, wordsWithRoot(index.lexicon, rootOf(words[0]?.text ?? '', lang), lang), all);
  return all;
}
