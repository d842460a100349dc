import { plainText } from '#kit/base/text.ts';
import { communeKey, departmentOfPostcode, foldDistrict } from '#sirene/public.ts';
import type { RowRemark } from '../model/import-row.rules.ts';
import { type Commune, frenchCommunes } from '../places/communes.rules.ts';
import { findTerritory } from '../places/territory-codes.rules.ts';

export interface PlaceCells {
  readonly commune: string;
  readonly communeCode: string;
  readonly postcode: string;
  readonly department: string;
}

export interface ReadCommune {
  readonly commune: { readonly name: string; readonly code: string } | null;
  readonly remarks: readonly RowRemark[];
}

/**
 * The commune that the cells of a row give, with its INSEE code; null, and said, when they do not lead to one alone. A CEDEX
 * postcode is a sorting office, not a commune: only its department is read. « 1000 » is 01000, and 38 is a department.
 * `perimeter`: the codes of the territory's places. Among namesakes, the only one inside it is taken.
 */
export function readCommune(cells: PlaceCells, perimeter: readonly string[] = []): ReadCommune {
  const remarks: RowRemark[] = [];
  const postcode = readPostcode(cells.postcode, remarks);
  const [afterName = ''] = /\((?:\d{2,3}|2[AB])\)$/i.exec(cells.commune) ?? [];
  const department =
    departmentOf(cells.department) ||
    (postcode === '' ? departmentOf(afterName) : departmentOfPostcode(postcode));
  const written = /^\d{1,3}$|^2[AB]$/i.test(cells.commune) ? '' : cells.commune;
  const code = cells.communeCode.padStart(cells.communeCode === '' ? 0 : 5, '0').toUpperCase();
  const found = findCommune({ written, postcode, department }, code, perimeter, remarks);
  return { commune: found === null ? null : { name: found.name, code: found.code }, remarks };
}

interface WrittenPlace {
  readonly written: string;
  readonly postcode: string;
  readonly department: string;
}

function findCommune(
  place: WrittenPlace,
  code: string,
  perimeter: readonly string[],
  remarks: RowRemark[],
): Commune | null {
  const { byCode, byPostcode } = frenchCommunes();
  const { written, postcode } = place;
  // An INSEE code may name a namesake outside the perimeter.
  const named = written === '' ? [] : namedCommunes(place, code === '' ? perimeter : [], remarks);
  const byName = named.length === 1 ? (named[0] ?? null) : null;
  if (code !== '') {
    const coded = byCode.get(foldDistrict(code)) ?? null;
    if (coded === null) remarks.push({ code: 'COMMUNE_UNRESOLVED', field: 'commune_code', text: code });
    else if (byName !== null && byName.code !== coded.code) {
      remarks.push({ code: 'COMMUNE_CODE_DIFFERS', field: 'commune', text: `${written} / ${code}` });
      return null;
    } else return coded;
  }
  if (byName !== null) return byName;
  if (written !== '') {
    if (named.length > 1)
      remarks.push({ code: 'COMMUNE_AMBIGUOUS', field: 'commune', text: namesText(named) });
    else remarks.push({ code: 'COMMUNE_UNRESOLVED', field: 'commune', text: written });
    return null;
  }
  const served = byPostcode.get(postcode) ?? [];
  const [only] = served;
  if (only === undefined || served.length > 1) return null;
  remarks.push({ code: 'COMMUNE_FROM_POSTCODE', field: 'commune', text: only.name });
  return only;
}

/**
 * The communes that a name may stand for, by what the postcode or the department leaves of its namesakes, then the perimeter.
 * Communes of today come before merged ones.
 */
function namedCommunes(
  { written, postcode, department }: WrittenPlace,
  perimeter: readonly string[],
  remarks: RowRemark[],
): readonly Commune[] {
  const { byKey, byFormerKey } = frenchCommunes();
  const key = communeKey(written);
  // « 56450 Saint-Armel »
  const [besideName = ''] = /\b\d{5}\b/.exec(written) ?? [];
  for (const [map, now] of [
    [byKey, 'today'],
    [byFormerKey, 'merged'],
  ] as const) {
    const inPlace = (map.get(key) ?? []).filter((one) => department === '' || one.department === department);
    const served = inPlace.filter((one) => one.postcodes.includes(postcode || besideName));
    const exact = inPlace.filter((one) => plainText(one.name) === plainText(written));
    const [only] = [served, exact, inPlace].find((candidates) => candidates.length === 1) ?? [];
    if (only && now === 'merged') remarks.push({ code: 'COMMUNE_MERGED', field: 'commune', text: only.name });
    if (only) return [only];
    // Namesakes of today are not settled by one that merged away.
    if (inPlace.length === 0) continue;
    const namesakes = inPlace.filter((one) => wholeKey(one.name) === wholeKey(written));
    const inside = namesakes.filter((one) => isInPerimeter(one, perimeter));
    if (inside.length === 1)
      remarks.push({ code: 'COMMUNE_IN_PERIMETER', field: 'commune', text: namesText(inside) });
    return [inside, namesakes].find((candidates) => candidates.length > 0) ?? inPlace;
  }
  return [];
}

export function isInPerimeter({ code }: Commune, perimeter: readonly string[]): boolean {
  return perimeter.some((place) => findTerritory(place)?.communes.includes(code));
}

/** Unlike `communeKey`, it keeps « sur Loire » and « les Bains ». */
function wholeKey(name: string): string {
  return communeKey(name.replace(/\b(?:sur|bains)\b/gi, '$&x'));
}

const namesakesShown = 12;

export function namesText(communes: readonly Commune[]): string {
  const names = communes.slice(0, namesakesShown).map(({ name, department }) => `${name} (${department})`);
  return names.join(', ') + (communes.length > namesakesShown ? '…' : '');
}

export function readPostcode(cell: string, remarks: RowRemark[]): string {
  const digits = cell.replace(/\s|\.0+$/g, '').replace(/^F-?/i, '');
  if (digits === '') return '';
  if (/^\d{5}$/.test(digits)) return digits;
  if (/^\d{4}$/.test(digits)) {
    remarks.push({ code: 'POSTCODE_ZERO_ADDED', field: 'postcode', text: `0${digits}` });
    return `0${digits}`;
  }
  if (/^(?:\d{2,3}|2[AB])$/i.test(digits) && departmentOfPostcode(digits) !== '') {
    remarks.push({ code: 'POSTCODE_IS_DEPARTMENT', field: 'postcode', text: digits });
    return digits.toUpperCase();
  }
  const [cedex] = /\d{5}/.exec(digits) ?? [];
  if (cedex !== undefined) return cedex;
  remarks.push({ code: 'POSTCODE_UNREAD', field: 'postcode', text: cell });
  return '';
}

/** « 38 », « 038 », « 1 », « Isère (38) »: the code of a department. */
export function departmentOf(cell: string): string {
  const [code = ''] = /\b(?:\d{1,3}|2[AB])\b/i.exec(cell) ?? [];
  if (code === '') return '';
  const bare = code.toUpperCase().replace(/^0(?=\d{2}$)/, '');
  return departmentOfPostcode(bare.padStart(2, '0'));
}
