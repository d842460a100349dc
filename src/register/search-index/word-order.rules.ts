import type { Lang } from '#kit/base/i18n.ts';
import { signOf, signs } from './lexicon.rules.ts';
import { twice } from './postings.rules.ts';
import { isJoining, languageOfWord } from './words.rules.ts';

/** The first three letters of a word, as a number of 16 bits. */
export function beginningCode(word: string): number {
  return (
    (signOf(word.charCodeAt(0)) * signs + signOf(word.charCodeAt(1))) * signs + signOf(word.charCodeAt(2))
  );
}

const languageBits = { fr: 1, en: 2 } as const;

/**
 * The order of each document's words, which the postings do not keep, in two bytes a word. Among the documents that hold every word of
 * a phrase, the first letters are enough to tell those that hold them side by side.
 */
export class WordOrder {
  /** For each document: the languages of its joining words, then the `beginningCode` of each other word. */
  #codes = new Uint16Array(256);
  #starts = new Uint32Array(16);
  #ends = new Uint32Array(16);
  #length = 0;
  #doc = -1;
  #previous = '';

  startDocument(): void {
    this.#doc += 1;
    if (this.#doc === this.#starts.length) {
      this.#starts = twice(this.#starts);
      this.#ends = twice(this.#ends);
    }
    this.#starts[this.#doc] = this.#length;
    this.#push(0);
  }

  add(word: string): void {
    if (isJoining(word, this.#previous)) {
      const [lang, start] = [languageOfWord(word), this.#starts[this.#doc] ?? 0];
      if (lang) this.#codes[start] = (this.#codes[start] ?? 0) | languageBits[lang];
    } else this.#push(beginningCode(word));
    this.#previous = word;
  }

  wordCount(doc: number): number {
    return (this.#ends[doc] ?? 0) - (this.#starts[doc] ?? 0) - 1;
  }

  isOnlyIn(doc: number, lang: Lang): boolean {
    return this.#codes[this.#starts[doc] ?? 0] === languageBits[lang];
  }

  hasPhrase(doc: number, phrase: readonly number[]): boolean {
    const last = (this.#ends[doc] ?? 0) - phrase.length;
    for (let at = (this.#starts[doc] ?? 0) + 1; at <= last; at += 1) {
      let same = 0;
      while (same < phrase.length && this.#codes[at + same] === phrase[same]) same += 1;
      if (same === phrase.length) return true;
    }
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
