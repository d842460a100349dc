import { departmentOf } from '../../actors/read-commune.rules.ts';
import type { ReadPlace } from '../../actors/read-place.rules.ts';
import type { ImportField, MappedColumn } from '../../model/import-fields.rules.ts';
import { departmentsNamed } from '../../places/areas.rules.ts';
import { frenchCommunes } from '../../places/communes.rules.ts';
import { perimeterOf, townSide } from '../../places/in-perimeter.rules.ts';

/** `unread`: the row gives a place that is not recognised. Of several rows about one organisation, the first of these counts. */
export const rowSides = ['inside', 'outside', 'unread', 'none'] as const;
export type RowSide = (typeof rowSides)[number];

/** Where a row is. Without a town, its postcode, department or region may still show that it is outside. */
export function sideOfRow(
  { commune, abroad, remarks }: ReadPlace,
  cell: (field: ImportField) => string,
  codes: readonly string[],
  areas: readonly string[],
): RowSide {
  const perimeter = perimeterOf(codes);
  const located = { communeCode: commune?.code ?? null, country: abroad?.country };
  const side = commune || abroad ? townSide(located, perimeter) : 'unknown';
  if (side !== 'unknown') return side;
  const served = frenchCommunes().byPostcode.get(cell('postcode')) ?? [];
  const departments = [
    departmentOf(cell('department')),
    ...departmentsNamed(cell('department') || (areas[0] ?? '')),
  ].filter(Boolean);
  const starts = served.length > 0 ? served.map(({ code }) => code) : departments;
  const mayBeInside = (start: string): boolean =>
    [...perimeter.communes].some((code) => code.startsWith(start));
  if (codes.length > 0 && starts.length > 0 && !starts.some(mayBeInside)) return 'outside';
  return remarks.length > 0 || cell('commune') !== '' ? 'unread' : 'none';
}

/** The cells of the private columns that name a row's department or region. */
export function areasOf(cells: readonly string[], columns: readonly MappedColumn[]): string[] {
  return columns.filter(({ placeRole }) => placeRole === 'area').map(({ index }) => cells[index] ?? '');
}

export interface RowLocation {
  readonly side: RowSide;
  readonly communeCode: string | null;
  readonly country: string | null;
  /** As the file writes it. */
  readonly text: string;
}
