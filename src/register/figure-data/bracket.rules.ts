// A headcount given as a bracket, such as « 10-19 » or « plus de 250 ».
import { tidyValue } from '#kit/base/text.ts';
import type { YearFigures } from './figures.rules.ts';

/** Both ends are included. `high` is infinite for « 250 et plus ». */
export interface Bracket {
  readonly low: number;
  readonly high: number;
}

const count = String.raw`(\d{1,3}(?:[ .,]\d{3}){1,2}|\d{1,9})`;
const people = '(?: (?:salari[ée]e?s?|employ[ée]e?s?|emplois?|personnes?|pers\\.?|people|staff|etp|fte))?';
const orMore = ' (?:et|ou|or|and) (?:plus|more|over|\\+)';

const patterns: readonly (readonly [string, (first: number, second: number) => Bracket])[] = [
  [
    `(?:(?:de|entre|from|between) )?${count} ?(?:[-–—]|à|a|to|et|and|ou|or) ?${count}`,
    (low, high) => ({ low, high }),
  ],
  [`${count} ?\\+`, (low) => ({ low, high: Infinity })],
  [`${count}${people}${orMore}`, (low) => ({ low, high: Infinity })],
  [`(?:≥|>=|au moins|at least) ?${count}`, (low) => ({ low, high: Infinity })],
  [`(?:>|\\+ ?de|plus de|over|more than) ?${count}`, (under) => ({ low: under + 1, high: Infinity })],
  [`(?:≤|<=|au plus|jusqu[’']à|up to|at most) ?${count}`, (high) => ({ low: 0, high })],
  [`(?:<|- ?de|moins de|under|(?:less|fewer) than) ?${count}`, (over) => ({ low: 0, high: over - 1 })],
];

const readers = patterns.map(([pattern, make]) => [new RegExp(`^${pattern}${people}$`, 'i'), make] as const);

export function readBracket(text: string): Bracket | null {
  const words = tidyValue(text.slice(0, 100)).replace(/\s/g, ' ');
  for (const [pattern, make] of readers) {
    const [first, second = 0] = (pattern.exec(words)?.slice(1) ?? []).map((one) =>
      Number(one.replace(/\D/g, '')),
    );
    if (first === undefined) continue;
    const bracket = make(first, second);
    return bracket.low <= bracket.high ? bracket : null;
  }
  return null;
}

export interface YearBracket extends Bracket {
  readonly year: number;
  /** Its title. */
  readonly source: string;
  readonly confidential: boolean;
}

/** The years whose headcount is known only as a bracket, oldest first. */
export function headcountBrackets(years: readonly YearFigures[]): YearBracket[] {
  const brackets = years.flatMap(({ type, year, shown: [figure] }): YearBracket[] => {
    if (type !== 'headcount' || figure?.content.is !== 'words') return [];
    const bracket = readBracket(figure.content.words);
    return bracket
      ? [{ ...bracket, year, source: figure.source.title, confidential: figure.confidential }]
      : [];
  });
  return brackets.sort((a, b) => a.year - b.year);
}
