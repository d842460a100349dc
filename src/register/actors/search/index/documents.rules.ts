import { NumbersByKey } from '#kit/cache/numbers-by-key.ts';
import { sharedText } from '#kit/cache/share-values.ts';
import { placeOf } from '#kit/cache/sorted-rows.ts';
import { nameOf, unknownValue } from '../../core/vocabulary.rules.ts';
import type { ActorFilters, Facet } from '../../model/filters.rules.ts';
import { inclusionReasons, isIncluded } from '../../model/inclusion.rules.ts';
import { addDoc, type DocSet, eachDoc, emptySet, grown, removeDoc } from './doc-set.rules.ts';
import type { Lexicon } from './lexicon.rules.ts';
import { firstInName, inName, inTown } from './postings.rules.ts';
import type { WordOrder } from './word-order.rules.ts';
import { eachWord, hashOf, initialsOf, joinedUp, tellingWords, tokensOf } from './words.rules.ts';

/** What the search index reads of an actor; the texts are plain already (`register.plain`). */
export interface IndexedActor {
  /** The number that the database gave this actor: what its rows are fetched by. */
  readonly rank: number;
  readonly listed: boolean;
  readonly sortName: string;
  /** Its name, other names and former names, parted by « | ». */
  readonly names: string;
  readonly town: string;
  /** What else is searched: SIREN, summaries, the territory's own sectors and kinds, public columns. */
  readonly texts: string;
  readonly kind: string;
  readonly layer: string | null;
  readonly domains: readonly string[];
  /** Fields of the territory’s own, as filters name them. */
  readonly subdomains: readonly string[];
  readonly commune: string | null;
  readonly communeCode: string | null;
  /** Why it is listed: kinds of reasons, in one order, each once. */
  readonly reasons: readonly string[];
  readonly activeFrom: string | null;
}

type Has<Key extends keyof IndexedActor> = Pick<IndexedActor, Key>;

/** The values of an actor in each facet: the ones that a filter names, `unknown` where there is none. */
export const facetValues = {
  kind: (actor: Has<'kind'>) => [actor.kind],
  layer: (actor: Has<'layer'>) => [actor.layer ?? unknownValue],
  domain: (actor: Has<'domains' | 'subdomains'>) =>
    actor.domains.length + actor.subdomains.length > 0
      ? [...actor.domains, ...actor.subdomains]
      : [unknownValue],
  commune: (actor: Has<'communeCode'>) => [actor.communeCode ?? unknownValue],
  // Which reasons, not of what: « member of Minalogic » would make a cell of each place and each cluster. Who has none that counts by
  // itself is unknown, as the page of the perimeter counts it.
  inclusion: ({ reasons }: Has<'reasons'>) => {
    const known = reasons.filter((one) => nameOf(inclusionReasons, one) !== null);
    return isIncluded(known) ? known : [...known, unknownValue];
  },
} satisfies Record<Facet, (actor: IndexedActor) => readonly string[]>;

export type FacetChoice = Pick<ActorFilters, Facet>;

/** Reads the words of one actor after another, by their numbers in a lexicon. */
export interface TextReader {
  /** Calls `visit` once for each word of an actor, with the places where it stands. */
  read(actor: IndexedActor, visit: (word: number, places: number) => void): ActorNames;
}

export interface ActorNames {
  /** « |fit lab|laboratoire de fabrication| »: what verifies that a name is whole. */
  readonly names: string;
  readonly initials: readonly string[];
}

/** A word that was met, at no place that counts: bits of places begin below. */
const met = 8;

export function createTextReader(lexicon: Lexicon, wordOrder: WordOrder): TextReader {
  // What the actor being read holds, by word; only what was touched is put back to 0.
  const placesOf: number[] = [];
  const words: number[] = [];
  const put = (word: number, places: number): void => {
    wordOrder.add(lexicon.wordAt(word));
    const before = placesOf[word] ?? 0;
    if (before === 0) words.push(word);
    while (placesOf.length <= word) placesOf.push(0);
    placesOf[word] = before | places | met;
  };
  const putText = (plain: string, places: number): void => {
    const text = joinedUp(plain);
    let end = 0;
    eachWord(text, (from, until, hash) => {
      if (end === 0 || (from > end + 1 && /[|.,;:!?(]/.test(text.slice(end, from)))) wordOrder.addBreak();
      end = until;
      put(lexicon.intern(text, from, until, hash), places);
    });
  };
  return {
    read: (actor, visit) => {
      wordOrder.startDocument();
      const names = actor.names.split(' | ').map(tokensOf);
      for (const name of names) {
        const [first] = tellingWords(name);
        for (const [at, word] of name.entries()) {
          const places = at === 0 || word === first ? inName | firstInName : inName;
          put(lexicon.intern(word, 0, word.length, hashOf(word)), places);
        }
      }
      putText(actor.town, inTown);
      putText(actor.texts, 0);
      for (const word of words) {
        visit(word, (placesOf[word] ?? 0) & ~met);
        placesOf[word] = 0;
      }
      words.length = 0;
      return {
        // One `join` gives one string, where a template would keep its three parts.
        names: ['', ...names.map((name) => name.join(' ')), ''].join('|'),
        initials: names.map(initialsOf).filter((initials) => initials !== null),
      };
    },
  };
}

/** Documents under numbers such that those of a cell follow one another. */
export interface Renumbering {
  /** The number that each document has from now on, by the one it had: those of a cell in the order in which they came. */
  readonly renumbered: Uint32Array;
  /** Those of cell `c` are from `starts[c]` to `starts[c + 1] - 1`. */
  readonly starts: Uint32Array;
}

/** `cellOf`: the cell of each document; `cells`: how many there are. */
export function renumberByCell(cellOf: readonly number[], cells: number): Renumbering {
  const starts = new Uint32Array(cells + 1);
  for (const cell of cellOf) starts[cell + 1] = (starts[cell + 1] ?? 0) + 1;
  for (let cell = 1; cell <= cells; cell += 1) starts[cell] = (starts[cell] ?? 0) + (starts[cell - 1] ?? 0);
  const next = starts.slice();
  const renumbered = Uint32Array.from(cellOf, (cell) => {
    const number = next[cell] ?? 0;
    next[cell] = number + 1;
    return number;
  });
  return { renumbered, starts };
}

/** Puts what is known of each document under its new number. */
export function moveAll<T>(column: T[], renumbered: Uint32Array): void {
  const before = column.slice();
  before.forEach((value, doc) => {
    column[renumbered[doc] ?? 0] = value;
  });
}

/** What is known of each document of the index: an actor as it was read. One that changes becomes another document. */
export interface Documents {
  /** How many there are, dead ones included. */
  readonly size: number;
  /** How many of them stand for nobody any more. */
  readonly dead: number;
  readonly alive: DocSet;
  /** The cell, the database’s number, the names (`ActorNames`), the name to sort by and the first day of each. */
  readonly cellOf: readonly number[];
  readonly rankOf: readonly number[];
  readonly namesOf: readonly string[];
  readonly sortNameOf: readonly string[];
  readonly activeFromOf: readonly (string | null)[];
  docOf(rank: number): number | undefined;
  /** The number of the new document. */
  add(actor: IndexedActor, cell: number, names: string): number;
  remove(rank: number): void;
  /** Puts each document under another number: `renumbered` at the one it had. */
  renumber(renumbered: Uint32Array): void;
}

export function createDocuments(): Documents {
  const docs = new Map<number, number>();
  // Few different days: one text for all that have it, instead of one each.
  const days = new Map<string, string>();
  const columns = {
    ...{ cellOf: [] as number[], rankOf: [] as number[], namesOf: [] as string[] },
    ...{ sortNameOf: [] as string[], activeFromOf: [] as (string | null)[] },
  };
  let [size, dead, alive] = [0, 0, emptySet(1024)];
  return {
    ...columns,
    get size() {
      return size;
    },
    get dead() {
      return dead;
    },
    get alive() {
      return alive;
    },
    docOf: (rank) => docs.get(rank),
    add: (actor, cell, names) => {
      const doc = size;
      size += 1;
      if (size > alive.length * 32) alive = grown(alive, size * 2);
      addDoc(alive, doc);
      docs.set(actor.rank, doc);
      columns.cellOf.push(cell);
      columns.rankOf.push(actor.rank);
      columns.namesOf.push(names);
      columns.sortNameOf.push(sharedText(actor.sortName));
      const day = actor.activeFrom;
      if (day !== null && !days.has(day)) days.set(day, day);
      columns.activeFromOf.push(day === null ? null : (days.get(day) ?? day));
      return doc;
    },
    remove: (rank) => {
      const doc = docs.get(rank);
      if (doc === undefined) return;
      docs.delete(rank);
      removeDoc(alive, doc);
      dead += 1;
    },
    renumber: (renumbered) => {
      const move = (doc: number): number => renumbered[doc] ?? 0;
      for (const column of Object.values(columns)) moveAll<unknown>(column, renumbered);
      for (const [rank, doc] of docs) docs.set(rank, move(doc));
      const before = alive;
      alive = emptySet(before.length * 32);
      eachDoc(before, (doc) => addDoc(alive, move(doc)));
    },
  };
}

/** The order of names, once these new documents are in their place; among namesakes, as they entered the register. */
export function mergedOrder(
  before: Uint32Array,
  fresh: readonly number[],
  names: readonly string[],
  ranks: readonly number[],
): Uint32Array {
  const compare = (a: number, b: number): number => {
    const [x = '', y = ''] = [names[a], names[b]];
    return x < y ? -1 : x > y ? 1 : (ranks[a] ?? 0) - (ranks[b] ?? 0);
  };
  const sorted = isInOrder(fresh, compare) ? fresh : [...fresh].sort(compare);
  const merged = new Uint32Array(before.length + sorted.length);
  let from = 0;
  sorted.forEach((doc, added) => {
    const until = placeOf(before, doc, from, compare);
    if (until > from) merged.set(before.subarray(from, until), from + added);
    merged[until + added] = doc;
    from = until;
  });
  merged.set(before.subarray(from), from + sorted.length);
  return merged;
}

function isInOrder(docs: readonly number[], compare: (a: number, b: number) => number): boolean {
  return docs.every((doc, at) => at === 0 || compare(docs[at - 1] ?? 0, doc) <= 0);
}

/** Finds who bears a name by its letters and digits alone: « Conseilgénéraldel'Isère » is « Conseil général de l’Isère ». */
export interface WholeNames {
  /** `plain`: a name as `register.plain` makes it. */
  add(plain: string, doc: number): void;
  /** The documents that bear this name, spaces and signs apart; dead ones included. */
  bearing(plain: string): readonly number[];
  /** Documents have other numbers from now on: what `move` says. */
  renumber(move: (doc: number) => number): void;
}

export function createWholeNames(): WholeNames {
  const docs = new NumbersByKey();
  const keyOf = (plain: string): string => plain.replace(/[^\p{L}\p{N}]/gu, '');
  return {
    add: (plain, doc) => {
      const key = keyOf(plain);
      if (key !== '') docs.add(key, doc);
    },
    bearing: (plain) => docs.get(keyOf(plain)),
    renumber: (move) => docs.renumber(move),
  };
}
