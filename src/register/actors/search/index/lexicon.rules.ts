import { forEachInSteps, type Steps, sortInSteps } from '#kit/base/steps.ts';
import { NumbersByKey } from '#kit/cache/numbers-by-key.ts';
import { countBits } from './doc-set.rules.ts';
import { stemOf } from './french-stem.rules.ts';
import { hashOf } from './words.rules.ts';

/** Finds a word by what it is written with, without cutting it out of its text. */
export interface WordTable {
  /** The number of the word there; -1 when it has none. */
  find(text: string, from: number, until: number, hash: number): number;
  /** Notes the number of a new word, that `words` holds already. */
  put(number: number, hash: number): void;
}

/** Open addressing: places are tried one after the other, never more than half of them taken. */
export function createWordTable(words: readonly string[]): WordTable {
  let places = new Int32Array(1 << 10).fill(-1);
  let hashes = new Int32Array(1 << 10);
  let taken = 0;
  const place = (number: number, hash: number): void => {
    let at = mixed(hash) & (places.length - 1);
    while (places[at] !== -1) at = (at + 1) & (places.length - 1);
    places[at] = number;
    hashes[at] = hash;
  };
  const grow = (): void => {
    const [oldPlaces, oldHashes] = [places, hashes];
    places = new Int32Array(oldPlaces.length * 2).fill(-1);
    hashes = new Int32Array(oldPlaces.length * 2);
    oldPlaces.forEach((number, at) => {
      if (number !== -1) place(number, oldHashes[at] ?? 0);
    });
  };
  return {
    find: (text, from, until, hash) => {
      for (let at = mixed(hash) & (places.length - 1); ; at = (at + 1) & (places.length - 1)) {
        const number = places[at] ?? -1;
        if (number === -1) return -1;
        if (hashes[at] === hash && isThere(words[number] ?? '', text, from, until)) return number;
      }
    },
    put: (number, hash) => {
      taken += 1;
      if (taken * 2 > places.length) grow();
      place(number, hash);
    },
  };
}

function isThere(word: string, text: string, from: number, until: number): boolean {
  if (word.length !== until - from) return false;
  for (let at = 0; at < word.length; at += 1)
    if (word.charCodeAt(at) !== text.charCodeAt(from + at)) return false;
  return true;
}

/** Spreads words that differ by their last letters over the whole table. */
function mixed(hash: number): number {
  const once = Math.imul(hash ^ (hash >>> 16), 0x45d9f3b);
  return once ^ (once >>> 15);
}

/** Finds the words that hold some letters anywhere, by the groups of three letters that they hold. */
export interface LettersIndex {
  /** Calls `visit` once for each of the words that hold these letters: three at least. */
  containing(letters: string, visit: (word: number) => void): void;
}

export const groupLength = 3;
/** Letters, digits, and one sign for all others. */
const signs = 37;

/** `words` as they are now: those added later are not in it. */
export function lettersIndex(words: readonly string[]): LettersIndex {
  const starts = new Uint32Array(signs ** groupLength + 1);
  for (const word of words)
    eachGroup(word, (group) => {
      starts[group + 1] = (starts[group + 1] ?? 0) + 1;
    });
  for (let group = 1; group < starts.length; group += 1)
    starts[group] = (starts[group] ?? 0) + (starts[group - 1] ?? 0);
  const next = starts.slice();
  const held = new Uint32Array(starts.at(-1) ?? 0);
  for (let number = 0; number < words.length; number += 1)
    eachGroup(words[number] ?? '', (group) => {
      held[next[group] ?? 0] = number;
      next[group] = (next[group] ?? 0) + 1;
    });
  const count = (group: number): number => (starts[group + 1] ?? 0) - (starts[group] ?? 0);
  return {
    containing: (letters, visit) => {
      let rarest = -1;
      eachGroup(letters, (group) => {
        if (rarest === -1 || count(group) < count(rarest)) rarest = group;
      });
      if (rarest === -1) return;
      let last = -1;
      for (let at = starts[rarest] ?? 0; at < (starts[rarest + 1] ?? 0); at += 1) {
        const word = held[at] ?? 0;
        // « banana » holds « ana » twice, one after the other.
        if (word !== last && words[word]?.includes(letters)) visit(word);
        last = word;
      }
    },
  };
}

function eachGroup(word: string, visit: (group: number) => void): void {
  for (let at = 0; at + groupLength <= word.length; at += 1) {
    let group = 0;
    for (let of = at; of < at + groupLength; of += 1) group = group * signs + signOf(word.charCodeAt(of));
    visit(group);
  }
}

function signOf(code: number): number {
  if (code >= 97 && code <= 122) return code - 97;
  return code >= 48 && code <= 57 ? code - 22 : signs - 1;
}

/** Finds the words whose letters are nearly the same, length by length. */
export interface NearIndex {
  /** Calls `visit` for each word that this one may be with so many letters to add, drop or change: the caller judges. */
  near(word: string, errors: number, visit: (word: number) => void): void;
}

/** Words are put together by these: most of them share some with any other, few share nearly all. */
const frequentLetters = lettersOf('eiarntsolucm');

/** The words of one length, those that hold the same of the most frequent letters one after the other. */
interface Length {
  readonly numbers: Uint32Array;
  readonly letters: Uint32Array;
  /** What the words from one start up to the next hold of the most frequent letters. */
  readonly frequent: readonly number[];
  readonly starts: readonly number[];
}

/** `words` as they are now: those added later are not in it. */
export function nearIndex(words: readonly string[]): NearIndex {
  const byLength = new Map<number, number[]>();
  const letters = Uint32Array.from(words, lettersOf);
  words.forEach((word, number) => {
    const others = byLength.get(word.length);
    if (others) others.push(number);
    else byLength.set(word.length, [number]);
  });
  const lengths = new Map([...byLength].map(([length, numbers]) => [length, lengthOf(numbers, letters)]));
  return {
    near: (word, errors, visit) => {
      const own = lettersOf(word);
      for (let length = word.length - errors; length <= word.length + errors; length += 1) {
        const group = lengths.get(length);
        if (group) visitNear(group, own, errors, visit);
      }
    },
  };
}

function lengthOf(numbers: readonly number[], letters: Uint32Array): Length {
  const frequentOf = (number: number): number => (letters[number] ?? 0) & frequentLetters;
  const sorted = Uint32Array.from(numbers).sort((a, b) => frequentOf(a) - frequentOf(b) || a - b);
  const [frequent, starts]: [number[], number[]] = [[], []];
  sorted.forEach((number, at) => {
    if (frequent.length > 0 && frequent.at(-1) === frequentOf(number)) return;
    frequent.push(frequentOf(number));
    starts.push(at);
  });
  return {
    ...{ numbers: sorted, letters: sorted.map((number) => letters[number] ?? 0) },
    ...{ frequent, starts: [...starts, sorted.length] },
  };
}

function visitNear(
  { numbers, letters, frequent, starts }: Length,
  own: number,
  errors: number,
  visit: (word: number) => void,
): void {
  const ownFrequent = own & frequentLetters;
  for (let group = 0; group < frequent.length; group += 1) {
    if (!mayBeNear((frequent[group] ?? 0) ^ ownFrequent, errors)) continue;
    for (let at = starts[group] ?? 0; at < (starts[group + 1] ?? 0); at += 1)
      if (mayBeNear((letters[at] ?? 0) ^ own, errors)) visit(numbers[at] ?? 0);
  }
}

/** Which letters a word holds; digits and the rest share a bit each. */
export function lettersOf(word: string): number {
  let mask = 0;
  for (let at = 0; at < word.length; at += 1) {
    const code = word.charCodeAt(at);
    mask |= 1 << (code >= 97 && code <= 122 ? code - 97 : code < 58 ? 26 + (code & 3) : 30);
  }
  return mask;
}

/** One error changes two of the letters present, at most. */
export function mayBeNear(different: number, errors: number): boolean {
  return countBits(different) <= 2 * errors;
}

/** Every word of the texts searched, once, with a number; and the ways of finding those that a typed word may mean. */
export interface Lexicon {
  readonly size: number;
  /** The number of the word that stands there in a text, made now when it is new. `hash`: its `hashOf`. */
  intern(text: string, from: number, until: number, hash: number): number;
  numberOf(word: string): number | undefined;
  wordAt(number: number): string;
  /** Words that hold these letters anywhere: three at least. */
  containing(letters: string): readonly number[];
  /** Words that begin so. */
  beginning(letters: string): BegunWords;
  /** Words of the same stem. */
  akin(word: string): readonly number[];
  /** Calls `visit` for each word whose letters are nearly the same: those that so many to add, drop or change can make, and some others. */
  near(word: string, errors: number, visit: (number: number, other: string) => void): void;
  /**
   * To be called once after many were added: numbers the words anew, in their order. Answers the number that each had, by its new one.
   * Nothing is found before; words added later are looked at one by one.
   */
  settle(): Steps<Uint32Array>;
}

/** The words from one number up to another, and others that came after all were put in order. */
export interface BegunWords {
  readonly from: number;
  readonly until: number;
  readonly later: readonly number[];
}

export function numbersOf({ from, until, later }: BegunWords): number[] {
  return [...Array.from({ length: until - from }, (_, at) => from + at), ...later];
}

export function createLexicon(): Lexicon {
  let words: string[] = [];
  let table = createWordTable(words);
  const stems = new NumbersByKey();
  let settled = 0;
  let isSettled = false;
  let letters = lettersIndex([]);
  let lengths = nearIndex([]);

  const noteStem = (number: number): void => stems.add(stemOf(words[number] ?? ''), number);
  const later = (accepts: (word: string) => boolean): number[] => {
    const found: number[] = [];
    for (let number = settled; number < words.length; number += 1)
      if (accepts(words[number] ?? '')) found.push(number);
    return found;
  };
  return {
    get size() {
      return words.length;
    },
    intern: (text, from, until, hash) => {
      const known = table.find(text, from, until, hash);
      if (known !== -1) return known;
      const number = words.length;
      words.push(flat(text.slice(from, until)));
      table.put(number, hash);
      if (isSettled) noteStem(number);
      return number;
    },
    numberOf: (word) => {
      const number = table.find(word, 0, word.length, hashOf(word));
      return number === -1 ? undefined : number;
    },
    wordAt: (number) => words[number] ?? '',
    containing: (asked) => {
      const found: number[] = [];
      letters.containing(asked, (number) => found.push(number));
      return [...found, ...later((word) => word.includes(asked))];
    },
    // No word goes past the last sign there is: those that begin so lie between.
    beginning: (asked) => ({
      from: firstFrom(words, settled, asked),
      until: firstFrom(words, settled, `${asked}\uffff`),
      later: later((word) => word.startsWith(asked)),
    }),
    akin: (word) => stems.get(stemOf(word)),
    near: (word, errors, visit) => {
      const mask = lettersOf(word);
      const isNear = (other: string): boolean =>
        Math.abs(other.length - word.length) <= errors && mayBeNear(lettersOf(other) ^ mask, errors);
      lengths.near(word, errors, (number) => visit(number, words[number] ?? ''));
      for (const number of later(isNear)) visit(number, words[number] ?? '');
    },
    *settle() {
      const order = yield* sortInSteps([...words.keys()], (a, b) => inOrder(words[a], words[b]));
      words = order.map((number) => words[number] ?? '');
      settled = words.length;
      isSettled = true;
      table = createWordTable(words);
      yield* forEachInSteps(words, (word, number) => {
        table.put(number, hashOf(word));
        noteStem(number);
      });
      letters = lettersIndex(words);
      yield;
      lengths = nearIndex(words);
      return Uint32Array.from(order);
    },
  };
}

const inOrder = (a = '', b = '') => (a < b ? -1 : a > b ? 1 : 0);

/** The first of the first `count` words, in their order, that does not come before these letters. */
function firstFrom(words: readonly string[], count: number, letters: string): number {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((words[middle] ?? '') < letters) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** A copy that does not keep alive the long text that a word was cut from. */
function flat(word: string): string {
  return Buffer.from(word).toString();
}
