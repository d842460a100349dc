import type { Position, Ring } from './contours.rules.ts';

/** In degrees. */
export type Bounds = readonly [west: number, south: number, east: number, north: number];

const kilometresPerDegree = 111.2;

export function boundsOf(places: Iterable<Position>): Bounds {
  let [west, south, east, north] = [180, 90, -180, -90];
  for (const [lon, lat] of places) {
    west = Math.min(west, lon);
    south = Math.min(south, lat);
    east = Math.max(east, lon);
    north = Math.max(north, lat);
  }
  return [west, south, east, north];
}

export function cornersOf([west, south, east, north]: Bounds): Position[] {
  return [
    [west, south],
    [east, south],
    [east, north],
    [west, north],
  ];
}

/** The bounds with so many kilometres more on each side. */
export function padded([west, south, east, north]: Bounds, kilometres: number): Bounds {
  const high = kilometres / kilometresPerDegree;
  const wide = high / shrinkAt((south + north) / 2);
  return [west - wide, south - high, east + wide, north + high];
}

export function isWithin([lon, lat]: Position, [west, south, east, north]: Bounds): boolean {
  return lon >= west && lon <= east && lat >= south && lat <= north;
}

/** Good to one per cent over a few hundred kilometres. */
export function kilometresBetween(a: Position, b: Position): number {
  return kilometresPerDegree * Math.hypot((a[0] - b[0]) * shrinkAt((a[1] + b[1]) / 2), a[1] - b[1]);
}

/** The place so many kilometres away; `angle` is in radians, from the east towards the north. */
export function moved([lon, lat]: Position, kilometres: number, angle: number): Position {
  const degrees = kilometres / kilometresPerDegree;
  return [lon + (degrees * Math.cos(angle)) / shrinkAt(lat), lat + degrees * Math.sin(angle)];
}

/** To about ten metres. */
export function rounded([lon, lat]: Position): Position {
  return [Math.round(lon * 1e4) / 1e4, Math.round(lat * 1e4) / 1e4];
}

function shrinkAt(lat: number): number {
  return Math.cos((lat * Math.PI) / 180);
}

/** A linear function of a place: positive on the side of a line that is kept. Destructuring the place would slow the first map. */
type Side = (place: Position) => number;

function clipped(rings: readonly Ring[], sides: readonly Side[]): Ring[] {
  return sides.reduce((kept, side) => kept.flatMap((ring) => partsOn(side, ring)), [...rings]);
}

/** The parts of a ring on one side of a line. A bay that the line crosses separates two of them. */
function partsOn(side: Side, ring: Ring): Ring[] {
  const outside = ring.findIndex((place) => side(place) <= 0);
  if (outside === -1) return [ring];
  if (!ring.some((place) => side(place) > 0)) return [];
  // The stretches of the ring on the kept side, each from the line and back to it.
  const stretches: Position[][] = [];
  let from = ring[outside] ?? [0, 0];
  for (const to of [...ring.slice(outside + 1), ...ring.slice(1, outside + 1)]) {
    const a = side(from);
    const b = side(to);
    if (a <= 0 && b > 0) stretches.push([]);
    const share = a / (a - b);
    if (a > 0 !== b > 0)
      stretches.at(-1)?.push([from[0] + share * (to[0] - from[0]), from[1] + share * (to[1] - from[1])]);
    if (b > 0) stretches.at(-1)?.push(to);
    from = to;
  }
  return joinedAlongLine(stretches);
}

/** Along the line, the inside of the ring runs from the first crossing to the second, from the third to the fourth, and so on. */
function joinedAlongLine(stretches: readonly Position[][]): Ring[] {
  const ends = stretches.flatMap((stretch) =>
    [stretch[0], stretch.at(-1)].flatMap((at) => (at ? [{ stretch, at }] : [])),
  );
  const [west, south, east, north] = boundsOf(ends.map(({ at }) => at));
  const axis = east - west > north - south ? 0 : 1;
  ends.sort((a, b) => a.at[axis] - b.at[axis]);
  const across = new Map(ends.map(({ at }, rank) => [at, ends[rank ^ 1]?.stretch]));
  const left = new Set(stretches);
  return stretches.flatMap((first) => {
    const parts: Position[][] = [];
    for (
      let next: Position[] | undefined = first;
      next && left.delete(next);
      next = across.get(next.at(-1) ?? [0, 0])
    )
      parts.push(next);
    return parts.length === 0 ? [] : [[...parts.flat(), ...first.slice(0, 1)]];
  });
}

/** The parts of these rings that lie within the bounds. */
export function ringsWithin(rings: readonly Ring[], [west, south, east, north]: Bounds): Ring[] {
  const sides: Side[] = [
    (place) => place[0] - west,
    (place) => east - place[0],
    (place) => place[1] - south,
    (place) => north - place[1],
  ];
  return clipped(rings, sides);
}

/** The land that is nearer to `town` than to any of the others, up to `reach` kilometres from it: its Voronoi cell. */
export function landNearest(
  town: Position,
  others: readonly Position[],
  land: readonly Ring[],
  reach: number,
): Ring[] {
  const limits = Array.from({ length: 12 }, (_, rank) => moved(town, 2 * reach, (rank * Math.PI) / 6));
  const squared = shrinkAt(town[1]) ** 2;
  const sides = [...others.filter((one) => kilometresBetween(one, town) < 2 * reach), ...limits].map(
    ([lon, lat]) =>
      (place: Position): number =>
        squared * (town[0] - lon) * (place[0] - (town[0] + lon) / 2) +
        (town[1] - lat) * (place[1] - (town[1] + lat) / 2),
  );
  return clipped(land, sides);
}
