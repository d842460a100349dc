// Dates the columns of figures whose headings have no year.
import type { Said } from '#kit/base/i18n.ts';
import { columnName } from '#kit/imports/answers.ts';
import { mostly } from '#kit/imports/column-values.ts';
import { yearsOfHeading } from '#kit/imports/periods.ts';
import { type Ask, questionName, type ValueOption } from '#kit/imports/questions.ts';
import { type ColumnChoice, fieldOf, type ImportTarget } from '#kit/imports/target.ts';
import type { StoredRows } from '#kit/tables/stored-rows.ts';
import { headingKey } from '#register/actors/model/import-fields.rules.ts';
import { raisedField, raisedToDateField } from '../column-values.rules.ts';
import { subjectOf } from './figure-headings.rules.ts';
import type { Changes, Sample } from './samples.rules.ts';

/** The year of a figure's column that is kept as a private column instead. */
export const noYear = 'none';
/** The answer that funds raised are a total to date. */
const allYears = 'all';

const words = {
  year: (column: string): Said => ({
    fr: `De quelle année sont les chiffres de la colonne ${column} ?`,
    en: `Which year do the figures in column ${column} refer to?`,
  }),
  hint: {
    fr: 'Un chiffre daté rejoint les chiffres de l’organisation. S’il est public, il compte dans les totaux.',
    en: 'A figure with a year joins the organisation’s figures. If it is public, it counts in the totals.',
  },
  alsoTotal: { fr: 'Cette année date aussi le total levé.', en: 'This year also dates the total raised.' },
  until: (column: string): Said => ({
    fr: `Jusqu’à quelle année va le total levé de la colonne ${column} ?`,
    en: `Up to which year does the total raised in column ${column} run?`,
  }),
  ofColumn: (column: string): Said => ({
    fr: `Celle de la colonne ${column}`,
    en: `The one in column ${column}`,
  }),
  allYears: {
    fr: 'Toutes : c’est le total levé à ce jour (public)',
    en: 'All years: it is the total raised to date (public)',
  },
  noYear: {
    fr: 'Année inconnue : les garder dans une colonne privée',
    en: 'Year unknown: keep them in a private column',
  },
} as const;

const yearsOffered = 15;

function yearOptions(thisYear: number): ValueOption[] {
  return Array.from({ length: yearsOffered }, (_, back) => String(thisYear - back)).map((value) => ({
    value,
    label: { fr: value, en: value },
  }));
}

export function yearQuestion(column: ColumnChoice): { name: string; label: Said } {
  return { name: questionName('year', column.index, column.heading), label: words.year(columnName(column)) };
}

/** For a file of facts, which has no private columns. */
export function withYear(column: ColumnChoice, thisYear: number, ask: Ask): ColumnChoice {
  return { ...column, year: ask({ ...yearQuestion(column), options: yearOptions(thisYear) }) };
}

/** The column that gives each row's year, if the answer names one. */
export function yearColumnOf(answer: string): number | undefined {
  return answer.startsWith('column-') ? Number(answer.slice('column-'.length)) : undefined;
}

/** « Année effectif » dates a headcount, and is none. */
export function yearColumns(samples: readonly Sample[]): Changes {
  return samples
    .filter(
      (one) =>
        one.field?.startsWith('figure:') &&
        /\b(?:annee|exercice)\b/.test(one.words) &&
        mostly('year', one.cells),
    )
    .map(({ index }) => [index, null]);
}

function sharesSubject(a: ColumnChoice, b: ColumnChoice): boolean {
  const wordsOf = ({ heading }: ColumnChoice): string[] =>
    subjectOf(heading.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2'))
      .split(' ')
      .map((word) => word.replace(/s$/, ''));
  return wordsOf(a).some((word) => word.length > 1 && wordsOf(b).includes(word));
}

export interface YearContext {
  readonly target: ImportTarget;
  readonly rows: StoredRows;
  readonly thisYear: number;
  /** The year that a current list most likely describes. */
  readonly usualYear: number;
  readonly ask: Ask;
}

/** Jobs and funds raised make the territory's headline, so a private column is never suggested for them. */
function suggestedYear(column: ColumnChoice, { target, usualYear }: YearContext): string | undefined {
  if (fieldOf(target, column)?.isWhole) return String(usualYear);
  if (column.field !== raisedField) return noYear;
  // "Fundraising" and « Levée de fonds » may be a round that the company is still seeking.
  return /\b(?:raised|leves?)\b/.test(headingKey(column.heading)) ? allYears : undefined;
}

function askListYear(
  column: ColumnChoice,
  columns: readonly ColumnChoice[],
  context: YearContext,
): string | undefined {
  const { target, rows, thisYear, ask } = context;
  const has = (name: string): boolean => columns.some(({ field }) => field === name);
  const isRaised = column.field === raisedField;
  const serving = columns.find(({ field, serves }) => field !== 'unit' && serves?.includes(column.index));
  if (serving && !isRaised) return `column-${serving.index}`;
  const dating = (isRaised || has('slug') ? [] : columns).filter(
    ({ field, index }) =>
      (field === null || field.startsWith('column:')) && mostly('year', rows.filled(index)),
  );
  const own = dating.find((one) => sharesSubject(one, column));
  const datesTotal = !own && fieldOf(target, column)?.isWhole && has(raisedToDateField);
  const suggested = own ? `column-${own.index}` : suggestedYear(column, context);
  return ask({
    ...yearQuestion(column),
    hint: datesTotal ? words.alsoTotal : words.hint,
    options: [
      { value: noYear, label: words.noYear },
      ...(isRaised ? [{ value: allYears, label: words.allYears }] : []),
      ...dating.map((one) => ({ value: `column-${one.index}`, label: words.ofColumn(columnName(one)) })),
      ...yearOptions(thisYear),
    ],
    suggested,
  });
}

function isUndated({ field, heading }: ColumnChoice): boolean {
  return field?.startsWith('figure:') === true && yearsOfHeading(heading).length !== 1;
}

/** For a list of organisations. A total to date takes the year that was answered for the headcounts, or else is asked for its own. */
export function withListYears(columns: readonly ColumnChoice[], context: YearContext): ColumnChoice[] {
  const { target, thisYear, usualYear, ask } = context;
  const dated = columns.map((column): ColumnChoice => {
    if (!isUndated(column)) return column;
    const year = column.field === raisedToDateField ? allYears : askListYear(column, columns, context);
    return { ...column, year, isToDate: year === allYears || undefined };
  });
  const shared = dated.find((one) => fieldOf(target, one)?.isWhole && /^\d{4}$/.test(one.year ?? ''))?.year;
  const askUntil = (column: ColumnChoice): string | undefined =>
    ask({
      name: 'year-total',
      label: words.until(columnName(column)),
      options: yearOptions(thisYear),
      suggested: String(usualYear),
    });
  return dated.map((column) => (column.isToDate ? { ...column, year: shared ?? askUntil(column) } : column));
}
