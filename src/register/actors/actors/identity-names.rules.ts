// What a name says about which organisation it is.

import { hasOtherScript, plainText, spelled } from '#kit/base/text.ts';
import { nameForm, nameKey, wordClass } from '#sirene/public.ts';

/** The same spelling, case and accents apart. It tells apart two records whose names have one key. */
export function isExactName(name: string, other: string): boolean {
  return plainText(name) === plainText(other);
}

const separators = /\s[-–—|/:]\s|\sby\s|[()]/i;

/** Without a slogan, an owner or a note in brackets: « Orvalys » of « Orvalys - Smart sensors ». */
export function leadingPart(name: string): string {
  return name.split(separators)[0]?.trim() || name;
}

/** Endings of brands that the matcher's common words lack. */
const brandEndings: ReadonlySet<string> = new Set(
  'ai ia io app eu org company corporation limited biosciences biotechnologies games security'.split(' '),
);

function isEnding(word: string): boolean {
  return brandEndings.has(word) || wordClass(word) !== 'own';
}

/** The keys of the shorter names that a name holds: its parts, and each without endings such as Group, Technologies or .ai. */
export function coreKeys(name: string): string[] {
  if (/^[\p{L}\d]*$/u.test(name)) return [];
  const keys: string[] = [];
  for (const part of name.replace(/[™®]/g, ' ').split(separators)) {
    if (hasOtherScript(part)) keys.push(bareKey(part));
    const form = hasOtherScript(part) ? null : nameForm(spelled(part).replace(/^\s*groupe?\s/, ''));
    if (form === null || form.words.every(isEnding)) continue;
    keys.push(form.whole, form.glued);
    const words = [...form.words];
    // A place may come first or last: « Lyon Orvalys » and « Orvalys Lyon ».
    if (wordClass(words[0] ?? '') === 'place') keys.push([...words.slice(1), words[0]].join(''));
    while (isEnding(words.pop() ?? '')) keys.push(words.join(''));
  }
  return keys.filter((key) => key.length >= 3);
}

/** These never tell a company from its subsidiary, as « Labs » or « Santé » may. */
const emptyEndings =
  /^groupe?\s|(?:[\s.,-]{1,3}(?:groupe?|technolog(?:y|ies?)|solutions?|sas?u?|sarl|inc|ltd|ai|io|app|com?)|\.[a-z]{2,4}|[™®]){1,4}[^\p{L}\d]{0,3}$/giu;

/** The key of a name without Group, Technologies or .ai. */
export function bareKey(name: string): string {
  return nameKey(name.replace(emptyEndings, ''));
}

/** True if it has both capitals and small letters. */
export function hasMixedCase(name: string): boolean {
  return name !== name.toUpperCase() && name !== name.toLowerCase();
}

/** Whether `name` is `other` but for its case, and is better written: « Bastivel » for « BASTIVEL ». */
export function isBetterCased(name: string, other: string): boolean {
  return other === other.toUpperCase() && hasMixedCase(name) && nameKey(name) === nameKey(other);
}
