// A person's name as lists write it, and how two names are compared.
import { foldedText } from '../base/text.ts';

const title = /^(?:(?:m|mr|mrs|ms|mme|mlle|melle|dr|pr|prof|monsieur|madame|mademoiselle|docteur)\.? )+/i;
const particle = /^(?:saint|sainte|st|ste|de|du|des|d|le|la|de la|van|von|ben|el|al|da|di|mac|mc)$/;

/** « M. Orvanne » keeps its title, which may be an initial. */
function withoutTitle(name: string): string {
  const rest = name.replace(title, '');
  return rest.includes(' ') ? rest : name;
}

/** The same for « Zoé Martin », « MARTIN Zoe » and « Mme Martin, Zoé ». */
export function nameKey(name: string): string {
  return foldedText(withoutTitle(name)).split(' ').sort().join(' ') || name;
}

/** Whether one name is the other with more words, as « Lise Orvanne-Estival » and « Lise Orvanne ». They may be one person. */
export function isFullerName(one: string, other: string): boolean {
  return isFullerKey(nameKey(one), nameKey(other));
}

export function isFullerKey(one: string, other: string): boolean {
  const [short = [], long = []] = [one, other]
    .map((key) => key.split(' '))
    .sort((a, b) => a.length - b.length);
  return short.length > 1 && short.length < long.length && short.every((word) => long.includes(word));
}

/** Whether a record that had one name and now has the other is about somebody else. A name that is completed or unknown is not. */
export function isAnotherPerson(one: string | null, other: string | null): boolean {
  if (!one || !other) return false;
  const [a = [], b = []] = [one, other].map((name) => nameKey(name).split(' '));
  const isWithin = (short: readonly string[], long: readonly string[]): boolean =>
    short.every((word) => long.some((full) => full === word || full[0] === word));
  return !isWithin(a, b) && !isWithin(b, a);
}

function isCapitals(word: string): boolean {
  return /\p{Lu}{2}/u.test(word) && !/\p{Ll}/u.test(word);
}

/** « Tessandier, Inès » and « ORVANNE Lise » show which part is the surname. Any other name keeps its order. */
function firstNameFirst(name: string): string {
  const [surname = '', first, more] = name.split(/ ?, ?/);
  if (first && more === undefined && !(surname.includes(' ') && first.includes(' ')))
    return `${first} ${surname}`.trim();
  const words = name.split(' ');
  const start = words.findIndex((word) => !isCapitals(word));
  const rest = words.slice(start);
  const isSurnameFirst = start > 0 && rest.every((word) => /^\p{Lu}\p{Ll}/u.test(word));
  return isSurnameFirst ? [...rest, ...words.slice(0, start)].join(' ') : name;
}

/** A cell that holds the whole name loses the first name. « Saint-Martin » and « Saint Martin » are surnames. */
function surnameIn(name: string, firstName: string): string {
  const words = name.split(/[ ,]+/);
  const count = firstName.split(' ').length;
  const isFirstName = (some: readonly string[]): boolean =>
    foldedText(some.join(' ')) === foldedText(firstName);
  if (words.length <= count) return name;
  if (isFirstName(words.slice(0, count))) return words.slice(count).join(' ');
  const before = words.slice(0, -count).join(' ');
  return isFirstName(words.slice(-count)) && !particle.test(foldedText(before)) ? before : name;
}

/** The first name then the surname, without a title. `name` is the surname or the whole name; `firstName` may be empty. */
export function fullName(firstName: string, name: string): string {
  const first = firstName.replace(title, '');
  if (first === '') return firstNameFirst(withoutTitle(name));
  return `${first} ${surnameIn(name.replace(title, ''), first)}`.trim();
}

/** The people whom a cell may name: « Lise Orvanne, Malo Brécourt », « Lise et Malo Orvanne ». Otherwise the cell alone. */
export function namesIn(cell: string): string[] {
  const parts = cell.split(/ ?[;/|+] ?| (?:et|and|&) /).filter(Boolean);
  const names = parts.flatMap((part) => {
    const pieces = part.split(/ ?, ?/).filter(Boolean);
    return pieces.length > 2 || pieces.every((one) => one.includes(' ')) ? pieces : [part];
  });
  if (names.length < 2) return [cell];
  const surname = fullName('', names.at(-1) ?? '').replace(/^\S+ ?/, '');
  return names.map((name) => (name.includes(' ') ? fullName('', name) : fullName(name, surname)));
}

/** Equal but for one letter that is added, removed or replaced, or two that are swapped. */
function isOneLetterApart(one: string, other: string): boolean {
  let start = 0;
  while (start < one.length && one[start] === other[start]) start += 1;
  const [a, b] = [one.slice(start), other.slice(start)];
  // Two numbers that differ are no typing mistake.
  if (/^\d+$/.test(one) && /^\d+$/.test(other)) return one === other;
  return (
    a.slice(1) === b.slice(1) || a.slice(1) === b || a === b.slice(1) || a === `${b[1]}${b[0]}${b.slice(2)}`
  );
}

function mainWords(name: string): string[] {
  return nameKey(name)
    .split(' ')
    .filter((word) => !particle.test(word));
}

/** As « Maud Perin » for « Maud Perrin ». */
export function isMisspeltName(one: string, other: string): boolean {
  return mainWords(one).every((word) => mainWords(other).some((near) => isOneLetterApart(word, near)));
}

/** The same name, a fuller one, or one with a typing mistake. An unknown name contradicts none. */
export function isSamePerson(one: string | null, other: string | null): boolean {
  return !one || !other || !isAnotherPerson(one, other) || isMisspeltName(one, other);
}

/** Whether two different names may be one person's, after a typing mistake or a marriage. */
export function isSimilarName(one: string, other: string): boolean {
  return (
    isMisspeltName(one, other) ||
    mainWords(one).some((word) => word.length > 1 && mainWords(other).includes(word))
  );
}

const spelledWordsMax = 6;

/** Whether an address is made of this name's words and initials, with one whole word at least: maud@, m.perrin@, perrinm2@. */
export function spellsName(email: string, name: string | null): boolean {
  const letters = (text: string): string => foldedText(text).replace(/\P{L}/gu, '');
  const spells = (rest: string, words: readonly string[], hasWord: boolean): boolean =>
    rest === ''
      ? hasWord
      : words.some((word, index) => {
          if (rest[0] !== word[0]) return false;
          const others = words.toSpliced(index, 1);
          const isWhole = word.length > 1 && rest.startsWith(word);
          return (
            (isWhole && spells(rest.slice(word.length), others, true)) ||
            spells(rest.slice(1), others, hasWord)
          );
        });
  const words = nameKey(name ?? '')
    .split(' ')
    .slice(0, spelledWordsMax)
    .map(letters);
  return spells(letters(email.split(/[+@]/)[0] ?? ''), words, false);
}
