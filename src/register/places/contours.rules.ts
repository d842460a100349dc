import { z } from 'zod';
import { ok, type Result } from '#kit/base/result.ts';
import { communesByDistrict, foldDistrict } from '#sirene/public.ts';

/** A place on Earth (longitude, latitude in degrees, WGS 84), or on a drawing (x, y). */
export type Position = readonly [number, number];

/** A closed line: its last position is its first. */
export type Ring = readonly Position[];

/** The coordinates of a GeoJSON MultiPolygon: each polygon an outer ring, then its holes. */
export type Shape = readonly (readonly Ring[])[];

/** Where a commune is: a point inside it, and its contour when a file gave one. */
export interface CommunePlace {
  readonly code: string;
  readonly centre: Position;
  readonly shape: Shape | null;
}

/**
 * A point inside a commune, to stand its symbol on: the centroid of its largest part or, where that falls outside (a crescent, a
 * hole), the middle of the widest stretch of land at that latitude.
 */
export function centreOf(shape: Shape): Position {
  const [first = []] = shape;
  const largest = shape.reduce((best, one) => (size(one) > size(best) ? one : best), first);
  const [outer = []] = largest;
  const centroid = centroidOf(outer);
  const spans = spansAt(largest, centroid[1]);
  if (spans.some(([from, to]) => from <= centroid[0] && centroid[0] <= to)) return centroid;
  const widest = spans.reduce<Position | null>(
    (best, one) => (best === null || one[1] - one[0] > best[1] - best[0] ? one : best),
    null,
  );
  return widest === null ? centroid : [(widest[0] + widest[1]) / 2, centroid[1]];
}

function size(polygon: readonly Ring[]): number {
  return Math.abs(signedArea(polygon[0] ?? []));
}

function signedArea(ring: Ring): number {
  let twice = 0;
  for (const [a, b] of sides(ring)) twice += a[0] * b[1] - b[0] * a[1];
  return twice / 2;
}

function centroidOf(ring: Ring): Position {
  const [origin = [0, 0] as const] = ring;
  let [x, y, twice] = [0, 0, 0];
  for (const [from, to] of sides(ring)) {
    // Measured from the first vertex: far from zero, products of degrees would lose the digits that matter.
    const [ax, ay, bx, by] = [from[0] - origin[0], from[1] - origin[1], to[0] - origin[0], to[1] - origin[1]];
    const cross = ax * by - bx * ay;
    twice += cross;
    x += (ax + bx) * cross;
    y += (ay + by) * cross;
  }
  return twice === 0 ? origin : [origin[0] + x / (3 * twice), origin[1] + y / (3 * twice)];
}

/** The stretches of a polygon at one height, from west to east, holes left out. */
function spansAt(polygon: readonly Ring[], y: number): Position[] {
  const crossings = polygon
    .flatMap((ring) => sides(ring))
    .filter(([a, b]) => a[1] > y !== b[1] > y)
    .map(([a, b]) => a[0] + ((y - a[1]) / (b[1] - a[1])) * (b[0] - a[0]))
    .sort((a, b) => a - b);
  const spans: Position[] = [];
  for (let rank = 0; rank + 1 < crossings.length; rank += 2)
    spans.push([crossings[rank] ?? 0, crossings[rank + 1] ?? 0]);
  return spans;
}

function sides(ring: Ring): (readonly [Position, Position])[] {
  return ring.slice(1).map((to, rank) => [ring[rank] ?? to, to] as const);
}

/** Why a file of contours is refused; `at` is the rank of the feature in the file, from 1, null for the whole file. */
export interface ContourFault {
  readonly code:
    | 'NOT_GEOJSON'
    | 'NO_FEATURE'
    | 'NO_CODE'
    | 'BAD_GEOMETRY'
    | 'NOT_DEGREES'
    | 'LATITUDE_FIRST'
    | 'CODE_TWICE';
  readonly at: number | null;
  readonly value: string | null;
}

export interface ContoursRead {
  readonly places: readonly CommunePlace[];
  /** Codes that are no commune of today (merged since, for instance): told, and left out. */
  readonly gone: readonly string[];
}

/** Without case or punctuation; the surest first. */
const codeNames = [
  'code',
  'insee',
  'codeinsee',
  'inseecom',
  'codgeo',
  'com',
  'codecommune',
  'comcode',
  'depcom',
  'refinsee',
];
const position = z.array(z.number()).min(2);
const ring = z.array(position).min(4);
const geometrySchema = z.discriminatedUnion('type', [
  z.object({ type: z.literal('Point'), coordinates: position }),
  z.object({ type: z.literal('Polygon'), coordinates: z.array(ring).min(1) }),
  z.object({ type: z.literal('MultiPolygon'), coordinates: z.array(z.array(ring).min(1)).min(1) }),
]);
const fileSchema = z.union([
  z.object({ type: z.literal('FeatureCollection'), features: z.array(z.unknown()) }),
  z.looseObject({ type: z.literal('Feature') }).transform((feature) => ({ features: [feature] })),
]);
const featureSchema = z.object({
  id: z.unknown().optional(),
  properties: z.record(z.string(), z.unknown()).nullish(),
  geometry: z.unknown(),
});

/**
 * Reads a GeoJSON file of communes (RFC 7946: longitude then latitude, WGS 84), contours or points. Each feature gives the INSEE
 * code of its commune. All that is wrong is said at once; a file with a fault gives nothing.
 */
export function readContours(
  text: string,
  communeExists: (code: string) => boolean,
): Result<ContoursRead, ContourFault> {
  const file = fileSchema.safeParse(parsed(text));
  if (!file.success) return { ok: false, refusals: [{ code: 'NOT_GEOJSON', at: null, value: null }] };
  const faults: ContourFault[] = [];
  const places = new Map<string, CommunePlace>();
  const gone = new Set<string>();
  for (const [rank, given] of file.data.features.entries()) {
    const refused = (code: ContourFault['code'], value: string | null = null) =>
      faults.push({ code, at: rank + 1, value });
    const feature = featureSchema.safeParse(given);
    const code = feature.success ? codeOf(feature.data.properties ?? {}, feature.data.id) : null;
    if (!feature.success || code === null) {
      refused('NO_CODE');
      continue;
    }
    if (!communeExists(foldDistrict(code))) {
      gone.add(code);
      continue;
    }
    const geometry = geometrySchema.safeParse(feature.data.geometry);
    if (!geometry.success) refused('BAD_GEOMETRY', code);
    else if (isLatitudeFirst(geometry.data)) refused('LATITUDE_FIRST', code);
    else if (!inDegrees(geometry.data.coordinates)) refused('NOT_DEGREES', code);
    else if (places.has(code)) refused('CODE_TWICE', code);
    else places.set(code, placeOf(code, geometry.data));
  }
  for (const district of joinDistricts(places)) gone.add(district);
  if (places.size === 0 && faults.length === 0) faults.push({ code: 'NO_FEATURE', at: null, value: null });
  if (faults.length > 0) return { ok: false, refusals: faults };
  return ok({ places: [...places.values()], gone: [...gone] });
}

/**
 * Replaces the districts of Paris, Lyon and Marseille by their commune, where the file gives them all and not the commune itself.
 * Returns the districts that are left out because others are missing.
 */
function joinDistricts(places: Map<string, CommunePlace>): string[] {
  const leftOut: string[] = [];
  for (const { code, districts } of new Set(communesByDistrict.values())) {
    const parts = districts.flatMap((district) => places.get(district) ?? []);
    for (const district of districts) places.delete(district);
    const [first] = parts;
    if (first === undefined || places.has(code)) continue;
    if (parts.length < districts.length) leftOut.push(...parts.map((one) => one.code));
    else if (parts.some((one) => one.shape === null)) places.set(code, { ...first, code, shape: null });
    else {
      const shape = parts.flatMap((one) => one.shape ?? []);
      places.set(code, { code, centre: centreOf(shape), shape });
    }
  }
  return leftOut;
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text.replace(/^\ufeff/, ''));
  } catch {
    return null;
  }
}

function codeOf(properties: Readonly<Record<string, unknown>>, featureId: unknown): string | null {
  const byName = new Map(
    Object.entries(properties).map(([name, value]) => [name.toLowerCase().replace(/[^a-z]/g, ''), value]),
  );
  const named = codeNames.map((name) => {
    const given = byName.get(name);
    const value: unknown = Array.isArray(given) && given.length === 1 ? given[0] : given;
    // As a number, 01004 is 1004. Under a name as vague as `code`, four digits may be anything.
    return typeof value === 'number'
      ? String(value).replace(/^\d{4}$/, name === 'code' ? '$&' : '0$&')
      : value;
  });
  // The cadastre's files use `id`. A numeric one is a row number.
  const found = [...named, byName.get('id'), featureId].find(
    (value): value is string => typeof value === 'string' && /^(\d{5}|2[AB]\d{3})$/i.test(value.trim()),
  );
  return found?.trim().toUpperCase() ?? null;
}

/** West, east, south and north of metropolitan France, then of the overseas territories. */
const frenchAreas = [
  [-6, 10, 41, 52],
  [-64, -51, 2, 19],
  [-57, -56, 46, 48],
  [44, 56, -22, -12],
  [163, 169, -23, -19],
  [-179, -134, -28, -7],
] as const;

function isLatitudeFirst({ coordinates }: Geometry): boolean {
  let first: readonly unknown[] = coordinates;
  while (Array.isArray(first[0])) first = first[0];
  const [x, y] = flat(first as number[]);
  return frenchAreas.some(([west, east, south, north]) => y >= west && y <= east && x >= south && x <= north);
}

type Geometry = z.output<typeof geometrySchema>;

function placeOf(code: string, geometry: Geometry): CommunePlace {
  if (geometry.type === 'Point') return { code, centre: flat(geometry.coordinates), shape: null };
  const polygons = geometry.type === 'Polygon' ? [geometry.coordinates] : geometry.coordinates;
  const shape: Shape = polygons.map((rings) => rings.map((line) => closed(line.map(flat))));
  return { code, centre: centreOf(shape), shape };
}

/** A third number is a height: a flat map has no use for it. */
function flat(given: readonly number[]): Position {
  return [given[0] ?? 0, given[1] ?? 0];
}

function closed(line: readonly Position[]): readonly Position[] {
  const [first, last] = [line[0], line.at(-1)];
  if (!first || !last || (first[0] === last[0] && first[1] === last[1])) return line;
  return [...line, first];
}

/** National grids count in metres: such a file is refused rather than drawn in the middle of an ocean. */
function inDegrees(coordinates: unknown): boolean {
  if (!Array.isArray(coordinates)) return true;
  if (typeof coordinates[0] !== 'number') return coordinates.every(inDegrees);
  const [lon, lat] = coordinates as number[];
  return Math.abs(lon ?? 0) <= 180 && Math.abs(lat ?? 0) <= 90;
}
