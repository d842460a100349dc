// Says why a list's column of funds raised or turnover is a private column, and not a figure.
import { hasFixedRate, splitCurrency } from '#kit/base/currency.ts';
import type { Said } from '#kit/base/i18n.ts';
import { columnName } from '#kit/imports/answers.ts';
import { namesRunningTotal, yearsOfHeading } from '#kit/imports/periods.ts';
import { sampleRows } from '#kit/imports/propose.ts';
import type { Review } from '#kit/imports/review.ts';
import { type Sample, sampleOf, shareOf } from './samples.rules.ts';

export const privateAmountWords = {
  currency: (column: string): Said => ({
    fr: `La colonne ${column} n’est pas en euros : elle ne compte dans aucun total. Convertissez-la, ou importez le fichier comme levées de fonds et chiffres pour garder sa devise.`,
    en: `Column ${column} is not in euros, so it counts in no total. Convert it, or import the file as funding and figures to keep its currency.`,
  }),
  runningTotal: (column: string): Said => ({
    fr: `La colonne ${column} est un cumul, qui fausserait les chiffres de l’année : elle ne compte dans aucun total.`,
    en: `Column ${column} is a running total, which would make the year’s figures wrong, so it counts in no total.`,
  }),
} as const;

const amountWords = /\b(?:levee?s?|raised|funding|fundraising|ca|chiffres? d affaires?|turnover|revenues?)\b/;
const otherWords = /\b(?:nb|nombre|number|count|rounds|(?<!to |a )date)\b/;

function namesOtherCurrency(text: string): boolean {
  return !hasFixedRate(splitCurrency(text).currency ?? 'EUR');
}

function reasonOf({ heading, words, cells }: Sample): keyof typeof privateAmountWords | null {
  const amounts = cells.filter((cell) => /\d/.test(cell));
  if (!amountWords.test(words) || otherWords.test(words) || amounts.length === 0) return null;
  const isTotal = /\btotal\b/.test(words) && yearsOfHeading(heading).length === 0;
  if (namesRunningTotal(heading) || (isTotal && /lev|rais|fund/.test(words))) return 'runningTotal';
  return namesOtherCurrency(heading) || shareOf(amounts, namesOtherCurrency) > 0.5 ? 'currency' : null;
}

export function privateAmountNotes({ sheet, choices }: Review): Said[] {
  const rows = sampleRows(sheet, choices.headerLine);
  return choices.columns.flatMap((column) => {
    const { index, heading, field } = column;
    const reason = field?.startsWith('column:') && reasonOf(sampleOf(index, heading, field, rows));
    return reason ? privateAmountWords[reason](columnName(column)) : [];
  });
}
