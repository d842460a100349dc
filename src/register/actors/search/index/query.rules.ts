// Reads what was typed as terms: words, or phrases of the glossary, each with its translations.
import type { Lang } from '#kit/base/i18n.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import { plainText } from '#kit/base/text.ts';
import {
  isInGlossary,
  lookUp,
  lookUpByRoot,
  lookUpMistyped,
  relatedWordings,
  type Wording,
} from './glossary.rules.ts';
import { isSameVerb } from './word-forms.rules.ts';
import { languageOfWord, type SearchWord, searchWord, searchWords, wordsOf } from './words.rules.ts';

export interface TypedWord extends SearchWord {
  /** A short word that is complete as typed: "AI" does not begin "air", and « eau » is no part of « réseau ». */
  readonly isWhole: boolean;
}

export interface Term {
  /** The place of its first word in the query. */
  readonly at: number;
  readonly words: readonly TypedWord[];
  /** The glossary's entries for the words as typed. */
  readonly typed: readonly Wording[];
  /** Those, their synonyms and their translations. */
  readonly same: readonly Wording[];
  /** They give partial matches only. */
  readonly related: readonly Wording[];
  /** Each word of a phrase; none for a word. */
  readonly parts: readonly Term[];
  /** It says little of what a company does: "solution", « plateforme ». */
  readonly isGeneric: boolean;
}

export interface Query {
  readonly words: readonly TypedWord[];
  readonly terms: readonly Term[];
}

const anyOf = (words: string): string =>
  `(?:${words
    .trim()
    .split(/\s*,\s*/)
    .join('|')})`;

const companies = anyOf(
  'compan(?:y|ies), business(?:es)?, firms?, entreprises?, societes?, boites?, acteurs?',
);
const relative = anyOf('that, which, who, qui');
const can = anyOf('can, could, peut, peuvent, pourrai(?:t|ent)');
const makes =
  anyOf(`makes?, making, builds?, do(?:es)?, doing, develops?, developing, offers?, offering, provides?,
  providing, sells?, produces?, works? on, working on, speciali[sz](?:es?|ed|ing) in, fait, font, fabriquen?t?,
  developpen?t?, proposen?t?, proposant, vend(?:ent)?, produi(?:t|sent), travaillen?t?, specialisee?s?`);
const asks =
  anyOf(`(?:i am |i'm |we are |we're )?(?:looking|searching) for, (?:i|we) (?:need|want), show me, find me,
  je (?:re)?cherche, nous (?:re)?cherchons, je veux, je voudrais, j'ai besoin, quel(?:le)?s?(?: sont)?, which, what`);

/** How a question is put, as opposed to what it asks for. */
const framing = new RegExp(
  [
    `^${asks}(?: ${companies}(?: ${makes})?)? `,
    `\\b(?:${companies} )?${relative} (?:${can} )?(?:${makes} )?`,
    '(?<= )(?:my|our|mon|ma|mes|notre|nos) ',
    `\\b${companies} ${makes} `,
    `(?<=\\bstart-?ups? )${makes} `,
    '^(?:les |des )?(?:companies|entreprises|societes) ',
    '(?<!\\b(?:for|to|small|large)) compan(?:y|ies)$',
  ].join('|'),
  'g',
);

const generic = new Set(
  `solution service plateforme platform outil tool logiciel software application appli app systeme system technologie
  technology tech produit product entreprise company companie business businesse societe startup start up gestion
  management manage gerer innovant innovante innovative nouveau nouvelle new best meilleur french francai francaise
  based base aide aider help helping provider fournisseur fabricant maker manufacturer made make using use people
  personne online ligne digital numerique find trouver contre against lutte reduce reducing reduire improve ameliorer
  suivi analyse analysi traitement treatment production professionnel professional`.split(/\s+/),
);

/** Short words that others are built from: "biotech", « webinaire ». */
const combining = new Set(
  'bio eco tech agri agro auto data web food nano info app gen med net lab anti pro'.split(' '),
);
const wholeLengthMax = 4;
const phraseWordsMax = 4;

function typedWord(word: SearchWord, acronyms: readonly string[]): TypedWord {
  const { text } = word;
  const isShort = text.length <= wholeLengthMax && !combining.has(text);
  const isWhole = isShort && (isInGlossary(text) || acronyms.includes(text));
  return { ...(isWhole ? searchWord(text, 'whole') : word), isWhole };
}

/** Null when the words do not tell. */
function languageOf(words: readonly string[]): Lang | null {
  let french = 0;
  for (const word of words) {
    const langs = [languageOfWord(word), ...lookUp([word]).map((one) => one.lang)];
    french += Number(langs.includes('fr')) - Number(langs.includes('en'));
  }
  return french === 0 ? null : french > 0 ? 'fr' : 'en';
}

function termOf(words: readonly TypedWord[], at: number, lang: Lang | null): Term {
  const texts = words.map((word) => word.text);
  const [first = ''] = texts;
  const preferred = (all: readonly Wording[]): readonly Wording[] =>
    all.some((one) => one.lang === lang) ? all.filter((one) => one.lang === lang) : all;
  const typed = preferred(lookUp(texts));
  const byRoot = typed.length > 0 ? [] : preferred(lookUpByRoot(first));
  const forms = byRoot.filter(({ words: [word = ''] }) => word.startsWith(first) || isSameVerb(word, first));
  const meanings = [...new Set([...typed, ...forms].map((one) => one.meaning))];
  const related =
    meanings.length > 0
      ? meanings.flatMap((one) => relatedWordings(one))
      : [...byRoot, ...lookUpMistyped(first)].flatMap((one) => one.meaning.wordings);
  return {
    at,
    words,
    typed,
    same: meanings.flatMap((one) => one.wordings),
    related,
    parts: words.length > 1 ? words.map((word, place) => termOf([word], at + place, lang)) : [],
    isGeneric: texts.every((text) => generic.has(text) || generic.has(text.replace(/s$/, ''))),
  };
}

/** Plain, and without "companies that make" or « je cherche », unless nothing else is there. */
export function withoutFraming(typed: string): string {
  const plain = plainText(typed);
  const asked = plain.replace(framing, ' ');
  return wordsOf(asked).length > 0 ? asked : plain;
}

const recentQueries = recentResults<Query>(200);

export function readQuery(typed: string): Query {
  return recentQueries(typed, () => {
    const isAllCapitals = typed.includes(' ') && typed === typed.toUpperCase();
    const acronyms = isAllCapitals ? [] : (typed.match(/\b[A-Z]{2}\b/g) ?? []).map(plainText);
    const words = searchWords(withoutFraming(typed)).map((word) => typedWord(word, acronyms));
    const texts = words.map((word) => word.text);
    const lang = languageOf(wordsOf(typed));
    const terms: Term[] = [];
    for (let at = 0; at < words.length;) {
      let end = Math.min(words.length, at + phraseWordsMax);
      while (end > at + 1 && lookUp(texts.slice(at, end)).length === 0) end -= 1;
      terms.push(termOf(words.slice(at, end), at, lang));
      at = end;
    }
    return { words, terms };
  });
}

const prefixes = new Set('e re co no neo tele multi micro extra intra ultra'.split(' '));
const endings = /^(?:s|x|p?(?:ers?|ed|ings?)|ez)?$/;
/** The ends of English compounds that the glossary lacks. */
const compoundEnds = /^(?:bot|giver|force|flow|lord|pooling|line|way|weed|back|ware|wear)s?$/;

function isWordPart(letters: string): boolean {
  return combining.has(letters) || (letters.length > 3 && isInGlossary(letters));
}

/** Whether a word is a form or a compound of a whole word: "farmer" and "biogas" are, « paiement » and « réseau » are not. */
export function isBuiltOn({ text }: TypedWord, word: string): boolean {
  if (text.length < 3) return word === text;
  if (word === text.replace(/[sx]$/, '')) return true;
  const at = word.indexOf(text);
  if (at === -1) return false;
  const [head, tail] = [word.slice(0, at), word.slice(at + text.length)];
  if (head !== '' && !prefixes.has(head) && !isWordPart(head)) return false;
  if (endings.test(tail) || compoundEnds.test(tail) || isWordPart(tail)) return true;
  return head === '' && text.length === wholeLengthMax && (/^(?:rs?|d)$/.test(tail) || !isInGlossary(word));
}

/** Whether a known word is a part of another: of « microcapteur » or « immunothérapie », but « santé » not of « croissante ». */
export function isPartOf(text: string, word: string): boolean {
  const at = word.indexOf(text);
  if (at <= 0) return at === 0;
  const head = word.slice(0, at);
  return (
    prefixes.has(head) || /..o$|^(?:cyber|hyper|super|inter|semi|mini|poly)$/.test(head) || isWordPart(head)
  );
}
