import { z } from 'zod';
import { firstIssueOnly, parseBoundedJson } from '#kit/formats/bounded-json.ts';
import type { BasemapStyle } from '#kit/http/basemap.ts';
import type { OnlineMaps } from '#kit/http/online-maps.ts';
import { foldDistrict } from '#sirene/public.ts';
import { simplerShapes } from './borders.rules.ts';
import { type Position, readContours } from './contours.rules.ts';

/** The communes of a department with their contours (https://geo.api.gouv.fr/decoupage-administratif/communes). */
export function contoursAddress({ geoApi }: OnlineMaps, department: string): URL {
  return new URL(`${geoApi}/departements/${department}/communes?fields=code&format=geojson&geometry=contour`);
}

/** In degrees: about ten metres. */
const tolerance = 0.0001;

/** The wanted contours of an answer, simplified, as a GeoJSON file. Null if it is unreadable or holds none of them. */
export function wantedContours(answer: string, wanted: ReadonlySet<string>): string | null {
  const read = readContours(answer, (code) => wanted.has(code));
  if (!read.ok) return null;
  const given = new Map(
    read.value.places.flatMap(({ code, shape }) => (shape ? [[code, shape] as const] : [])),
  );
  const features = [...simplerShapes(given, tolerance).shapes].map(([code, polygons]) => ({
    type: 'Feature',
    properties: { code },
    // A tiny hole may have become a line.
    geometry: {
      type: 'MultiPolygon',
      coordinates: polygons.map((rings) => rings.filter((ring) => ring.length > 3)),
    },
  }));
  return features.length === 0 ? null : JSON.stringify({ type: 'FeatureCollection', features });
}

/** IGN's « Plan IGN » by WMTS, on the Web Mercator grid (https://geoservices.ign.fr/node/1394). */
export function planIgn({ geoplateforme }: OnlineMaps): BasemapStyle {
  const layer = 'LAYER=GEOGRAPHICALGRIDSYSTEMS.PLANIGNV2&STYLE=normal&FORMAT=image/png&TILEMATRIXSET=PM';
  return {
    tiles: `${geoplateforme}/wmts?SERVICE=WMTS&REQUEST=GetTile&VERSION=1.0.0&${layer}&TILEMATRIX={z}&TILEROW={y}&TILECOL={x}`,
    kind: 'raster',
    layers: [],
    minZoom: 0,
    maxZoom: 18,
    credit: '© IGN, Plan IGN',
  };
}

/** The best match for an address (https://geoservices.ign.fr/documentation/services/services-geoplateforme/geocodage). */
export function geocodingAddress({ geoplateforme }: OnlineMaps, address: string): URL {
  const query = new URLSearchParams({ q: address, index: 'address', autocomplete: '0', limit: '1' });
  return new URL(`${geoplateforme}/geocodage/search?${query}`);
}

export interface Geocoded {
  readonly centre: Position;
  readonly label: string;
  readonly communeCode: string;
}

const geocodingAnswer = z.object({
  features: z.array(
    z.object({
      geometry: z.object({
        coordinates: z.tuple([z.number().min(-180).max(180), z.number().min(-90).max(90)]),
      }),
      properties: z.object({
        label: z
          .string()
          .max(300)
          .regex(/^\P{Cc}+$/u),
        score: z.number(),
        type: z.string(),
        citycode: z.string(),
      }),
    }),
  ),
});

const scoreMin = 0.5;

/** A weak match, or one of the commune alone, is `none`: the commune's disc already says as much. */
export function readGeocoded(answer: string): Geocoded | 'none' | 'unreadable' {
  try {
    const [best] = geocodingAnswer.parse(parseBoundedJson(answer), firstIssueOnly).features;
    if (!best || best.properties.score < scoreMin || best.properties.type === 'municipality') return 'none';
    return {
      centre: best.geometry.coordinates,
      label: best.properties.label,
      communeCode: foldDistrict(best.properties.citycode),
    };
  } catch {
    return 'unreadable';
  }
}
