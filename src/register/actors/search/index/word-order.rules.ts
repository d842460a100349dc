import type { Lang } from '#kit/base/i18n.ts';
import { twice } from './postings.rules.ts';
import { hashOf, isJoining, languageOfWord } from './words.rules.ts';

/** Set in the code of a word that starts a clause or a field. */
export const breakBit = 1 << 15;

/** A hash of 15 bits. */
export function wordCode(word: string): number {
  return Math.imul(hashOf(word), 0x9e3779b1) >>> 17;
}

/** For each word, the codes of its forms. */
export type Phrase = readonly (readonly number[])[];

const languageBits = { fr: 1, en: 2 } as const;

/**
 * The order of each document's words, which the postings do not keep, in two bytes a word. Among the documents that hold every word of
 * a phrase, a short hash is enough to tell those that hold them side by side.
 */
export class WordOrder {
  /** For each document: the languages of its joining words, then the `wordCode` of each other word. */
  #codes = new Uint16Array(256);
  #starts = new Uint32Array(16);
  #ends = new Uint32Array(16);
  #length = 0;
  #doc = -1;
  #previous = '';
  #break = 0;

  startDocument(): void {
    this.#doc += 1;
    if (this.#doc === this.#starts.length) {
      this.#starts = twice(this.#starts);
      this.#ends = twice(this.#ends);
    }
    this.#starts[this.#doc] = this.#length;
    this.#push(0);
  }

  /** The next word starts a clause or a field. */
  addBreak(): void {
    this.#break = breakBit;
  }

  add(word: string): void {
    if (isJoining(word, this.#previous)) {
      const [lang, start] = [languageOfWord(word), this.#starts[this.#doc] ?? 0];
      if (lang) this.#codes[start] = (this.#codes[start] ?? 0) | languageBits[lang];
    } else {
      this.#push(wordCode(word) | this.#break);
      this.#break = 0;
    }
    this.#previous = word;
  }

  wordCount(doc: number): number {
    return (this.#ends[doc] ?? 0) - (this.#starts[doc] ?? 0) - 1;
  }

  isOnlyIn(doc: number, lang: Lang): boolean {
    return this.#codes[this.#starts[doc] ?? 0] === languageBits[lang];
  }

  startOf(doc: number): number {
    return (this.#starts[doc] ?? 0) + 1;
  }

  codeAt(at: number): number {
    return this.#codes[at] ?? 0;
  }

  /** A phrase may follow a break, but holds none. */
  isPhraseAt(at: number, end: number, phrase: Phrase): boolean {
    if (at + phrase.length > end || !phrase[0]?.includes(this.codeAt(at) & ~breakBit)) return false;
    for (let next = 1; next < phrase.length; next += 1)
      if (!phrase[next]?.includes(this.codeAt(at + next))) return false;
    return true;
  }

  hasPhrase(doc: number, phrase: Phrase): boolean {
    const end = this.#ends[doc] ?? 0;
    for (let at = this.startOf(doc); at < end; at += 1) if (this.isPhraseAt(at, end, phrase)) return true;
    return false;
  }

  /** `renumbered`: the new number of each document. */
  renumber(renumbered: Uint32Array): void {
    for (const column of [this.#starts, this.#ends]) {
      const before = column.slice();
      renumbered.forEach((now, doc) => {
        column[now] = before[doc] ?? 0;
      });
    }
  }

  #push(code: number): void {
    if (this.#length === this.#codes.length) {
      const larger = new Uint16Array(Math.ceil(this.#length * 1.5));
      larger.set(this.#codes);
      this.#codes = larger;
    }
    this.#codes[this.#length] = code;
    this.#length += 1;
    this.#ends[this.#doc] = this.#length;
  }
}
