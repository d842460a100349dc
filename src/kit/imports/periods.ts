// The period that a heading or a title gives its figures: one year, or a total over several.
import type { Said } from '../base/i18n.ts';
import { plainWords } from '../base/text.ts';
import { columnName } from './answers.ts';
import { type Ask, questionName } from './questions.ts';
import { type ColumnChoice, fieldOf, type ImportTarget } from './target.ts';

const words = {
  total: (column: string): Said => ({
    fr: `La colonne ${column} est-elle un cumul sur plusieurs années ?`,
    en: `Is column ${column} a total over several years?`,
  }),
  totalHint: (text: string): Said => ({
    fr: `Le fichier indique « ${text} ». Un cumul fausserait les totaux de l’année.`,
    en: `The file says “${text}”. A running total would make the year’s totals wrong.`,
  }),
  leaveOut: { fr: 'Oui : ne pas l’importer', en: 'Yes: do not import it' },
  keep: { fr: 'Non : l’importer', en: 'No: import it' },
  year: { fr: 'De quelle année sont les montants ?', en: 'Which year do the amounts refer to?' },
  titleYear: (year: string): Said => ({
    fr: `${year}, comme l’indique le titre du fichier`,
    en: `${year}, as the file’s title says`,
  }),
} as const;

/** The years that a heading names. A financial year such as « 2023/2024 », « 2023-24 » or "FY24" is the year in which it ends. */
export function yearsOfHeading(heading: string): string[] {
  const text = heading
    .replace(/\bfy ?(\d\d)\b/i, '20$1')
    .replace(/((?:19|20)\d\d) ?[/–_-] ?(\d\d(?:\d\d)?)(?!\d)/g, (whole, first: string, last: string) => {
      const next = String(Number(first) + 1);
      return next.endsWith(last) ? next : whole;
    });
  return text.match(/(?<!\d)(?:19|20)\d\d(?!\d)/g) ?? [];
}

const cumulativeWords = /\b(?:cumul\w*(?! annuel)|running total|all time|lifetime|toutes annees|all years)\b/;
const sinceWords = /\b(?:depuis|since|(?<!year )to date|a ce jour|a date|so far)\b/;
const severalYears = /\b(?:sur|over|last|des) (?:[2-9]|\d\d) (?:dernieres )?(?:ans|annees|years)\b/;

/** « Fonds levés cumulés », "Raised since 2019", « Levées 2019-2025 ». A list of years, as in "(2021,2022)", is none. */
export function namesRunningTotal(heading: string): boolean {
  const plain = plainWords(heading);
  const isRange = yearsOfHeading(heading).length === 2 && /\d{4} ?(?:[-–/à]|to|et|and) ?\d{4}/.test(heading);
  return isRange || [cumulativeWords, sinceWords, severalYears].some((pattern) => pattern.test(plain));
}

/** « Levées depuis 2019 » may head a list of single rounds, so a title must also speak of a total. */
function titlesRunningTotal(title: string): boolean {
  const plain = plainWords(title);
  return cumulativeWords.test(plain) || (/\btota(?:ls?|ux)\b/.test(plain) && sinceWords.test(plain));
}

/** The one year that these texts give their figures. The start of a period is none. */
function statedYear(texts: readonly string[]): string | undefined {
  const [year, other] = new Set(
    texts.filter((text) => !sinceWords.test(plainWords(text))).flatMap(yearsOfHeading),
  );
  return other === undefined ? year : undefined;
}

/** The same for a file's titles, without the day on which it was exported. */
export function yearOfTitles(titles: readonly string[]): string | undefined {
  const day = /\d\d?[/.-]\d\d?[/.-]\d{4}|\d{4}-\d\d-\d\d|\b\d\d?(?:er)? \p{L}+ \d{4}/gu;
  return statedYear(titles.map((title) => title.replace(day, '')));
}

/** The year that was `chosen` for a file, unless its title gives another and the person prefers it. */
export function askTitleYear(titles: readonly string[], chosen: number, ask: Ask): number {
  const [stated, given] = [yearOfTitles(titles), String(chosen)];
  if (stated === undefined || titles.some((title) => title.includes(given))) return chosen;
  const options = [
    { value: stated, label: words.titleYear(stated) },
    { value: given, label: { fr: given, en: given } },
  ];
  return Number(ask({ name: 'year-of-title', label: words.year, options }) ?? given);
}

function holdsFigures(target: ImportTarget, column: Pick<ColumnChoice, 'field'>): boolean {
  const { type } = fieldOf(target, column) ?? {};
  return type === 'amount' || (type === 'number' && target.yearField !== undefined);
}

/** For a target with a `yearField`: each column of figures with the year that its heading or the title gives it. */
export function withStatedYears(
  target: ImportTarget,
  columns: readonly ColumnChoice[],
  titles: readonly string[],
): readonly ColumnChoice[] {
  if (target.yearField === undefined) return columns;
  const ofFile = columns.some(({ field }) => field === target.yearField) ? undefined : yearOfTitles(titles);
  return columns.map((column) =>
    holdsFigures(target, column) ? { ...column, year: statedYear([column.heading]) ?? ofFile } : column,
  );
}

/** The fields that need a column. The year needs none where every figure has its own. */
export function requiredFields(
  target: ImportTarget,
  columns: readonly ColumnChoice[],
  titles: readonly string[],
): ImportTarget['required'] {
  const figures = withStatedYears(target, columns, titles).filter((column) => holdsFigures(target, column));
  const isDated = figures.length > 0 && figures.every(({ year }) => year !== undefined);
  return target.required?.filter(([name]) => !isDated || name !== target.yearField);
}

interface TotalsContext {
  readonly titles: readonly string[];
  readonly ask: Ask;
  /** The suggested field of each column, if a form sent the columns; else empty. */
  readonly guessed: readonly (string | null)[];
}

/** Asks about each column of figures that the file calls cumulative, and leaves it out if it is. */
export function askRunningTotals(
  target: ImportTarget,
  columns: readonly ColumnChoice[],
  { titles, ask, guessed }: TotalsContext,
): ColumnChoice[] {
  const title = titles.find(titlesRunningTotal);
  return columns.map((column) => {
    const { index, heading, keep } = column;
    // A column that was left out keeps its question, so that the answer can be changed.
    const field = column.field ?? guessed[index] ?? null;
    if (!holdsFigures(target, { field })) return column;
    const isHeaded = namesRunningTotal(heading);
    const followsTitle =
      fieldOf(target, { field })?.type === 'amount' && yearsOfHeading(heading).length === 0;
    const text = isHeaded ? heading : followsTitle && title;
    if (!text || fieldOf(target, { field })?.expectsTotal?.(text)) return column;
    const isNeeded = target.required?.some((names) => names.length === 1 && names[0] === field);
    const isLeftOut = column.field === null || (isHeaded && guessed.length === 0 && !isNeeded);
    const answer = ask({
      name: questionName('total', index, heading),
      label: words.total(columnName(column)),
      hint: words.totalHint(text.slice(0, 100).toWellFormed()),
      options: [
        { value: 'yes', label: words.leaveOut },
        { value: 'no', label: words.keep },
      ],
      suggested: isLeftOut ? 'yes' : undefined,
    });
    return answer === 'yes' ? { index, heading, keep, field: null } : { ...column, field };
  });
}
