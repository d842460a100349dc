// The columns of a list of acquisitions, which describes both a company and its buyer.
import { mostly, samplesOf } from '#kit/imports/column-values.ts';
import { headingWords } from '#kit/imports/status-words.ts';
import type { ColumnChoice } from '#kit/imports/target.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';

const buyer =
  /\b(?:acquirers?|acquirors?|acquiring|buyers?|acquereurs?|acheteurs?|repreneurs?|(?:rachetee?|acquise?|reprise?) par|(?:acquired|bought) by)\b/;

/** It gives the buyer's name, town, sector or the like. */
export function isAboutBuyer(heading: string): boolean {
  return buyer.test(headingWords(heading));
}

function isBuyerName(heading: string): boolean {
  const rest = headingWords(heading).replace(buyer, '');
  return (
    isAboutBuyer(heading) && rest.replace(/\b(?:name|nom|company|entreprise|societe|de|du|l)\b| /g, '') === ''
  );
}

export function namesBuyers(columns: readonly Pick<ColumnChoice, 'field' | 'heading'>[]): boolean {
  return columns.some(({ field, heading }) => field === 'parties' && isBuyerName(heading));
}

/** The buyer's name goes with the deal, and its other columns describe no company of the file. */
export function withBuyerColumns(
  named: readonly (string | null)[],
  headings: readonly string[],
  rows: readonly SheetRow[],
): (string | null)[] {
  const holdsNames = (index: number): boolean => mostly('name', samplesOf(rows, index));
  const buyerAt = headings.findIndex((heading, index) => isBuyerName(heading) && holdsNames(index));
  if (buyerAt < 0 || named.some((field, index) => field === 'parties' && index !== buyerAt))
    return [...named];
  const fields = named.map((field, index) => (isAboutBuyer(headings[index] ?? '') ? null : field));
  fields[buyerAt] = 'parties';
  const companyAt = headings.findIndex(
    (heading, index) => fields[index] === null && !isAboutBuyer(heading) && holdsNames(index),
  );
  return fields.includes('company') || companyAt < 0 ? fields : fields.with(companyAt, 'company');
}
