// When two names may be one person's. Whoever is not found in a renewal's file loses their access, so this errs towards asking.
import { memoize } from '#kit/base/memoize.ts';
import { plainWords } from '#kit/base/text.ts';
import { fullName, isFullerKey, nameKey } from '#kit/imports/person-names.ts';
import { errorsAllowed, letterDistance } from '#sirene/public.ts';

const particle = /^(?:m|mme|de|du|des|d|l|le|la|saint|sainte|st|van|von|ben|el|al|da|di)$/;

interface Parts {
  readonly key: string;
  /** The key's letters, sorted. */
  readonly letters: string;
  readonly words: readonly string[];
  /** Those of the last word, which is the surname unless the name is written the other way. */
  readonly surname: readonly string[];
}

function wordsOf(text: string): string[] {
  return plainWords(text.replace(/œ/gi, 'oe'))
    .split(' ')
    .filter((word) => word !== '' && !particle.test(word));
}

interface Named {
  readonly name: string | null;
}

/** Kept with the row or the person, since each of a list is compared with every other. */
const partsOf = memoize((named: Named): Parts => {
  const name = named.name ?? '';
  const key = nameKey(name);
  const letters = [...key.replaceAll(' ', '')].sort().join('');
  const bare = fullName('', name.replace(/\(.*?\)/g, '').trim());
  return { key, letters, words: wordsOf(bare), surname: wordsOf(bare.split(' ').at(-1) ?? '') };
});

function isAlike(one: string, other: string): boolean {
  const allowed = Math.max(
    errorsAllowed(Math.min(one.length, other.length)),
    one.length + other.length > 6 ? 1 : 0,
  );
  return one === other || (!/\d/.test(one + other) && letterDistance(one, other, allowed) <= allowed);
}

export function isSameName(one: Named, other: Named): boolean {
  return partsOf(one).key === partsOf(other).key;
}

/** The same name with more or fewer words, other spaces or a typing error. */
export function isVariantName(one: Named, other: Named): boolean {
  const first = partsOf(one);
  const second = partsOf(other);
  if (first.key === second.key || isFullerKey(first.key, second.key)) return true;
  if (!/\d/.test(one.name ?? '') && first.letters === second.letters) return true;
  const [short = [], long = []] = [first.words, second.words].sort((a, b) => a.length - b.length);
  const isFound = (word: string): boolean =>
    long.some(
      (to) =>
        isAlike(word, to) ||
        (/^\D$/.test(word) && to.startsWith(word)) ||
        (/^\D$/.test(to) && word.startsWith(to)),
    );
  const shares = short.some((word) => word.length > 1 && long.some((to) => isAlike(word, to)));
  return shares && short.every(isFound);
}

export interface Described {
  readonly name: string;
  readonly email: string;
  readonly commune: string;
}

/** Also a shared surname, as with a nickname; or a shared first name where the commune or the address agrees, as after a marriage. */
export function mayBeSamePerson(one: Described, other: Described): boolean {
  if (isVariantName(one, other)) return true;
  const a = partsOf(one);
  const b = partsOf(other);
  const holds = (words: readonly string[], some: readonly string[]): boolean =>
    some.some((word) => /^\D{2}/.test(word) && words.includes(word));
  if (holds(a.words, b.surname) || holds(b.words, a.surname)) return true;
  if (!holds(a.words, b.words)) return false;
  const mailbox = ({ email }: Described): string[] => wordsOf(email.split('@')[0] ?? '');
  const isSameCommune = one.commune !== '' && plainWords(one.commune) === plainWords(other.commune);
  return isSameCommune || holds(mailbox(one), b.surname) || holds(mailbox(other), a.surname);
}
