import { parseCountry } from '#kit/base/countries.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import { type ReadPlace, readPlace } from '#register/actors/actors/read-place.rules.ts';
import { isAbroad } from '#register/actors/core/country.rules.ts';
import type { ImportField, MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { departmentsNamed } from '#register/actors/places/areas.rules.ts';

/** The department or region of the row that its town is not in. « Paris » is also said of its suburbs. */
function otherArea({ commune }: ReadPlace, areas: readonly string[]): string | undefined {
  return areas.find((area) => {
    const codes = commune && !/^paris$/i.test(area) ? departmentsNamed(area) : [];
    return codes.length > 0 && !codes.some((code) => commune?.code.startsWith(code));
  });
}

/** Where a row of a list puts its organisation. `cell` gives the text of a field. */
export function rowPlace(
  cell: (field: ImportField) => string,
  cells: readonly string[],
  columns: readonly MappedColumn[],
  perimeter: readonly string[],
  largestShare?: number,
): ReadPlace {
  const withRole = (role: MappedColumn['placeRole']): string[] =>
    columns
      .filter(({ placeRole }) => placeRole === role)
      .map(({ index }) => cleanCell(cells[index] ?? '').text);
  const city = cell('city').replaceAll('\n', ' ').slice(0, 300);
  const commune = cell('commune').replaceAll('\n', /\d/.test(cell('commune')) ? ', ' : ' ');
  // Totem's own files have both columns, and their country is that of the city abroad.
  const ownCountry = columns.some(({ field }) => field === 'city') ? parseCountry(cell('country')) : null;
  const isApart = ownCountry !== null && isAbroad(ownCountry);
  const [privateCountry = ''] = cell('country') === '' ? withRole('country') : [];
  const place = readPlace(
    {
      commune: commune || (isApart ? '' : city),
      communeCode: cell('commune_code'),
      postcode: cell('postcode'),
      department: cell('department'),
      address: cell('address') || (commune === '' ? withRole('fallback').join(', ') : ''),
      country: isApart ? '' : cell('country') || privateCountry,
      areas: withRole('area'),
    },
    {
      perimeter,
      largestShare,
      isInternational: city !== '' || columns.some(({ placeRole }) => placeRole === 'international'),
    },
  );
  const isCoded = cell('commune_code') !== '' || /\d{5}/.test(cell('postcode') + commune + cell('address'));
  const area = isCoded ? undefined : otherArea(place, [cell('department'), ...withRole('area')]);
  if (area !== undefined && !isApart) {
    const text = `${place.commune?.name}, ${area}`;
    return { commune: null, abroad: null, remarks: [{ code: 'COMMUNE_UNRESOLVED', field: 'commune', text }] };
  }
  if (isApart) return { ...place, abroad: { city: city || null, country: ownCountry } };
  // A country that the team keeps private rules out a French namesake, and is not published.
  if (privateCountry === '' || place.abroad === null) return place;
  const { city: text } = place.abroad;
  return {
    ...place,
    abroad: null,
    remarks: text ? [{ code: 'COMMUNE_UNRESOLVED', field: 'commune', text }] : [],
  };
}
