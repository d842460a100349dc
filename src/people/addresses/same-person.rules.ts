// Whether a record's new name and address are a correction, or somebody else's.
import { isAnotherPerson, isSimilarName, spellsName } from '#kit/imports/person-names.ts';

export type Verdict = 'same' | 'other' | 'unsure';

export interface Details {
  readonly name: string | null;
  readonly email: string;
}

export function compareNames(one: string | null, other: string | null): Verdict {
  if (one === null || other === null || !isAnotherPerson(one, other)) return 'same';
  return isSimilarName(one, other) ? 'unsure' : 'other';
}

/** An unchanged name proves nothing: in a table, the successor's name may be typed next. */
export function comparePeople(former: Details, later: Details): Verdict {
  const names = compareNames(former.name, later.name);
  const wasTheirs = spellsName(former.email, later.name);
  if (names === 'other') return wasTheirs && !spellsName(former.email, former.name) ? 'unsure' : 'other';
  if (names === 'unsure') return 'unsure';
  if (former.email.split('@')[0] === later.email.split('@')[0]) return 'same';
  if (former.name === null && !wasTheirs) return 'unsure';
  return [former.name, later.name].some((name) => spellsName(later.email, name)) ? 'same' : 'unsure';
}
