// Recognises the columns of a list that say where its organisations are, from their values.
import { parseCountry } from '#kit/base/countries.ts';
import { samplesOf } from '#kit/imports/column-values.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import { headingKey } from '../model/import-fields.rules.ts';
import { parseAddress } from '../places/address.rules.ts';
import { departmentsNamed } from '../places/areas.rules.ts';
import { frenchCommunes, largeTown } from '../places/communes.rules.ts';
import { readPlace } from './read-place.rules.ts';

type Fields = (string | null)[];

const townWord =
  /\b(?:villes?|communes?|localite|town|city|locality|hq|headquarters?|siege|location|localisation|implantation|based|basee?)\b/;
const addressWord = /\b(?:adresses?|address|addr|rue|street)\b/;
const postcodeWord = /\b(?:cp|postal|postcode|zip|zipcode)\b/;
const billingWord = /\b(?:facturation|billing|invoice|invoicing)\b/;
/** Where a person, an event or a market is. */
const otherPlace =
  /\b(?:contact|dirigeante?|fondat\w+|founders?|ceo|naissance|birth\w*|domicile|perso\w*|home|prenom|referente?|suivi|owner|rdv|rencontre|evenement|event|salon|livraison|shipping|greffe|rcs|tribunal|export\w*|cibles?|vises?|target|marches?|markets?|clients?|invest\w+|filiales?|nationalite|langue|language|lang)\b/;

function headingWords(heading: string): string {
  return headingKey(heading.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2'));
}

export function namesPlace(heading: string): boolean {
  return [townWord, addressWord].some((word) => word.test(headingWords(heading)));
}

export function namesOtherPlace(heading: string): boolean {
  return otherPlace.test(headingWords(heading));
}

function most(cells: readonly string[], test: (cell: string) => boolean): boolean {
  return cells.filter(test).length * 2 > cells.length;
}

/** « Paris » and « Vienne » are also towns. */
export function holdsAreas(cells: readonly string[]): boolean {
  return most([...new Set(cells)], (cell) => departmentsNamed(cell).length > 0 && !/^paris$/i.test(cell));
}

/** Two letters may be anything, so codes need their heading. */
export function holdsCountries(heading: string, cells: readonly string[]): boolean {
  const isNamed = /\b(?:pays|country)\b/.test(headingWords(heading));
  return most(cells, (cell) => (isNamed || cell.length > 2) && parseCountry(cell) !== null);
}

function hasStreet(cell: string): boolean {
  return /\d/.test(cell) && parseAddress(cell).parts.some((part) => part.isStreet);
}

const partWordsMax = 12;

/** Towns or addresses. Without a heading that says so, a village is no evidence: most family names are also a village's. */
export function holdsPlaces(heading: string, cells: readonly string[]): boolean {
  const isNamed = namesPlace(heading);
  if (holdsAreas(cells) || !most(cells, (cell) => /\p{L}{3}/u.test(cell) && !/@|:\/\//.test(cell)))
    return false;
  const tested = isNamed ? cells : [...new Set(cells)];
  if (!isNamed && tested.length < 2) return false;
  return most(tested, (cell) => {
    const { parts, postcode } = parseAddress(cell);
    const isAddress = postcode !== '' || hasStreet(cell) || parts.at(-1)?.key === 'france';
    const wordsMax = isNamed || isAddress ? partWordsMax : partWordsMax / 3;
    if (parts.some(({ key }) => key.split(' ').length > wordsMax)) return false;
    const { commune, abroad, remarks } = readPlace({ address: cell });
    if (isNamed)
      return Boolean(commune ?? abroad?.city) || remarks.some(({ code }) => code === 'COMMUNE_AMBIGUOUS');
    if (commune === null || remarks.some(({ code }) => code === 'COMMUNE_FROM_POSTCODE'))
      return Boolean(abroad?.city);
    return isAddress || (frenchCommunes().byCode.get(commune.code)?.population ?? 0) >= largeTown;
  });
}

/** Whether a column names the towns that the rows' postcodes serve. */
function matchesPostcodes(rows: readonly SheetRow[], index: number, postcodeAt: number): boolean {
  const matching = rows.filter(({ cells }) => {
    const [commune = '', postcode = ''] = [cells[index], cells[postcodeAt]];
    const served = frenchCommunes().byPostcode.get(postcode.padStart(5, '0'));
    if (!served || !/\p{L}/u.test(commune) || commune.length > 80) return false;
    const read = readPlace({ commune, postcode, country: 'FR' });
    const isNamed = !read.remarks.some(({ code }) => code === 'COMMUNE_FROM_POSTCODE');
    return isNamed && served.some((one) => one.code === read.commune?.code);
  });
  return matching.length * 2 > samplesOf(rows, index).length;
}

/** `fields` with the town, address, postcode and country that no known heading gave. Billing columns serve if no other does. */
export function withPlaceColumns(
  known: Readonly<Fields>,
  headings: readonly string[],
  rows: readonly SheetRow[],
): Fields {
  const columns = headings.map((heading, index) => ({
    index,
    heading,
    words: headingWords(heading),
    cells: samplesOf(rows, index),
  }));
  type Column = (typeof columns)[number];
  // « Pays » may hold « Pays de Brest ».
  const fields = columns.map(({ index, heading, cells }) =>
    known[index] === 'country' && cells.length > 0 && !holdsCountries(heading, cells)
      ? null
      : (known[index] ?? null),
  );
  const hasTown = (): boolean =>
    fields.includes('commune') ||
    fields.includes('commune_code') ||
    columns.some((one) => fields[one.index] === 'address' && holdsPlaces('address', one.cells));
  for (const isBilling of [false, true]) {
    if (isBilling && hasTown()) break;
    const candidates = columns
      .filter(({ words }) => !otherPlace.test(words) && billingWord.test(words) === isBilling)
      .sort((a, b) => Number(townWord.test(b.words)) - Number(townWord.test(a.words)));
    const give = (field: string, test: (column: Column) => boolean): void => {
      if (field !== 'address' && fields.includes(field)) return;
      const column = candidates.find((one) => fields[one.index] === null && test(one));
      if (column) fields[column.index] = field;
    };
    give(
      'postcode',
      ({ words, cells }) => postcodeWord.test(words) && most(cells, (cell) => /^\d{1,2} ?\d{3}$/.test(cell)),
    );
    give('country', ({ heading, cells }) => holdsCountries(heading, cells));
    const isPlaced = hasTown();
    give('commune', ({ index, heading, words, cells }) => {
      if ((isPlaced && !townWord.test(words)) || cells.some(hasStreet)) return false;
      return matchesPostcodes(rows, index, fields.indexOf('postcode')) || holdsPlaces(heading, cells);
    });
    if (!hasTown()) give('address', ({ heading, cells }) => holdsPlaces(heading, cells));
  }
  return fields;
}
