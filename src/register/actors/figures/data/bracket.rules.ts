// A headcount given as a bracket, such as « 10-19 » or « plus de 250 ».
import type { Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import { tidyValue } from '#kit/base/text.ts';
import type { FigureContent } from '../../model/figure.rules.ts';
import type { YearFigures } from './figures.rules.ts';

/** Both ends are included. `high` is infinite for « 250 et plus ». */
export interface Bracket {
  readonly low: number;
  readonly high: number;
}

const count = String.raw`(\d{1,3}(?:[ .,'’]\d{3}){1,2}|\d{1,3} ?k|\d{1,9})`;
const peopleNouns = [
  'salari[ée]e?',
  'employ[ée]e?',
  'emploi',
  'collaborat(?:eur|rice|or)',
  'personne',
  'person',
  'pers\\.?',
  'sal\\.?',
  'people',
  'staff',
  'worker',
  'job',
  'etp',
  'fte',
];
const people = `(?: ?(?:${peopleNouns.join('|')})(?:s|\\(s\\)|[·.]e[·.]?s)?)?`;
const orMore = ' (?:et|ou|or|and|&) ?(?:plus|more|over|above|\\+)';
const orFewer = ' (?:et|ou|or|and) (?:moins|less|fewer|under)';

const patterns: readonly (readonly [string, (first: number, second: number) => Bracket])[] = [
  [
    `(?:(?:de|entre|from|between) )?${count} ?(?:[-‐‑–—−]|à|a|to|et|and|ou|or) ?${count}`,
    (low, high) => ({ low, high }),
  ],
  [`${count} ?\\+`, (low) => ({ low, high: Infinity })],
  [`${count}${people}${orFewer}`, (high) => ({ low: 0, high })],
  [`${count}${people}${orMore}`, (low) => ({ low, high: Infinity })],
  [`(?:\\+|≥|>=|au moins|[àa] partir de|at least) ?${count}`, (low) => ({ low, high: Infinity })],
  [
    `(?:>|\\+ ?de|plus de|sup[ée]rieur [àa]|over|above|more than) ?${count}`,
    (under) => ({ low: under + 1, high: Infinity }),
  ],
  [`(?:≤|<=|au plus|jusqu[’']à|up to|at most) ?${count}`, (high) => ({ low: 0, high })],
  [
    `(?:<|-|- ?de|moins de|inf[ée]rieur [àa]|under|below|(?:less|fewer) than) ?${count}`,
    (over) => ({ low: 0, high: over - 1 }),
  ],
];

const readers = patterns.map(([pattern, make]) => [new RegExp(`^${pattern}${people}$`, 'i'), make] as const);

const trailingPeople = new RegExp(`(?<=\\d)${people}$`, 'i');

/** « 12 » of « 12 salariés ». */
export function withoutPeopleNoun(text: string): string {
  return text.replace(/\s/g, ' ').replace(trailingPeople, '');
}

function countOf(text: string): number {
  return Number(text.replace(/\D/g, '')) * (/k$/i.test(text) ? 1000 : 1);
}

/** Null for an exact number, and for any other text. A size's name may come first: « PME (10 à 249 salariés) ». */
export function readBracket(text: string): Bracket | null {
  if (/^\d*$/.test(text)) return null;
  const words = tidyValue(text.slice(0, 100))
    .replace(/\s/g, ' ')
    .replace(/^[\p{L} -]*(?:\((.+)\)|: ?(.+))$/u, '$1$2');
  for (const [pattern, make] of readers) {
    const [first, second = 0] = (pattern.exec(words)?.slice(1) ?? []).map(countOf);
    if (first === undefined) continue;
    const bracket = make(first, second);
    return bracket.low <= bracket.high ? bracket : null;
  }
  return null;
}

/** A directory repeats the same few brackets thousands of times. */
const readings = recentResults<Bracket | false>(200);

export function bracketIn(content: FigureContent): Bracket | null {
  if (content.is !== 'words') return null;
  return readings(content.words, () => readBracket(content.words) ?? false) || null;
}

/** Whether an organisation counts at its latest bracket: it has no exact headcount, or only an earlier one outside the bracket. */
export function bracketCounts(
  bracket: Bracket & { readonly year: number },
  exact: { readonly year: number; readonly value: number } | null,
): boolean {
  if (exact === null) return true;
  return exact.year < bracket.year && (exact.value < bracket.low || exact.value > bracket.high);
}

/** « 11–50 » or « 250+ », whatever the source's words and language. */
export function shortBracket({ low, high }: Bracket, lang: Lang): string {
  return formatNumber(low, lang) + (Number.isFinite(high) ? `–${formatNumber(high, lang)}` : '+');
}

export interface YearBracket extends Bracket {
  readonly year: number;
  /** Its title. */
  readonly source: string;
  readonly confidential: boolean;
}

/** The years whose headcount is known only as a bracket, oldest first. */
export function headcountBrackets(years: readonly YearFigures[]): YearBracket[] {
  const headcounts = years.filter(({ type }) => type === 'headcount');
  const brackets = headcounts.flatMap(({ year, shown: [figure] }): YearBracket[] => {
    if (figure?.content.is !== 'words') return [];
    const bracket = readBracket(figure.content.words);
    return bracket
      ? [{ ...bracket, year, source: figure.source.title, confidential: figure.confidential }]
      : [];
  });
  return brackets.sort((a, b) => a.year - b.year);
}
