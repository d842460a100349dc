// Are two entries one pledge? Letters, notes, imported dossiers and a territory's reports all ask here.
import { plainWords } from '#kit/base/text.ts';
import { compareOwnNames, ownNames } from '#sirene/public.ts';

interface Entry {
  readonly owner: string;
  readonly wording: { readonly fr: string };
}

/** A commitment's words without case, accents or punctuation. */
export function wordingKey(text: string): string {
  return plainWords(text) || text;
}

export function haveSameOwner(a: Entry, b: Entry): boolean {
  return a.owner === b.owner || compareOwnNames(ownNames([a.owner]), ownNames([b.owner])) === 'equal';
}

/** One organisation and the same words make one pledge. */
export function isSamePledge(a: Entry, b: Entry): boolean {
  return wordingKey(a.wording.fr) === wordingKey(b.wording.fr) && haveSameOwner(a, b);
}
