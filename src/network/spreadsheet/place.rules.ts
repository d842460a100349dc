import { saysNothing } from '#kit/base/unknown-words.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import { departmentOf, type PlaceAbroad, readPlace } from '#register/public.ts';
import { oneLine } from '../model/summary.rules.ts';

export interface TerritoryPlace {
  readonly departments: readonly string[];
  readonly abroad?: PlaceAbroad | undefined;
}

interface RowPlace extends TerritoryPlace {
  /** The city or country that was not understood. The row's figures are imported all the same. */
  readonly unread?: string;
}

/** Where a row puts its territory: in its departments, else in its city or country. A row that says nothing changes nothing. */
export function placeAfter(before: TerritoryPlace, row: ImportRow, departments: readonly string[]): RowPlace {
  if (departments.length > 0) return { departments, abroad: undefined };
  const [city = '', country = ''] = [row.cell('city'), row.cell('country')].map((cell) =>
    saysNothing(cell) ? '' : oneLine(cell, 100),
  );
  const { commune, abroad, remarks } = readPlace({ commune: city, country }, { isInternational: true });
  const kept = { departments: before.departments, abroad: before.abroad };
  if (abroad) {
    const isLessPrecise = abroad.city === null && abroad.country === before.abroad?.country;
    return isLessPrecise ? kept : { departments: [], abroad };
  }
  if (commune && !remarks.some(({ code }) => code === 'COUNTRY_UNKNOWN')) {
    const department = departmentOf(commune.code);
    return before.departments.includes(department) ? kept : { departments: [department], abroad: undefined };
  }
  return remarks.length > 0 ? { ...kept, unread: [city, country].filter(Boolean).join(', ') } : kept;
}

export function isSamePlace(a: TerritoryPlace, b: TerritoryPlace): boolean {
  const keyOf = ({ departments, abroad }: TerritoryPlace): string =>
    [departments, abroad?.city, abroad?.country].join();
  return keyOf(a) === keyOf(b);
}
