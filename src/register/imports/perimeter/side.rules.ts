import { departmentOf } from '#register/actors/actors/read-commune.rules.ts';
import type { ReadPlace } from '#register/actors/actors/read-place.rules.ts';
import type { Counting } from '#register/actors/core/counting.rules.ts';
import type { ImportField, LocalRows, MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { NotLocalCode, RowRemark } from '#register/actors/model/import-row.rules.ts';
import { departmentsNamed } from '#register/actors/places/areas.rules.ts';
import { frenchCommunes } from '#register/actors/places/communes.rules.ts';
import { perimeterOf, townSide } from '#register/actors/places/in-perimeter.rules.ts';

/** `unread`: the row gives a place that is not recognised. Of several rows about one organisation, the first of these counts. */
export const rowSides = ['inside', 'outside', 'unread', 'none'] as const;
export type RowSide = (typeof rowSides)[number];

/** For a row without a town: the departments of its postcode, or else of the area that it names, even in the town's cell. */
export function departmentsOfRow(
  { commune, abroad }: ReadPlace,
  cell: (field: ImportField) => string,
  areas: readonly string[],
): readonly string[] {
  if (commune || abroad) return [];
  const served = frenchCommunes().byPostcode.get(cell('postcode')) ?? [];
  const named = [cell('department'), ...areas, cell('commune'), cell('address')].map((text) =>
    departmentsNamed(text.replace(/,? France$|\s*\(\d\w\d?\)$/i, '')),
  );
  const coded = [departmentOf(cell('department'))].filter(Boolean);
  return [served.map(({ department }) => department), coded, ...named].find((some) => some.length > 0) ?? [];
}

/** Where a row is. Without a town, its postcode, department or region may still show that it is outside. */
export function sideOfRow(
  place: ReadPlace,
  cell: (field: ImportField) => string,
  codes: readonly string[],
  areas: readonly string[],
): RowSide {
  const { commune, abroad, remarks } = place;
  const perimeter = perimeterOf(codes);
  const located = { communeCode: commune?.code ?? null, country: abroad?.country };
  const side = commune || abroad ? townSide(located, perimeter) : 'unknown';
  if (side !== 'unknown') return side;
  const served = frenchCommunes().byPostcode.get(cell('postcode')) ?? [];
  const starts = served.length > 0 ? served.map(({ code }) => code) : departmentsOfRow(place, cell, areas);
  const mayBeInside = (start: string): boolean =>
    [...perimeter.communes].some((code) => code.startsWith(start));
  if (codes.length > 0 && starts.length > 0 && !starts.some(mayBeInside)) return 'outside';
  return remarks.length > 0 || cell('commune') !== '' ? 'unread' : 'none';
}

/** The cells of the private columns that name a row's department or region. */
export function areasOf(cells: readonly string[], columns: readonly MappedColumn[]): string[] {
  return columns.filter(({ placeRole }) => placeRole === 'area').map(({ index }) => cells[index] ?? '');
}

export function leftOutAs(side: RowSide | undefined, { outside, noTown }: LocalRows): NotLocalCode | null {
  if (side === undefined || side === 'inside') return null;
  if (side === 'outside') return outside === 'leave' ? 'OUTSIDE_PERIMETER' : null;
  return noTown === 'leave' ? 'NO_LOCAL_TOWN' : null;
}

/** How the organisation that a row creates will count, if the row says so. */
export function countingOfRow(remarks: readonly RowRemark[]): Counting | undefined {
  if (remarks.some(({ code }) => code === 'LOCAL_SITE')) return 'local_site';
  return remarks.some(({ code }) => code === 'COUNTS_BY_TOWN') ? 'by_town' : undefined;
}

export interface RowLocation {
  readonly side: RowSide;
  readonly communeCode: string | null;
  readonly country: string | null;
  /** Absent in a draft of release 0.8. */
  readonly departments?: readonly string[];
  /** As the file writes it. */
  readonly text: string;
}
