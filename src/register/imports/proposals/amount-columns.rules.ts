// Asks about a private column of large amounts, whatever its heading: it may be what ranks the companies.
import type { Said } from '#kit/base/i18n.ts';
import type { Sequence } from '#kit/base/sequence.ts';
import { plainWords } from '#kit/base/text.ts';
import { columnName } from '#kit/imports/answers.ts';
import { questionWords } from '#kit/imports/messages.ts';
import { type Ask, questionName } from '#kit/imports/questions.ts';
import { type ColumnChoice, fieldOf, type ImportTarget } from '#kit/imports/target.ts';
import type { StoredRows } from '#kit/tables/stored-rows.ts';
import type { TypedIndicator } from '#register/actors/figures/built-in.rules.ts';
import { raisedField, raisedToDateField } from '../column-values.rules.ts';
import { holdsDealAmounts } from '../facts/column-values.rules.ts';
import { mayBeYearly } from './figure-columns.rules.ts';
import { holdsEuros, namesOtherAmount } from './raised-to-date.rules.ts';
import { shareOf } from './samples.rules.ts';

const words = {
  question: (column: string): Said => ({
    fr: `La colonne ${column} contient des montants. De quoi s’agit-il ?`,
    en: `Column ${column} contains amounts. What are they?`,
  }),
  other: {
    fr: 'Autre chose : une colonne privée, hors des totaux et des classements',
    en: 'Something else: a private column, in no total or ranking',
  },
} as const;

function firstNumbers(cells: Sequence<string>): string[] {
  return cells
    .slice(0, 2_000)
    .filter((cell) => /[1-9]/.test(cell))
    .slice(0, 100);
}

/** Tens of thousands of euros or more, unlike dues. A bare number must be round, unlike an identifier. */
export function holdsLargeAmounts(heading: string, all: Sequence<string>): boolean {
  const cells = firstNumbers(all);
  const isLarge = (cell: string): boolean =>
    /\d(?:[km]|mds?|bn?)(?:€|eur|illi|$)|(?:€|eur)\d{5}|\d{5}(?:€|eur)|^[1-9]\d{2,}000$/i.test(
      cell.replace(/[.,]\d\d?(?!\d)|[\s.,]/g, ''),
    );
  return (
    (/\b[km] ?(?:€|eur)/i.test(heading) || shareOf(cells, isLarge) >= 0.5) && holdsEuros({ heading, cells })
  );
}

const millionInCents = 100_000_000n;
const longColumn = 20;

/** Whether the amounts may be funds raised or a turnover: the heading speaks of funding, or some are in millions. */
function mayRank(heading: string, cells: Sequence<string>): boolean {
  const words = plainWords(heading);
  // A long column with stages and ranges among its amounts says what the companies seek.
  const isMixed = cells.slice(0, longColumn).length === longColumn && !mayBeYearly('', cells);
  if (isMixed || namesOtherAmount(words)) return false;
  return (
    /\b(?:financ|fund|fonds|lev|rais)|\bm ?(?:€|eur)/i.test(`${words} ${heading}`) ||
    firstNumbers(cells).some((cell) => holdsDealAmounts([cell], millionInCents))
  );
}

export function askAmountColumns(
  target: ImportTarget,
  indicators: readonly TypedIndicator[],
  columns: readonly ColumnChoice[],
  rows: StoredRows,
  ask: Ask,
): readonly ColumnChoice[] {
  const has = (name: string): boolean => columns.some(({ field }) => field === name);
  if (has('slug')) return columns;
  const turnover = `figure:${indicators.find(({ type }) => type === 'turnover')?.code}`;
  const figures = [...(has(raisedToDateField) ? [] : [raisedToDateField]), raisedField, turnover]
    .flatMap((field) => fieldOf(target, { field }) ?? [])
    .map(({ name, label }) => ({ value: name, label }));
  return columns.map((column) => {
    const { index, heading, field } = column;
    if (!field?.startsWith('column:') || !holdsLargeAmounts(heading, rows.filled(index))) return column;
    // The team has already answered for a column that it has.
    const isOpen = field.endsWith(':new') && !has(raisedToDateField) && mayRank(heading, rows.filled(index));
    const answer = ask({
      name: questionName('amounts', index, plainWords(heading)),
      label: words.question(columnName(column)),
      hint: questionWords.valuesSeen(firstNumbers(rows.filled(index)).slice(0, 3)),
      options: [...figures, { value: 'other', label: words.other }],
      suggested: isOpen ? undefined : 'other',
      ifNotShown: 'other',
    });
    return answer && answer !== 'other' ? { ...column, field: answer } : column;
  });
}
