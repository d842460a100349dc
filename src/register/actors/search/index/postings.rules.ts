import type { Steps } from '#kit/base/steps.ts';
import { addDoc, countDocs, type DocSet, eachDoc, emptySet, unite } from './doc-set.rules.ts';
import type { BegunWords } from './lexicon.rules.ts';

/** Where a word stands in a document: in one of its names, first in one of them, in the name of its town. */
export const inName = 1;
export const firstInName = 2;
export const inTown = 4;
export const placeBits = 3;
export const anyPlace = (1 << placeBits) - 1;

/** What `collect` fills: the documents that hold a word at all, and those that hold it at each place asked for. */
export interface Holders {
  readonly all: DocSet;
  readonly named: DocSet | null;
  readonly first: DocSet | null;
}

/** What came between two pauses: documents that follow one another, and which words each holds. */
export interface PostingsPart {
  /** Of each word, the entries from `starts[word]` to `starts[word + 1]`, in the order of documents. */
  readonly starts: Uint32Array;
  readonly entries: Uint32Array;
  /** A word that many of these documents hold has a bit for each of them here, and entries only where it has a place that counts. */
  readonly common: ReadonlyMap<number, DocSet>;
  /** Where the bits of `common` begin in a set of all documents. */
  readonly base: number;
}

/** One document in so many: above, a bit for each of them takes less room, and less time, than an entry for each that holds it. */
export const commonShare = 32;

/** `words` and `entries` side by side, in the order of documents; `count`: how many words there are. */
export function postingsPart(words: Uint32Array, entries: Uint32Array, count: number): PostingsPart {
  const base = (entries[0] ?? 0) >>> (placeBits + 5);
  const cells = entries.length === 0 ? 0 : ((entries.at(-1) ?? 0) >>> (placeBits + 5)) - base + 1;
  const held = new Uint32Array(count);
  for (const word of words) held[word] = (held[word] ?? 0) + 1;
  const common = new Map<number, DocSet>();
  for (let word = 0; word < count; word += 1)
    if ((held[word] ?? 0) * commonShare > cells * 32) common.set(word, new Uint32Array(cells));
  const starts = new Uint32Array(count + 1);
  const kept = (at: number): boolean => ((entries[at] ?? 0) & anyPlace) !== 0 || !common.has(words[at] ?? 0);
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at] ?? 0;
    const bits = common.get(word);
    if (bits) addDoc(bits, ((entries[at] ?? 0) >>> placeBits) - base * 32);
    if (kept(at)) starts[word + 1] = (starts[word + 1] ?? 0) + 1;
  }
  for (let word = 1; word <= count; word += 1) starts[word] = (starts[word] ?? 0) + (starts[word - 1] ?? 0);
  const next = starts.slice();
  const sorted = new Uint32Array(starts[count] ?? 0);
  for (let at = 0; at < entries.length; at += 1) {
    if (!kept(at)) continue;
    const word = words[at] ?? 0;
    const place = next[word] ?? 0;
    sorted[place] = entries[at] ?? 0;
    next[word] = place + 1;
  }
  return { starts, entries: sorted, common, base };
}

export function gather(
  entries: ArrayLike<number>,
  from: number,
  until: number,
  { all, named, first }: Holders,
  places: number,
): void {
  for (let at = from; at < until; at += 1) {
    const entry = entries[at] ?? 0;
    if (places !== 0 && (entry & places) === 0) continue;
    const cell = entry >>> (placeBits + 5);
    const bit = 1 << ((entry >>> placeBits) & 31);
    all[cell] = (all[cell] ?? 0) | bit;
    if (named !== null && (entry & inName) !== 0) named[cell] = (named[cell] ?? 0) | bit;
    if (first !== null && (entry & firstInName) !== 0) first[cell] = (first[cell] ?? 0) | bit;
  }
}

/** The documents of many words that follow one another, together: a letter begins a word in ten. */
interface Block {
  /** The words from one number up to another. */
  readonly from: number;
  readonly until: number;
  readonly sets: { readonly all: DocSet; readonly named: DocSet; readonly first: DocSet };
}

/** A block is closed when it has an entry for one document in so many. */
const blockShare = 16;

/** Adds to the sets the documents that hold one of the words from one number up to another. */
export type CollectRun = (from: number, until: number, sets: Holders) => void;

/** `collect`, many words at once. `starts`: where the entries of each word begin; `size`: how many documents there are. */
export function collectBlocks(starts: Uint32Array, size: number, collect: CollectRun): CollectRun {
  const blocks: Block[] = [];
  let from = 0;
  for (let word = 0; word + 1 < starts.length; word += 1) {
    if (((starts[word + 1] ?? 0) - (starts[from] ?? 0)) * blockShare < size) continue;
    const sets = { all: emptySet(size), named: emptySet(size), first: emptySet(size) };
    collect(from, word + 1, sets);
    blocks.push({ from, until: word + 1, sets });
    from = word + 1;
  }
  return (first, end, sets) => {
    let next = first;
    for (const block of blocks) {
      if (block.from < first || block.until > end) continue;
      if (next < block.from) collect(next, block.from, sets);
      unite(sets.all, block.sets.all);
      if (sets.named) unite(sets.named, block.sets.named);
      if (sets.first) unite(sets.first, block.sets.first);
      next = block.until;
    }
    if (next < end) collect(next, end, sets);
  };
}

/** The postings of the first filling, words and documents under the numbers that they keep. */
export interface SettledPostings {
  /** Adds to the sets the documents that hold one of the words from one number up to another; `places` narrows to those held in one of these. */
  collect(from: number, until: number, sets: Holders, places: number): void;
}

/** The documents that hold a word: at all (0), and at each place; only where they are many. */
type CommonWord = ReadonlyMap<number, DocSet>;

const placesKept = [0, inName, firstInName, inTown] as const;
const notCommon: CommonWord = new Map();

/**
 * `order`: the number that each word had, by its new one; `renumbered`: the number that each document has from now on, by the one it
 * had. A word has a bit for each document where one in `commonShare` holds it, and an entry for each holder elsewhere.
 */
export function* settledPostings(
  parts: readonly PostingsPart[],
  order: Uint32Array,
  renumbered: Uint32Array,
): Steps<SettledPostings> {
  const common = new Map<number, CommonWord>();
  const starts = new Uint32Array(order.length + 1);
  let entries = new Uint32Array(1 << 10);
  let length = 0;
  let known = notCommon;
  const add = (doc: number, at: number): void => {
    if (isSaid(at, known)) return;
    if (length === entries.length) entries = twice(entries);
    entries[length] = (((renumbered[doc] ?? 0) << placeBits) | at) >>> 0;
    length += 1;
  };
  for (let word = 0; word < order.length; word += 1) {
    known = commonWord(parts, order[word] ?? 0, renumbered);
    if (known.size > 0) common.set(word, known);
    eachHolder(parts, order[word] ?? 0, add);
    starts[word + 1] = length;
    if (known.size > 0 || word % 1000 === 0) yield;
  }
  const kept = entries.slice(0, length);
  const collect: SettledPostings['collect'] = (from, until, sets, places) => {
    if (until === from + 1) collectCommon(common.get(from) ?? notCommon, sets, places);
    else
      for (const [word, sides] of common)
        if (word >= from && word < until) collectCommon(sides, sets, places);
    gather(kept, starts[from] ?? 0, starts[until] ?? 0, sets, places);
  };
  const anywhere = collectBlocks(starts, renumbered.length, (from, until, sets) =>
    collect(from, until, sets, 0),
  );
  return {
    collect: (from, until, sets, places) => {
      if (from < 0 || from >= order.length) return;
      const end = Math.min(until, order.length);
      if (places === 0) anywhere(from, end, sets);
      else collect(from, end, sets, places);
    },
  };
}

/** Every document that holds a word, with its places there; twice, one of them without places, where a part has both bits and entries. */
function eachHolder(
  parts: readonly PostingsPart[],
  word: number,
  visit: (doc: number, at: number) => void,
): void {
  for (const { starts, entries, common, base } of parts) {
    // A word that came after this part was made is not in it.
    const until = starts[word + 1] ?? 0;
    for (let at = starts[word] ?? 0; at < until; at += 1) {
      const entry = entries[at] ?? 0;
      visit(entry >>> placeBits, entry & anyPlace);
    }
    const bits = common.get(word);
    if (bits) eachDoc(bits, (doc) => visit(base * 32 + doc, 0));
  }
}

function commonWord(parts: readonly PostingsPart[], word: number, renumbered: Uint32Array): CommonWord {
  const enough = renumbered.length / commonShare;
  let [held, hasBits] = [0, false];
  for (const { starts, common } of parts) {
    held += (starts[word + 1] ?? 0) - (starts[word] ?? 0);
    hasBits ||= common.has(word);
  }
  if (held <= enough && !hasBits) return notCommon;
  const sets = placesKept.map((place) => [place, emptySet(renumbered.length)] as const);
  eachHolder(parts, word, (doc, at) => {
    for (const [place, set] of sets) if (place === 0 || (at & place) !== 0) addDoc(set, renumbered[doc] ?? 0);
  });
  return new Map(sets.filter(([, set]) => countDocs(set) > enough));
}

/** Whether bits say all of what an entry would. */
function isSaid(at: number, known: CommonWord): boolean {
  return known.has(0) && placesKept.every((place) => (at & place) === 0 || known.has(place));
}

function collectCommon(known: CommonWord, { all, named, first }: Holders, places: number): void {
  for (const [place, set] of known) {
    if (places === 0 ? place === 0 : (place & places) !== 0) unite(all, set);
    if (place === inName && named !== null) unite(named, set);
    if (place === firstInName && first !== null) unite(first, set);
  }
}

export function twice(array: Uint32Array<ArrayBuffer>): Uint32Array<ArrayBuffer> {
  const larger = new Uint32Array(array.length * 2);
  larger.set(array);
  return larger;
}

/** For each word, the documents that hold it and where. Filled in the order of documents, then settled, then only added to. */
export interface Postings {
  add(word: number, doc: number, places: number): void;
  /** Between two documents of the first filling: puts in order what has come, once it is much. `words`: how many there are. */
  pause(words: number): void;
  /**
   * Ends the first filling. `order`: the number that each word had, by the one that it has from now on; `renumbered`: the number that
   * each document has from now on, by the one it had.
   */
  settle(order: Uint32Array, renumbered: Uint32Array): Steps;
  /** Adds to the sets the documents that hold one of these words; `places` narrows to those that hold it in one of these places. */
  collectAll(words: readonly number[], sets: Holders, places?: number): void;
  /** The same for words that follow one another. */
  collectBegun(words: BegunWords, sets: Holders, places?: number): void;
}

/** As many entries as are put in order at a time. A part takes room for every word, so parts grow with the number of words. */
function partEntries(words: number): number {
  return Math.min(1 << 22, Math.max(400_000, 2 * words));
}

export function createPostings(): Postings {
  let words = new Uint32Array(1 << 10);
  let entries = new Uint32Array(1 << 10);
  let length = 0;
  let settled: SettledPostings | null = null;
  let parts: PostingsPart[] = [];
  const added = new Map<number, number[]>();
  const seal = (count: number): void => {
    parts.push(postingsPart(words.subarray(0, length), entries.subarray(0, length), count));
    length = 0;
  };
  const collectAdded = (word: number, sets: Holders, places: number): void => {
    const more = added.get(word);
    if (more) gather(more, 0, more.length, sets, places);
  };
  return {
    add: (word, doc, places) => {
      const entry = ((doc << placeBits) | places) >>> 0;
      if (settled !== null) {
        const list = added.get(word);
        if (list) list.push(entry);
        else added.set(word, [entry]);
        return;
      }
      if (length === words.length) {
        words = twice(words);
        entries = twice(entries);
      }
      words[length] = word;
      entries[length] = entry;
      length += 1;
    },
    pause: (count) => {
      if (settled === null && length >= partEntries(count)) seal(count);
    },
    *settle(order, renumbered) {
      seal(order.length);
      [words, entries] = [new Uint32Array(0), new Uint32Array(0)];
      settled = yield* settledPostings(parts, order, renumbered);
      parts = [];
    },
    collectAll: (asked, sets, places = 0) => {
      for (const word of asked) {
        settled?.collect(word, word + 1, sets, places);
        collectAdded(word, sets, places);
      }
    },
    collectBegun: ({ from, until, later }, sets, places = 0) => {
      settled?.collect(from, until, sets, places);
      if (added.size > 0) for (let word = from; word < until; word += 1) collectAdded(word, sets, places);
      for (const word of later) collectAdded(word, sets, places);
    },
  };
}
