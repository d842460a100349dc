// The forms of a word whose language is known.
import { stemmer as englishStem } from '@orama/stemmers/english';
import { stemmer as frenchStem } from '@orama/stemmers/french';
import type { Lang } from '#kit/base/i18n.ts';

const feminines: readonly (readonly [ending: RegExp, feminine: string])[] = [
  [/if$/, 'ive'],
  [/(?<=...)el$/, 'elle'],
  [/en$/, 'enne'],
  [/teur$/, 'trice'],
  [/(?<=...)eu[rx]$/, 'euse'],
  [/(?<=..)(al|ier)$/, '$1e'],
  // Not in a shorter word: « vent » and « vente », « cours » and « course ».
  [/(?<=.{5})[deinrstu]$/, '$&e'],
];

/** A plain singular word, with its plural, and its feminine or its American spelling. */
export function inflections(word: string, lang: Lang): string[] {
  if (word.length < 3) return [word];
  if (lang === 'en') {
    const american = word
      .replace(/(?<=...[iy])s(?=e[dr]?$|ation$|ing$)/, 'z')
      .replace(/(?<=...)our/, 'or')
      .replace(/(?<=[bt])re$/, 'er');
    return [...new Set([word, american])].flatMap((one) => [one, englishPlural(one)]);
  }
  const rule = feminines.find(([ending]) => ending.test(word));
  const feminine = rule ? [word.replace(...rule)] : [];
  return [word, ...feminine].flatMap((one) => [one, frenchPlural(one)]);
}

function englishPlural(word: string): string {
  if (/[^aeiou]y$/.test(word)) return `${word.slice(0, -1)}ies`;
  return /(s|x|[^e]ch|sh)$/.test(word) ? `${word}es` : `${word}s`;
}

function frenchPlural(word: string): string {
  if (word.endsWith('al')) return `${word.slice(0, -1)}ux`;
  return /(au|[^n]eu|jou)$/.test(word) ? `${word}x` : `${word}s`;
}

/** A shorter root is shared by unrelated words: « paie » and « paiement ». */
const rootLengthMin = 4;

/** The Snowball stem of a plain word, which "recycling" shares with "recycled". Null when it is too short to tell. */
export function rootOf(word: string, lang: Lang): string | null {
  if (!/^[a-z]{4,30}$/.test(word)) return null;
  // Snowball reads French endings with their accents, and does not know « -age ».
  const root =
    lang === 'en'
      ? englishStem(word.replace(/(?<=...)is(?=e[drs]?$|ation$|ing$)/, 'iz'))
      : frenchStem(word.replace(/ees?$|(?<=.{5})ages?$/, 'é'));
  return root.length < rootLengthMin ? null : root;
}

const verbEnding = /(?:e|ee|er|ent|ons|ez|ant|ed|ing|age|ation|ion|ement|eur|ateur|or|able)?s?$/;

/** Of two words with one stem: « recyclage » and « recyclés » are one verb, « dispositif » and « disposition » are not. */
export function isSameVerb(one: string, other: string): boolean {
  const verbOf = (word: string): string =>
    word
      .replace(verbEnding, '')
      .replace(/at$/, '')
      .replace(/z$/, 's')
      .replace(/(.)\1$/, '$1');
  return verbOf(one) === verbOf(other);
}

const verbSuffix = /...i[sz](?:at|ant|e|ing)/;

/** Stems drop "-ise", which changes the meaning: "mobile" is not a form of « mobilisation ». */
export function losesVerbSuffix(sought: string, word: string): boolean {
  return verbSuffix.test(sought) && !/...i[sz]/.test(word);
}
