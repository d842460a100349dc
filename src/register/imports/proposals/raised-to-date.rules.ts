// Finds the column of all that each company has raised since it was founded.
import { parseCountry } from '#kit/base/countries.ts';
import { splitCurrency } from '#kit/base/currency.ts';
import { namesOtherCurrency } from '#kit/base/decimal.ts';
import { namesRunningTotal, yearsOfHeading } from '#kit/imports/periods.ts';
import { readNumber } from '#register/actors/figures/read-number.rules.ts';
import { raisedField, raisedToDateField } from '../column-values.rules.ts';
import { holdsDealAmounts } from '../facts/column-values.rules.ts';
import { subjectOf } from './figure-headings.rules.ts';
import { type Changes, type Sample, shareOf } from './samples.rules.ts';

const raising = /\b(?:levee?s?|raised|fundings?|financements?)\b/;
const lastRound = /\b(?:last|latest|derni\w+)\b/;
const otherAmount =
  /\b(?:nb|nombre|number|num|count|rounds|\w*cherch\w+|vise\w*|prevu\w*|besoins?|demande\w*|accorde\w*|sought|target\w*|publics?|grants?|subventions?|dettes?|debt|ans|years|mois|months|entree|adhesion|programme?|confiden\w*|interne?)\b/;

export function holdsEuros({ heading, cells }: Pick<Sample, 'heading' | 'cells'>): boolean {
  const isAmount = (cell: string): boolean => {
    const read = readNumber(cell, 'money', 3, /,\d{3}\b|\./.test(cell) ? '.' : ',');
    return read.ok && read.value.is !== 'words';
  };
  return !namesOtherCurrency(heading) && shareOf(cells, isAmount) >= 0.8;
}

/** Whether a heading says that its amounts are neither all that was raised nor a turnover. */
export function namesOtherAmount(words: string): boolean {
  return [lastRound, otherAmount, /\b(?:valo\w*|valuation|capital social|budget|prix|price|tickets?)\b/].some(
    (one) => one.test(words),
  );
}

/** Its heading says that it is a total, or it stands beside the last round, or it is only "Funding" and holds amounts. */
export function raisedToDateColumn(samples: readonly Sample[]): Changes {
  if (samples.some(({ field }) => field === raisedToDateField)) return [];
  const hasLastRound = samples.some(
    ({ words }) => (raising.test(words) || /\b(?:round|tour)\b/.test(words)) && lastRound.test(words),
  );
  const found = samples.find((sample) => {
    const { field, heading, words } = sample;
    if ((field !== null && field !== raisedField) || yearsOfHeading(heading).length > 0) return false;
    if (!raising.test(words) || lastRound.test(words) || otherAmount.test(words)) return false;
    const isTotal = /\btota/.test(words) || namesRunningTotal(heading);
    const isBesideLast = hasLastRound && shareOf(sample.cells, (cell) => /€|\d{5}/.test(cell)) > 0.5;
    const isFunding =
      /^fundings?(?: amount| raised)?$/.test(subjectOf(heading)) && holdsDealAmounts(sample.cells);
    return (isTotal || isBesideLast || isFunding) && holdsEuros(sample);
  });
  return found ? [[found.index, raisedToDateField]] : [];
}

/** In a list of many countries, funds that name no currency are as likely to be dollars: they are not proposed as euros. */
export function withoutUnknownCurrency(samples: readonly Sample[]): Changes {
  const countries = samples.find(({ field }) => field === 'country')?.cells.map(parseCountry) ?? [];
  if (new Set(countries).size < 3 || shareOf(countries, (code) => code && code !== 'FR') <= 0.5) return [];
  const namesCurrency = (text: string): boolean => splitCurrency(text).currency !== null;
  return samples
    .filter(({ field }) => field === raisedField || field === raisedToDateField)
    .filter(({ heading, cells }) => !namesCurrency(heading) && !cells.some(namesCurrency))
    .map(({ index }) => [index, null]);
}
