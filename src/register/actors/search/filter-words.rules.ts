// Finds the filters that a search names: « robotique Grenoble série A », "raising, health".
import type { Said } from '#kit/base/i18n.ts';
import type { Stage } from '../figures/data/stage.rules.ts';
import { deepTech } from '../model/tags.rules.ts';
import { type NeedKind, needKinds } from '../needs/need.rules.ts';
import { areaName } from '../places/search-areas.rules.ts';
import { isInGlossary, lookUp } from './index/glossary.rules.ts';
import { withoutFraming } from './index/query.rules.ts';
import { isJoining, sectorNames, tellingWords, wordsOf } from './index/words.rules.ts';

export interface NamedFilter {
  readonly name: 'commune' | 'domain' | 'stage' | 'need' | 'tag';
  readonly value: string;
}

/** The filters on offer, by the plain words that name them. */
export interface FilterNames {
  /** `text` is those words as they were typed. */
  get(words: string, text: string): readonly NamedFilter[] | undefined;
}

const needPhrases: Readonly<Record<NeedKind, string>> = {
  investors: `raising, raising funds, raising money, fundraising, seeking investors, looking for investors, seeking funding,
    looking for funding, lève, lèvent, lève des fonds, lèvent des fonds, levée, levée de fonds, cherche des investisseurs,
    cherchent des investisseurs, recherche d'investisseurs`,
  customers: 'seeking customers, looking for customers, cherche des clients, cherchent des clients',
  hiring: 'hiring, recruiting, recrute, recrutent, embauchent',
  partners: 'seeking partners, looking for partners, cherche des partenaires, cherchent des partenaires',
};

const stagePhrases: Readonly<Record<Stage, string>> = {
  seed: 'seed, seed stage, seed round, amorçage',
  series_a: 'série A, series A',
  series_b: 'série B, series B',
  series_c: 'série C, series C',
  late_stage: 'late stage, stade avancé',
};

export function namesOf(
  name: NamedFilter['name'],
  values: readonly (readonly [value: string, texts: readonly string[]])[],
): FilterNames {
  const names = new Map<string, NamedFilter[]>();
  for (const [value, texts] of values)
    for (const key of new Set(texts.map((text) => tellingWords(wordsOf(text)).join(' '))))
      names.set(key, [...(names.get(key) ?? []), { name, value }]);
  return names;
}

export const needFilterNames: FilterNames = namesOf(
  'need',
  needKinds.map((kind) => [kind, needPhrases[kind].split(',')]),
);

export const stageFilterNames: FilterNames = namesOf(
  'stage',
  Object.entries(stagePhrases).map(([stage, phrases]) => [stage, phrases.split(',')]),
);

export const tagFilterNames: FilterNames = namesOf('tag', [
  [deepTech.code, ['deep tech', 'deep techs', 'deeptech', 'deeptechs', 'deep technology']],
]);

export function townFilterNames(towns: readonly (readonly [value: string, name: string])[]): FilterNames {
  return namesOf(
    'commune',
    towns.map(([value, name]) => [value, [name]]),
  );
}

/** With the glossary's other words for each: "healthcare", « IA ». */
export function sectorFilterNames(
  sectors: readonly { readonly code: string; readonly name: Said }[],
): FilterNames {
  const withSynonyms = (text: string): string[] => [
    text,
    ...lookUp(tellingWords(wordsOf(text))).flatMap(({ meaning }) =>
      meaning.wordings.map((one) => one.words.join(' ')),
    ),
  ];
  return namesOf(
    'domain',
    sectors.map(({ code, name }) => [code, sectorNames(name).flatMap(withSynonyms)]),
  );
}

/** What stands between two spaces or commas. */
interface Piece {
  readonly text: string;
  /** Without the joining ones. */
  readonly words: readonly string[];
}

/** Pieces that follow one another, and the filters that they name, if any. */
interface Span extends Piece {
  readonly filters: readonly NamedFilter[];
}

function spansOf(typed: string, offered: readonly FilterNames[]): Span[] {
  const pieces = (typed.match(/[^\s,;]+|[,;]/g) ?? []).map((text, at, all): Piece => {
    const before = wordsOf(all[at - 1] ?? '').at(-1);
    return {
      text,
      words: wordsOf(text).filter((word, place, words) => !isJoining(word, words[place - 1] ?? before)),
    };
  });
  const spans: Span[] = [];
  for (let [at, end] = [0, pieces.length]; at < pieces.length; end -= 1) {
    const run = pieces.slice(at, end);
    const words = run.flatMap((one) => one.words);
    const text = run.map((one) => one.text).join(' ');
    const filters = offered.map((names) => names.get(words.join(' '), text)).find(Boolean) ?? [];
    const isPhrase = run[0]?.words.length && run.at(-1)?.words.length && !run.some(isComma);
    // A phrase of the glossary stays whole: « santé mentale » names no sector.
    if (run.length > 1 && !(isPhrase && (filters.length > 0 || lookUp(words).length > 0))) continue;
    spans.push({ text, words, filters });
    [at, end] = [end, pieces.length + 1];
  }
  return spans;
}

function isComma({ text }: Piece): boolean {
  return text === ',' || text === ';';
}

const anyCompany =
  /^(?:start ?ups?|compan(?:y|ies)|entreprises?|societes?|based|located|basee?s?|situee?s?)$/;

export interface FilterWords {
  readonly filters: readonly NamedFilter[];
  /** What is left to search for. */
  readonly q: string;
}

/** Null when the words name no filter, or are in quotation marks. */
export function readFilterWords(typed: string, offered: readonly FilterNames[]): FilterWords | null {
  if (/["«»“”]/.test(typed)) return null;
  const spans = spansOf(typed, offered);
  const asked = new Set(wordsOf(withoutFraming(typed)));
  const isAsked = (span: Span): boolean => span.words.some((word) => asked.has(word));
  const isSubject = (span?: Span): boolean =>
    span?.filters.length === 0 && isAsked(span) && !anyCompany.test(span.words.join(' '));
  const applied = spans.filter(({ text, words, filters }, at) => {
    const [name, before, after] = [filters[0]?.name, spans[at - 1], spans[at + 1]];
    if (name === undefined) return false;
    if (name === 'tag') return true;
    if (name === 'domain') {
      // In « logiciel de paie », the word describes the product. Many companies that match it are in another sector, or in none.
      const isAlone = [before, after].every((one) => !one || isComma(one));
      return (
        isAlone ||
        (!spans.some(isSubject) && spans.filter((one) => one.filters[0]?.name === name).length === 1)
      );
    }
    // « Centre de données » has a capital too.
    if (at === 0 && after?.words.length === 0 && !isComma(after) && areaName(filters[0]?.value ?? ''))
      return false;
    if (name === 'commune')
      return !words.every(isInGlossary) || /^\p{Lu}/u.test(text) || /^(?:à|a|in)$/i.test(before?.text ?? '');
    // "Hiring platform" and « outil de levée de fonds » are products.
    const isProduct =
      isSubject(after) ||
      after?.filters[0]?.value === 'software' ||
      /^(?:de|for|pour)$/i.test(before?.text ?? '');
    return !isProduct || lookUp(words).length === 0 || /^serie/.test(words[0] ?? '');
  });
  const filters = applied.flatMap((span) => span.filters);
  const rest = spans.filter((span) => !applied.includes(span) && !isComma(span));
  const isKept = (span: Span): boolean =>
    isSubject(span) || span.filters.length > 0 || /^start/i.test(span.text);
  const q = rest
    .slice(rest.findIndex(isKept), rest.findLastIndex(isKept) + 1)
    .map((span) => span.text)
    .join(' ');
  // A town or a sector alone already finds all of its companies, and those that speak of it.
  const isPlainWord =
    applied.length === 1 &&
    (filters[0]?.name === 'domain'
      ? !spans.some(isComma)
      : filters[0]?.name === 'commune' && !areaName(filters[0].value) && q === '');
  return applied.length === 0 || isPlainWord ? null : { filters, q };
}

/** The same search, in which no filter is read. */
export function asWordsOnly(q: string): string {
  return `"${q}"`;
}
