// Tells the columns of a list of rounds by their values, where their headings say nothing.
import { plainWords } from '#kit/base/text.ts';
import { saysNothing } from '#kit/base/unknown-words.ts';
import { lacksYear } from '#kit/dates/parse-date.ts';
import { mostly, samplesOf } from '#kit/imports/column-values.ts';
import { namesRunningTotal } from '#kit/imports/periods.ts';
import { splitNames } from '#kit/imports/rows.ts';
import { headingWords } from '#kit/imports/status-words.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import { readMoney } from '#register/actors/company-facts/read-fact.rules.ts';
import { namesBuyers } from './acquisitions.rules.ts';

const stageWords =
  /^(?:pre ?)?(?:seed|amorcage|series? [a-z])\b|^(?:growth|bridge|(?:late|early) stage|(?:business )?angels?)\b/;
const otherAmountWords =
  /\b(?:valo\w*|valuation|(?:pre|post) money|total|capital social|ca|chiffres?|revenues?|[am]rr|resultat|ebitda|prix|price|cotisations?|score|note|lat\w*|lon\w*|lng|part|share)\b|^capital$/;

function most(cells: readonly string[], test: (cell: string) => boolean): boolean {
  return cells.filter(test).length * 2 > cells.length;
}

function isMoney(cell: string): boolean {
  return /[\p{L}\p{Sc}]/u.test(cell) && readMoney(cell, { power: 0, mark: '.' }).ok;
}

/** Whether many numbers all lie between 0 and 1. Rounds in millions would sometimes be larger. */
function holdsShares(cells: readonly string[]): boolean {
  const numbers = cells.filter((cell) => /\d/.test(cell));
  return numbers.length >= 5 && numbers.every((cell) => /^(?:0(?:[.,]\d+)?|1(?:[.,]0+)?)$/.test(cell));
}

/** More than dues or a ticket, in cents. */
const dealMin = 2_000_000n;

/** Whether most of the cells that say something are amounts of the size of a funding round. */
export function holdsDealAmounts(cells: readonly string[], min = dealMin): boolean {
  const isLarge = (cell: string): boolean =>
    ([',', '.'] as const).some((mark) => {
      const read = readMoney(cell, { power: 0, mark });
      return read.ok && read.value.cents >= min;
    });
  return most(
    cells.filter((cell) => !saysNothing(cell)),
    isLarge,
  );
}

const amountWords = /\b(?:montants?|amounts?|sommes?|prix|price|levee?s?|raised|invested)\b/;
export const otherDateWords =
  /\b(?:crea|cree|found|fond(?!s\b)|immatricul|incorpor|launch|lancement|ferm|cessation|naissance|modif|updat|maj|mise a jour|contact|rdv|relance|adhesion|saisi|ajout|added|source)/;

/** Among columns of dates: of a day, its month and its quarter, the day is taken. */
export function mostPrecise<Column extends { readonly cells: readonly string[] }>(
  dates: readonly Column[],
): readonly Column[] {
  const days = dates.filter(({ cells }) => !most(cells, (cell) => /^\d{4}-(?:\d\d|[QT]\d)$/.test(cell)));
  return days.length > 0 ? days : dates;
}

/** One column of large amounts beside a column of dates is a list of deals, whatever their headings. So is a buyer beside a date. */
export function withDealColumns(
  named: readonly (string | null)[],
  headings: readonly string[],
  rows: readonly SheetRow[],
): (string | null)[] {
  const fields = [...named];
  const free = headings
    .map((heading, index) => ({
      index,
      heading,
      words: headingWords(heading),
      cells: samplesOf(rows, index),
    }))
    .filter(({ index }) => fields[index] === null);
  const hasBuyers = namesBuyers(
    headings.map((heading, index) => ({ heading, field: fields[index] ?? null })),
  );
  const dates = free.filter(
    ({ words, cells }) =>
      !otherDateWords.test(words) && cells.length * 2 > rows.length && mostly('date', cells),
  );
  const [date, otherDate] = mostPrecise(dates);
  const isDated = ['date', 'year', 'month'].some((name) => fields.includes(name));
  if (!isDated && (!date || otherDate)) return fields;
  const [amount, otherAmount] = free.filter(({ heading, words, cells }) => {
    const isOther = otherAmountWords.test(hasBuyers ? words.replace(/prix|price/, '') : words);
    const isAmount = amountWords.test(words) || most(cells, isMoney);
    return !isOther && isAmount && !namesRunningTotal(heading) && holdsDealAmounts(cells);
  });
  const hasValue = fields.includes('value') || fields.includes('round');
  const isDeal = !hasValue && amount && !otherAmount && (hasBuyers || !fields.includes('year'));
  if (isDeal) fields[amount.index] = 'value';
  if (date && !isDated && (isDeal || hasBuyers)) fields[date.index] = 'date';
  return fields;
}

const investorWords =
  /\b(?:investors?|investisseurs?|backers?|backed|funders?|financeurs?|souscripteurs?|vcs)\b/;
const aboutInvestors =
  /\b(?:types?|pays|country|countries|nationalite|contacts?|notes?|comment\w*|cibles?|targets?|pressentis|approches|previous|historiques?|existing|source)\b/;
const fundWords = /\b(?:capital|ventures?|partners|invest\w*|angels?|fonds|fund|bpi\w*|equity|gestion)\b/;

/** By a word of the heading, or by names that are those of funds. */
function holdsInvestors(cells: readonly string[], heading: string): boolean {
  const words = plainWords(heading.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2'));
  const names = cells.flatMap(splitNames);
  const isName = (name: string): boolean => name.split(' ').length <= 5;
  if (aboutInvestors.test(words) || !mostly('name', names) || !most(names, isName)) return false;
  const hasLists = names.length > cells.length;
  return investorWords.test(words) || (hasLists && most(cells, (cell) => fundWords.test(plainWords(cell))));
}

/** Gives the stage, the month and the amount the one free column whose values are such. `hasFigures`: other columns hold amounts. */
export function withColumnsByValues(
  named: readonly (string | null)[],
  headings: readonly string[],
  rows: readonly SheetRow[],
  hasFigures: boolean,
): (string | null)[] {
  const columns = headings.map((_, index) => samplesOf(rows, index).filter((cell) => !saysNothing(cell)));
  const holdsStages = (cells: readonly string[]): boolean =>
    most(cells, (cell) => stageWords.test(plainWords(cell)));
  const fields = named.map((field, index) =>
    (field === 'status' || field === 'round') && holdsStages(columns[index] ?? []) ? null : field,
  );
  const give = (field: string, test: (cells: readonly string[], heading: string) => boolean): void => {
    const [only, other] = headings.flatMap((heading, index) =>
      fields[index] === null && test(columns[index] ?? [], heading) ? index : [],
    );
    if (only !== undefined && other === undefined && !fields.includes(field)) fields[only] = field;
  };
  if (hasFigures && !fields.includes('value')) return fields;
  give('kind', holdsStages);
  if (!fields.includes('date')) give('month', (cells) => most(cells, lacksYear));
  const hasStages = fields.includes('kind');
  const isDated = fields.includes('month') || columns.some((cells) => mostly('date', cells));
  give('value', (cells, heading) => {
    if (fields.includes('round') || otherAmountWords.test(plainWords(heading)) || namesRunningTotal(heading))
      return false;
    if (most(cells, isMoney)) return hasStages || fields.includes('date') || fields.includes('month');
    const hasDecimals = mostly('number', cells) && cells.some((cell) => /^\d+[.,]\d\d?$/.test(cell));
    return hasStages && isDated && hasDecimals && !holdsShares(cells);
  });
  if (fields.includes('value') || fields.includes('round')) {
    // Of the lead investor and all the investors, the longer list is taken.
    give(
      'parties',
      (cells, heading) => !/lead|chef|princip/i.test(heading) && holdsInvestors(cells, heading),
    );
    give('parties', holdsInvestors);
  }
  return fields;
}
