// A person types a wish, not a page's words: so no word is required, and rare ones count most.
import { recentResults } from '#kit/base/recent-results.ts';
import { plainText, rootOf } from '#register/public.ts';
import { ignoredWords, subjectGroups, verbGroups } from './synonyms.rules.ts';

export interface Searched {
  readonly title: string;
  readonly keywords: string;
  readonly text: string;
}

const fieldWeights = [
  ['title', 1],
  ['keywords', 0.85],
  ['text', 0.45],
] as const;
const synonymWeight = 0.8;
const beginningWeight = 0.7;
const verbWeight = 0.8;
/** A word that nothing holds may be a company's name. */
const unknownWeight = 1.5;
const scoreMin = 0.25;
const shareOfBestMin = 0.6;
const wordsMax = 10;

function split(text: string): string[] {
  return (
    plainText(text)
      .replace(/\b(e|start)-(?=mail|up)/g, '$1')
      .match(/[a-z0-9]{2,}/g) ?? []
  );
}

const recentForms = recentResults<string[]>(8000);

function formsOf(word: string): string[] {
  return recentForms(word, () => [
    word.replace(/(?<=...)(?<!^new)s$/, ''),
    ...(['fr', 'en'] as const).flatMap((lang) => {
      const root = rootOf(word, lang);
      return root ? `${lang}:${root}` : [];
    }),
  ]);
}

const ignored = new Set(split(ignoredWords));
export const wordsOf = (text: string): string[] =>
  [...new Set(split(text))].filter((word) => !ignored.has(word));

interface Vocabulary {
  readonly words: readonly string[];
  readonly forms: ReadonlySet<string>;
}

const recentVocabularies = recentResults<Vocabulary>(1500);

function vocabularyOf(text: string): Vocabulary {
  return recentVocabularies(text, () => {
    const words = wordsOf(text);
    return { words, forms: new Set(words.flatMap(formsOf)) };
  });
}

interface Term {
  readonly word: string;
  readonly forms: readonly string[];
  readonly synonyms: readonly string[];
  readonly isVerb: boolean;
}

/** The word, and the word without each of its letters. Two words that share one are a typing mistake apart. */
function shortenings(word: string): string[] {
  return [word, ...[...word].map((_, at) => word.slice(0, at) + word.slice(at + 1))];
}

function termOf(word: string, fields: readonly Vocabulary[]): Term {
  const forms = formsOf(word);
  const verbs = verbGroups.split('\n').map(vocabularyOf);
  const all = [...verbs, ...subjectGroups.split('\n').map(vocabularyOf)];
  const hasForm = (one: Vocabulary): boolean => forms.some((form) => one.forms.has(form));
  const mistyped = new Set(shortenings(word));
  const isNear = (other: string): boolean =>
    other.startsWith(word) || (word.length > 5 && shortenings(other).some((one) => mistyped.has(one)));
  // Stems confuse « organiser » and « organisation », so a listed word has only its own group.
  const candidates = [
    all.filter((one) => one.forms.has(forms[0] ?? word)),
    all.filter(hasForm),
    word.length < 4 || fields.some(hasForm) ? [] : all.filter((one) => one.words.some(isNear)),
  ];
  const groups = candidates.find((some) => some.length > 0) ?? [];
  return {
    word,
    forms: groups.length > 0 ? forms.slice(0, 1) : forms,
    synonyms: groups.flatMap((one) => one.words).map((one) => formsOf(one)[0] ?? one),
    isVerb: groups.length > 0 && groups.every((one) => verbs.includes(one)),
  };
}

function matchOf({ word, forms, synonyms }: Term, field: Vocabulary): number {
  if (forms.some((form) => field.forms.has(form))) return 1;
  if (synonyms.some((form) => field.forms.has(form))) return synonymWeight;
  const mayBeUnfinished = word.length > 2 && synonyms.length === 0;
  return mayBeUnfinished && field.words.some((one) => one.startsWith(word)) ? beginningWeight : 0;
}

/** The items that answer the query, best first. Of equal ones, that with the shortest title. */
export function rankByWords<Item extends Searched>(items: readonly Item[], query: string): Item[] {
  const fields = items.map((item) =>
    fieldWeights.map(([name, weight]) => ({ ...vocabularyOf(item[name]), weight })),
  );
  const terms = wordsOf(query)
    .slice(0, wordsMax)
    .map((word) => {
      const term = termOf(word, fields.flat());
      const matches = fields.map((own) =>
        Math.max(...own.map((field) => field.weight * matchOf(term, field))),
      );
      const frequency = matches.reduce((sum, one) => sum + one, 0);
      const rarity = frequency === 0 ? unknownWeight : Math.log(1 + items.length / (1 + frequency));
      return { isVerb: term.isVerb, matches, weight: term.isVerb ? verbWeight : rarity };
    });
  const subjects = terms.every((term) => term.isVerb) ? terms : terms.filter((term) => !term.isVerb);
  const total = terms.reduce((sum, term) => sum + term.weight, 0);
  const scored = items
    .map((item, at) => ({
      item,
      score: terms.reduce((sum, term) => sum + term.weight * (term.matches[at] ?? 0), 0) / total,
    }))
    .filter((_, at) => subjects.some((term) => term.matches[at]))
    .sort((a, b) => b.score - a.score || a.item.title.length - b.item.title.length);
  const floor = Math.max(scoreMin, (scored[0]?.score ?? 0) * shareOfBestMin);
  return scored.filter(({ score }) => score >= floor).map(({ item }) => item);
}
