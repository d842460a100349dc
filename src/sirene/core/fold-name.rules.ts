import { plainText } from '#kit/base/text.ts';

/**
 * A name as it is compared: lower case, no accents, no punctuation. « L'Éducation » is `education`, « R.P.S. » is `rps`,
 * « & » is `et`, « œ » is `oe`, any space is one space. An apostrophe ends an elided article, which goes.
 */
export function foldName(name: string): string {
  // Indexing folds each name three times in a row.
  if (name !== lastName) [lastName, lastFolded] = [name, fold(name)];
  return lastFolded;
}

let lastName = '';
let lastFolded = '';

function fold(name: string): string {
  // Most names hold nothing that the long way would change.
  if (/^(?:[A-Za-z0-9]+(?: [A-Za-z0-9]+)*)?$/.test(name))
    return name.toLowerCase().replace(spacedForms, ' ').trim();
  return plainText(name)
    .replace(/ø/g, 'o')
    .replace(/&/g, ' et ')
    .replace(/['’‘ʼ`´]/g, "'")
    .replace(elision, ' ')
    .replace(dottedLetters, (letters) => `${letters.replace(/[.\s]/g, '')} `)
    .replace(/[^a-z0-9]+/g, ' ')
    .replace(spacedForms, ' ')
    .trim();
}

const elision = /(?<![a-z0-9])(?:[cdjlmnst]|qu|jusqu|lorsqu|puisqu)'(?=[a-z0-9])/g;
/** « r.p.s. », « r.p.s », « a. i. m. »: one word. */
const dottedLetters = /(?<![a-z0-9])(?:[a-z0-9]\. ?){2,}(?:[a-z0-9](?![a-z0-9]))?/g;

/** Legal forms spelled letter by letter: « S a S », « s. a. r. l. ». */
const spacedForms = /\bs a(?: s(?: u)?| r l)?$|^s a(?: s(?: u)?| r l)\b/g;

const plain = /^[A-Z0-9 ]*$/;

/** Names glued by those who bear them are short: a long one in one piece is nobody’s way of writing it. */
const gluedMax = 16;

/**
 * The words by which somebody finds these names, as a tsvector reads them: folded, and a short name also in one piece, so
 * that « Fit Lab » and « Fitlab » find each other. The database keeps each word once.
 */
export function nameTerms(legal: string | null, acronym: string | null, others: readonly string[]): string {
  let terms = '';
  if (legal !== null) terms += termsOf(legal);
  if (acronym !== null) terms += termsOf(acronym);
  for (const name of others) terms += termsOf(name);
  return terms;
}

function termsOf(name: string): string {
  // Nearly all names of a stock file are upper case without accents: no need to look at each sign.
  const folded = plain.test(name) ? name.toLowerCase() : foldName(name);
  const glued = folded.length <= gluedMax && folded.includes(' ');
  return glued ? `${folded} ${folded.replaceAll(' ', '')} ` : `${folded} `;
}

/**
 * What to look for: every word as the beginning of one of the names’, or all of them in one piece; null for no word at all.
 * A word of one or two letters is looked for whole: it begins names by the hundred thousand.
 */
export function searchTerms(text: string): string | null {
  const words = foldName(text).split(' ').filter(Boolean);
  if (words.length === 0) return null;
  const all = words.map(termOf).join(' & ');
  return words.length === 1 ? all : `(${all}) | ${termOf(words.join(''))}`;
}

function termOf(word: string): string {
  return word.length < 3 ? word : `${word}:*`;
}
