import { samplesOf } from '#kit/imports/column-values.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import { headingKey } from '../model/import-fields.rules.ts';
import { frenchCommunes } from '../places/communes.rules.ts';
import { readCommune } from './read-commune.rules.ts';

const townWord = /\b(?:ville|commune|localite|town|city|locality)\b/;
const otherPlace = /\b(?:contact|dirigeante?|naissance|birth|facturation|billing|rdv|evenement|event)\b/;

/**
 * The column of towns under a heading that is not known, or -1. Its values must be towns that the row's postcode serves; without
 * postcodes, its heading must speak of a town too.
 */
export function townColumn(
  fields: readonly (string | null)[],
  headings: readonly string[],
  rows: readonly SheetRow[],
): number {
  if (fields.includes('commune')) return -1;
  const postcodeAt = fields.indexOf('postcode');
  return headings.findIndex((heading, index) => {
    const words = headingKey(heading);
    const isNamed = townWord.test(words);
    if (fields[index] !== null || otherPlace.test(words) || (!isNamed && postcodeAt < 0)) return false;
    const towns = rows.filter(({ cells }) => {
      const [commune = '', postcode = ''] = [cells[index], cells[postcodeAt]];
      if (!/\p{L}/u.test(commune) || commune.length > 80) return false;
      const code = readCommune({ commune, postcode, communeCode: '', department: '' }).commune?.code;
      const served = frenchCommunes().byPostcode.get(postcode.padStart(5, '0')) ?? [];
      return code !== undefined && (isNamed || served.some((one) => one.code === code));
    });
    return towns.length * 2 > samplesOf(rows, index).length;
  });
}
