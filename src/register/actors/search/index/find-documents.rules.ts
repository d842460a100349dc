import { plainText } from '#kit/base/text.ts';
import {
  addDoc,
  countDocs,
  type DocSet,
  eachDoc,
  hasDoc,
  intersect,
  intersectCounted,
  removeDoc,
  type SetPool,
  subtract,
  unite,
} from './doc-set.rules.ts';
import { isInGlossary } from './glossary.rules.ts';
import { type Query, readQuery } from './query.rules.ts';
import { type Relevance, relevance } from './relevance.rules.ts';
import type { SearchIndex } from './search-index.rules.ts';
import { matchTerm, type TermMatch } from './term-matches.rules.ts';
import {
  namesBeginning,
  nearHolders,
  pairHolders,
  type WordHolders,
  wordHolders,
} from './word-holders.rules.ts';
import { wordsOf } from './words.rules.ts';

/** Who answers a search. `near`: nobody holds the words as typed, so those whose names come close are given. */
export interface Found {
  readonly match: 'exact' | 'near';
  readonly all: DocSet;
  /** How many they are. */
  readonly total: number;
  /** The same by relevance, groups without anybody in common: the best first, each worked out when it is asked for. */
  groups(): Iterable<DocGroup>;
  /** The others that hold some of the words. Absent when nothing is searched. */
  partial?(): DocGroup;
  /** Whether a name holds every word. */
  isName?(): boolean;
}

export interface DocGroup {
  readonly docs: DocSet;
  readonly count: number;
  /** With it, the highest score comes first. */
  readonly scoreOf?: (doc: number) => number;
}

/** More full matches than this stay in the order of names: words that so many hold tell little, and scoring them takes long. */
const scoredMax = 50_000;

/**
 * The living documents that answer a search; all of them when nothing is searched. The sets are those of `index.pool`: they hold
 * until the next search. `notes` holds more texts of the same actors, under their ranks.
 */
export function findDocuments(index: SearchIndex, typed: string, notes: SearchIndex | null = null): Found {
  const { pool } = index;
  pool.restart(index.documents.size);
  const query = readQuery(typed);
  const { words } = query;
  if (words.length === 0) {
    const all = pool.copy(index.documents.alive);
    const { size, dead } = index.documents;
    return { match: 'exact', all, total: size - dead, groups: () => [{ docs: all, count: size - dead }] };
  }
  const holders = words.map((word) => wordHolders(index, word));
  const pairs = words.slice(1).map((word, at) => pairHolders(index, words[at]?.text ?? '', word));
  const literal = withPairs(pool, holders, pairs, 'all');
  const matches = query.terms.map((term) => matchTerm(index, term, literal));
  if (notes) addNotes(index, notes, query, matches);
  const all = inEvery(
    pool,
    matches.map((match) => match.full),
  );
  const onlyBegun = addNamesBegun(index, typed, query, holders, all);
  const named = (): DocSet => inEvery(pool, withPairs(pool, holders, pairs, 'named'));
  const bearers = index.wholeNames.bearing(plainText(typed));
  for (const doc of bearers) addDoc(all, doc);
  const total = intersectCounted(all, index.documents.alive);
  let ranking: Relevance | undefined;
  const ranked = (): Relevance => {
    ranking ??= relevance(index, matches);
    return ranking;
  };
  const scoreOf = (doc: number): number => ranked().scoreOf(doc);
  const groups = (): Iterable<DocGroup> =>
    grouped(
      pool,
      { docs: all, count: total, ...(total <= scoredMax && { scoreOf }) },
      bearers,
      holders,
      pairs,
    );
  const found: Found =
    total > 0 || (onlyBegun && countDocs(onlyBegun) > 0)
      ? { match: 'exact', all, total, groups }
      : nearest(
          index,
          words.map((word) => word.text),
          holders,
        );
  return {
    ...found,
    isName: () => intersectCounted(named(), all) > 0,
    partial: () => {
      const docs = pool.copy(ranked().candidates);
      if (onlyBegun) unite(docs, onlyBegun);
      subtract(docs, found.all);
      return { docs, count: countDocs(docs), scoreOf };
    },
  };
}

/**
 * The first letters of a name find it, even when they are read as a phrase or the start of a question. If they are a known word, such
 * names are returned instead, as partial matches: Air Alpin does not work in "AI".
 */
function addNamesBegun(
  index: SearchIndex,
  typed: string,
  query: Query,
  holders: readonly WordHolders[],
  all: DocSet,
): DocSet | null {
  // In « C.E.A. T », the last letter starts a word.
  const words = wordsOf(typed.replace(/ (?=\S$)/, ', '));
  if (words.length === query.terms.length && !query.words.some((word) => word.isWhole)) return null;
  const begun = namesBeginning(index, words);
  intersect(begun, index.documents.alive);
  if (words.length === 1 && words.every(isInGlossary)) return begun;
  unite(all, begun);
  for (const { named, first } of holders) {
    unite(named, begun);
    unite(first, begun);
  }
  return null;
}

function addNotes(index: SearchIndex, notes: SearchIndex, query: Query, matches: readonly TermMatch[]): void {
  notes.pool.restart(notes.documents.size);
  const literal = query.words.map((word) => wordHolders(notes, word).all);
  for (const match of matches) {
    const inNotes = matchTerm(notes, match.term, literal);
    // What a company looks for says less than what it does, so it ranks as a derived word.
    eachDoc(inNotes.full, (note) => {
      const doc = index.documents.docOf(notes.documents.rankOf[note] ?? -1);
      if (doc === undefined) return;
      addDoc(match.full, doc);
      if (hasDoc(inNotes.same, note)) addDoc(match.derived, doc);
    });
  }
}

function inEvery(pool: SetPool, [first, ...others]: readonly DocSet[]): DocSet {
  const all = first ? pool.copy(first) : pool.take();
  for (const other of others) intersect(all, other);
  return all;
}

/** What holds each word, by itself or glued to its neighbour. */
function withPairs(
  pool: SetPool,
  holders: readonly WordHolders[],
  pairs: readonly WordHolders[],
  place: 'all' | 'named',
): DocSet[] {
  return holders.map((word, at) => {
    const set = pool.copy(word[place]);
    for (const pair of [pairs[at - 1], pairs[at]]) if (pair) unite(set, pair[place]);
    return set;
  });
}

/**
 * The name itself; a name that begins so; names that hold every word; whoever is merely described so. A page is mostly cut from the
 * first groups: of a million documents, each other one would take as long again as finding them.
 */
function* grouped(
  pool: SetPool,
  all: DocGroup,
  bearers: readonly number[],
  holders: readonly WordHolders[],
  pairs: readonly WordHolders[],
): Iterable<DocGroup> {
  const theirs = new Set(bearers.filter((doc) => hasDoc(all.docs, doc)));
  const itself = pool.take();
  for (const doc of theirs) addDoc(itself, doc);
  yield { docs: itself, count: theirs.size };
  const named = inEvery(pool, withPairs(pool, holders, pairs, 'named'));
  for (const doc of theirs) removeDoc(named, doc);
  const allNamed = intersectCounted(named, all.docs);
  const first = holders[0] ? pool.copy(holders[0].first) : pool.take();
  if (pairs[0]) unite(first, pairs[0].first);
  const beginning = intersectCounted(first, named);
  yield { docs: first, count: beginning };
  const described = pool.copy(all.docs);
  subtract(described, named);
  subtract(named, first);
  yield { docs: named, count: allNamed - beginning };
  for (const doc of theirs) removeDoc(described, doc);
  yield { ...all, docs: described, count: all.count - theirs.size - allNamed };
}

/** The fewer errors, the nearer; a word that is found as typed has none. */
function nearest(index: SearchIndex, words: readonly string[], holders: readonly WordHolders[]): Found {
  const { pool } = index;
  const groups: DocGroup[] = [];
  const all = pool.take();
  // Several ordinary words are a description, not a mistyped name.
  if (words.length > 1 && words.every(isInGlossary))
    return { match: 'near', all, total: 0, groups: () => [] };
  const near = words.map((word, at) => {
    const byErrors = nearHolders(index, word);
    const typed = holders[at]?.all;
    if (typed) for (const set of byErrors) unite(set, typed);
    return byErrors;
  });
  for (const errors of near[0]?.keys() ?? []) {
    const [group = pool.take(), ...others] = near.flatMap((byErrors) => byErrors[errors] ?? []);
    for (const other of others) intersect(group, other);
    intersect(group, index.documents.alive);
    subtract(group, all);
    unite(all, group);
    groups.push({ docs: group, count: countDocs(group) });
  }
  return { match: 'near', all, total: countDocs(all), groups: () => groups };
}
