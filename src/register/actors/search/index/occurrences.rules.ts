// Where a document holds the terms of a query: how often, how early, and how close to one another.
import { breakBit, type Phrase, type WordOrder } from './word-order.rules.ts';

/** The end of a clause or of a field counts as so many words. */
const breakLength = 3;

interface Sought {
  readonly term: number;
  readonly phrase: Phrase;
}

/** One reader serves every document of a search, so that reading allocates nothing. */
export class Occurrences {
  /** By term, in the document last read. */
  readonly counts: number[];
  /** By term: how many words come before it. */
  readonly firsts: number[];
  /** By term: the fewest words between it and the next term, in either order. Infinity unless both are there. */
  readonly gaps: number[];
  readonly #ends: number[];
  readonly #order: WordOrder;
  /** By the low byte of the first word's code. */
  readonly #sought: (Sought[] | null)[] = new Array(256).fill(null);

  /** `terms`: the ways to say each. */
  constructor(order: WordOrder, terms: readonly (readonly Phrase[])[]) {
    this.#order = order;
    this.counts = terms.map(() => 0);
    this.firsts = terms.map(() => 0);
    this.gaps = terms.map(() => Infinity);
    this.#ends = terms.map(() => -Infinity);
    for (const [term, phrases] of terms.entries())
      for (const phrase of phrases)
        for (const byte of new Set(phrase[0]?.map((code) => code & 255)))
          this.#sought[byte] = [...(this.#sought[byte] ?? []), { term, phrase }];
  }

  read(doc: number): void {
    for (let term = 0; term < this.counts.length; term += 1) {
      this.counts[term] = 0;
      this.gaps[term] = Infinity;
      this.#ends[term] = -Infinity;
    }
    const order = this.#order;
    const start = order.startOf(doc);
    const end = start + order.wordCount(doc);
    let place = 0;
    for (let at = start; at < end; at += 1) {
      const code = order.codeAt(at);
      place += code & breakBit ? 1 + breakLength : 1;
      const sought = this.#sought[code & 255];
      if (!sought) continue;
      for (const { term, phrase } of sought)
        if (order.isPhraseAt(at, end, phrase)) this.#note(term, at - start, place, phrase.length);
    }
  }

  #note(term: number, wordsBefore: number, place: number, length: number): void {
    const { counts, gaps } = this;
    const ends = this.#ends;
    if (place < (ends[term] ?? 0)) return;
    if (counts[term] === 0) this.firsts[term] = wordsBefore;
    counts[term] = (counts[term] ?? 0) + 1;
    ends[term] = place + length;
    if (term > 0) gaps[term - 1] = Math.min(gaps[term - 1] ?? 0, Math.abs(place - (ends[term - 1] ?? 0)));
    if (term + 1 < ends.length)
      gaps[term] = Math.min(gaps[term] ?? 0, Math.abs(place - (ends[term + 1] ?? 0)));
  }
}
