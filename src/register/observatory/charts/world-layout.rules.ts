import type { Position, Ring } from '#register/actors/places/contours.rules.ts';
import { boundsOf } from '#register/actors/places/geometry.rules.ts';
import { worldOutline } from '#register/actors/places/outlines.rules.ts';
import { type Disc, type Name, nameOf, placeDiscs, placeNames } from './map-marks.rules.ts';
import { fitMercator, type MapFrame } from './mercator.rules.ts';

export interface WorldPlace {
  readonly name: string;
  readonly count: number;
  readonly centre: Position;
}

export interface WorldLayout {
  readonly width: number;
  readonly height: number;
  /** SVG path data. */
  readonly land: string;
  readonly discs: readonly Disc[];
  readonly names: readonly Name[];
}

/** The coasts are too coarse for a closer view than this many degrees around the places. */
const marginDegrees = 5;

function pathOf(ring: Ring, frame: MapFrame): string {
  const points = ring.map((place) => frame.at(place));
  const [left, top, right, bottom] = boundsOf(points);
  if (right < 0 || bottom < 0 || left > frame.width || top > frame.height) return '';
  const kept: Position[] = [];
  for (const [x, y] of points) {
    const last = kept.at(-1);
    if (!last || Math.hypot(x - last[0], y - last[1]) >= 3) kept.push([Math.round(x), Math.round(y)]);
  }
  return kept.length < 3 ? '' : `M${kept.join(' ')}z`;
}

/** The part of the world that holds these places, with a disc for each, or for several that are close. */
export function worldLayout(places: readonly WorldPlace[], width: number): WorldLayout {
  const [west, south, east, north] = boundsOf(places.map((one) => one.centre));
  const corners: Position[] = [
    [west - marginDegrees, south - marginDegrees],
    [east + marginDegrees, north + marginDegrees],
  ];
  const frame = fitMercator(corners, {
    width,
    heightMin: 200,
    heightMax: Math.max(240, width / 2),
    margin: 20,
  });
  const counts = places.map(({ name, count, centre }, rank) => {
    const [x, y] = frame.at(centre);
    return { code: String(rank), name, count, x, y };
  });
  const discs = placeDiscs(counts, { growth: width / 80, shift: 0 });
  const size = { width: frame.width, height: frame.height };
  return {
    ...size,
    land: worldOutline()
      .map((ring) => pathOf(ring, frame))
      .join(''),
    discs,
    names: placeNames(discs.map(nameOf), { ...size, reserved: [], townsMax: 0 }),
  };
}
