// Tells a corrected wording from one that may ask for something else.
import { diffChars } from 'diff';
import { spelled } from '../base/text.ts';

const articles = new Set(['le', 'la', 'les', 'l', 'de', 'du', 'des', 'd', 'the']);

/** Words, numbers and signs such as € or %, without case, accents, punctuation or articles. */
export function termsOf(text: string): string[] {
  const terms = spelled(text).match(/\p{L}+|\p{N}+|[\p{S}%]/gu) ?? [];
  // A last letter is no article: « Annexe D ».
  return terms.filter((term, rank) => !articles.has(term) || rank === terms.length - 1);
}

/** One letter added, dropped, changed or moved, after the first. Numbers and short words must be equal. */
function isSameWord(one: string, other: string): boolean {
  if (one === other) return true;
  if (one[0] !== other[0] || /\p{N}/u.test(one) || Math.max(one.length, other.length) < 5) return false;
  if (Math.abs(one.length - other.length) > 1) return false;
  const edits = diffChars(one, other, { maxEditLength: 2 })?.filter((part) => part.added || part.removed);
  if (!edits) return false;
  const isMoved = edits[0]?.value === edits[1]?.value;
  const isChanged = [...one].filter((letter, rank) => letter !== other[rank]).length === 1;
  return edits.length === 1 || isMoved || isChanged;
}

export function areSameTerms(one: readonly string[], other: readonly string[]): boolean {
  return one.length === other.length && one.every((term, rank) => isSameWord(term, other[rank] ?? ''));
}

/** Only the spelling, the punctuation or the articles differ. */
export function isSlightChange(was: string, now: string): boolean {
  return areSameTerms(termsOf(was), termsOf(now));
}
