import { z } from 'zod';
import { ok, type Result } from '#kit/base/result.ts';
import { jsonLimits, parseBoundedJson } from '#kit/formats/bounded-json.ts';
import { jsonItems, jsonMembers } from '#kit/formats/json-parts.ts';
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

export interface ContoursCounted {
  readonly communes: number;
  /** Codes that are no commune of today (merged since, for instance): told, and left out. */
  readonly gone: readonly string[];
}

interface ContoursRead extends Pick<ContoursCounted, 'gone'> {
  readonly places: readonly CommunePlace[];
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
const featureSchema = z.object({
  id: z.unknown().optional(),
  properties: z.record(z.string(), z.unknown()).nullish(),
  geometry: z.unknown(),
});

/** More than France has communes: a file with so many faults is about something else. */
const faultsMax = 50_000;

/**
 * Reads a GeoJSON file of communes (RFC 7946: longitude then latitude, WGS 84), contours or points, one feature at a time. Each gives
 * the INSEE code of its commune. All that is wrong is said at once; a file with a fault gives nothing.
 */
export class ContourReader {
  /** How many of the file's bytes were read. */
  position = 0;
  readonly #file: Buffer;
  readonly #communeExists: (code: string) => boolean;
  readonly #placed = new Set<string>();
  readonly #districts = new Map<string, CommunePlace>();
  readonly #gone = new Set<string>();
  #faults: ContourFault[] = [];
  #count = 0;

  /** `file` is UTF-8, without a byte-order mark. */
  constructor(file: Buffer, communeExists: (code: string) => boolean) {
    this.#file = file;
    this.#communeExists = communeExists;
  }

  /** Null stands for a feature that places nothing, so that the caller can pause. Keep the places only if `result` then agrees. */
  *places(): Generator<CommunePlace | null> {
    let rank = 0;
    try {
      for (const feature of featuresOf(this.#file)) {
        rank += 1;
        this.position += feature.length;
        yield this.#read(parseBoundedJson(feature.toString(), { valuesMax: jsonLimits.largeValues }), rank);
        if (this.#faults.length >= faultsMax) return;
      }
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      this.#faults = [{ code: 'NOT_GEOJSON', at: null, value: null }];
      return;
    }
    for (const district of joinDistricts(this.#districts, this.#placed)) this.#gone.add(district);
    this.#count += this.#districts.size;
    yield* this.#districts.values();
  }

  /** Once `places` has ended. */
  result(): Result<ContoursCounted, ContourFault> {
    if (this.#faults.length > 0) return { ok: false, refusals: this.#faults };
    if (this.#count === 0) return { ok: false, refusals: [{ code: 'NO_FEATURE', at: null, value: null }] };
    return ok({ communes: this.#count, gone: [...this.#gone] });
  }

  #read(given: unknown, at: number): CommunePlace | null {
    const refused = (code: ContourFault['code'], value: string | null = null): null => {
      this.#faults.push({ code, at, value });
      return null;
    };
    const feature = featureSchema.safeParse(given);
    const code = feature.success ? codeOf(feature.data.properties ?? {}, feature.data.id) : null;
    if (!feature.success || code === null) return refused('NO_CODE');
    if (!this.#communeExists(foldDistrict(code))) {
      this.#gone.add(code);
      return null;
    }
    const geometry = geometrySchema.safeParse(feature.data.geometry);
    if (!geometry.success) return refused('BAD_GEOMETRY', code);
    if (isLatitudeFirst(geometry.data)) return refused('LATITUDE_FIRST', code);
    if (!inDegrees(geometry.data.coordinates)) return refused('NOT_DEGREES', code);
    if (this.#placed.has(code)) return refused('CODE_TWICE', code);
    this.#placed.add(code);
    const place = placeOf(code, geometry.data);
    if (communesByDistrict.has(code)) {
      this.#districts.set(code, place);
      return null;
    }
    this.#count += 1;
    return place;
  }
}

/** The same for a short text, with all its places. */
export function readContours(
  text: string,
  communeExists: (code: string) => boolean,
): Result<ContoursRead, ContourFault> {
  const reader = new ContourReader(contourBytes(text), communeExists);
  const places = [...reader.places()].filter((place) => place !== null);
  const result = reader.result();
  return result.ok ? ok({ places, gone: result.value.gone }) : result;
}

export function contourBytes(text: string): Buffer {
  return Buffer.from(text.replace(/^\ufeff/, ''));
}

/** Throws a `SyntaxError` unless the file is a collection of features, or a lone one. */
function featuresOf(file: Buffer): Iterable<Buffer> {
  const members = jsonMembers(file);
  const [type, features] = [
    parseBoundedJson(members.get('type')?.toString() ?? 'null'),
    members.get('features'),
  ];
  if (type === 'Feature') return [file];
  if (type !== 'FeatureCollection' || !features) throw new SyntaxError('this JSON has no features');
  return jsonItems(features);
}

/**
 * Replaces the districts of Paris, Lyon and Marseille by their commune, where the file gives them all and not the commune itself.
 * Returns the districts that are left out because others are missing.
 */
function joinDistricts(places: Map<string, CommunePlace>, inFile: ReadonlySet<string>): string[] {
  const leftOut: string[] = [];
  for (const { code, districts } of new Set(communesByDistrict.values())) {
    const parts = districts.flatMap((district) => places.get(district) ?? []);
    for (const district of districts) places.delete(district);
    const [first] = parts;
    if (first === undefined || inFile.has(code)) continue;
    if (parts.length < districts.length) leftOut.push(...parts.map((one) => one.code));
    else if (parts.some((one) => one.shape === null)) places.set(code, { ...first, code, shape: null });
    else {
      const shape = parts.flatMap((one) => one.shape ?? []);
      places.set(code, { code, centre: centreOf(shape), shape });
    }
  }
  return leftOut;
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
