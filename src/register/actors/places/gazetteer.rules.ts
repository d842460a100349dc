import { PreparedMap } from '#kit/base/prepared-places.ts';
import type { Position } from './contours.rules.ts';
import { type Bounds, isWithin, kilometresBetween } from './geometry.rules.ts';

/** A commune that GeoNames places. */
export interface Town {
  readonly code: string;
  readonly name: string;
  readonly population: number;
  readonly centre: Position;
}

export interface CommunePoint {
  readonly centre: Position;
  /** GeoNames lacks the commune: it stands among the towns of its postcode, or else of its EPCI, district or department. */
  readonly approximate: boolean;
}

export const gazetteerCredit = 'GeoNames (CC BY 4.0)';

export interface City {
  readonly name: string;
  readonly lat: string;
  readonly lng: string;
  readonly country: string;
  readonly admin1: string;
  readonly admin2: string;
}

export interface RankedTown {
  /** Among all the towns of France, the most populous first. */
  readonly rank: number;
  readonly town: Town;
}

const points = new PreparedMap<CommunePoint>('points');
const towns = new PreparedMap<readonly RankedTown[]>('towns');
const townBounds = new PreparedMap<Bounds>('townBounds');

/** Where a commune is, without any imported file; null for an unknown code and for a few remote islands. */
export function communePoint(code: string): CommunePoint | null {
  return points.get(code) ?? null;
}

/** The towns within these bounds, the most populous first. */
export function townsWithin(bounds: Bounds): Town[] {
  const found: RankedTown[] = [];
  for (const [department, [west, south, east, north]] of townBounds.part('')) {
    if (west > bounds[2] || east < bounds[0] || south > bounds[3] || north < bounds[1]) continue;
    for (const one of towns.get(department) ?? []) if (isWithin(one.town.centre, bounds)) found.push(one);
  }
  return found.sort((a, b) => a.rank - b.rank).map((one) => one.town);
}

/** Of a department or an overseas collectivity. */
export function largestTown(department: string): Town | undefined {
  return towns.get(department)?.[0]?.town;
}

/** The nearest town, if there is one within 30 km. */
export function townNear(place: Position): Town | null {
  const [lon, lat] = place;
  const [nearest] = townsWithin([lon - 0.5, lat - 0.3, lon + 0.5, lat + 0.3])
    .map((town) => ({ town, distance: kilometresBetween(town.centre, place) }))
    .sort((a, b) => a.distance - b.distance);
  return nearest && nearest.distance <= 30 ? nearest.town : null;
}
