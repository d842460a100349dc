import { PreparedMap, partOfKey } from '#kit/base/prepared-places.ts';
import type { Ring } from './contours.rules.ts';
import type { Bounds } from './geometry.rules.ts';

export const outlinesCredit = 'MapSVG (CC BY 4.0), Natural Earth';

/** Metropolitan France, as an area. An overseas area has the code of its department or collectivity. */
export const mainland = 'FR';

export const franceBounds: Bounds = [-5.2, 41.3, 9.6, 51.1];

export interface Department {
  readonly code: string;
  readonly name: string;
  readonly rings: readonly Ring[];
}

export interface Outlines {
  /** The departments of metropolitan France; none overseas. */
  readonly departments: readonly Department[];
  /** Overseas, the French land. */
  readonly islands: readonly Ring[];
  readonly abroad: readonly Ring[];
}

/** The first two characters of a commune's code, three overseas. */
export function departmentOf(commune: string): string {
  return partOfKey.communes(commune);
}

/** The area of a commune or a department. */
export function areaOf(code: string): string {
  return /^9[78]/.test(code) ? code.slice(0, 3) : mainland;
}

const outlines = new PreparedMap<Outlines>('outlines');
const world = new PreparedMap<readonly Ring[]>('world');

/** The coasts and borders of an area. */
export function outlinesOf(area: string): Outlines {
  return outlines.get(area) ?? { departments: [], islands: [], abroad: [] };
}

/** The land of the world without Antarctica, coarsely. */
export function worldOutline(): readonly Ring[] {
  return world.get('land') ?? [];
}
