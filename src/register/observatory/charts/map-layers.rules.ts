import { groundOf } from '#register/actors/places/borders.rules.ts';
import { frenchCommunes } from '#register/actors/places/communes.rules.ts';
import type { Position, Ring, Shape } from '#register/actors/places/contours.rules.ts';
import { townsWithin } from '#register/actors/places/gazetteer.rules.ts';
import { padded, rounded } from '#register/actors/places/geometry.rules.ts';
import { mainland, outlinesOf } from '#register/actors/places/outlines.rules.ts';
import type { MapView } from '#register/actors/places/views.rules.ts';

export interface NamedPoint {
  readonly name: string;
  readonly centre: Position;
}

export interface GroundFeature {
  readonly type: 'Feature';
  readonly properties: {
    readonly what: 'abroad' | 'seam' | 'land' | 'extent' | 'commune' | 'held' | 'border';
  };
  readonly geometry:
    | { readonly type: 'MultiPolygon'; readonly coordinates: Shape }
    | { readonly type: 'MultiLineString'; readonly coordinates: readonly Ring[] };
}

/** What the interactive map draws. Private to the page and its script. */
export interface MapLayers {
  readonly ground: { readonly type: 'FeatureCollection'; readonly features: readonly GroundFeature[] };
  readonly held: readonly (NamedPoint & {
    readonly code: string;
    readonly count: number;
    readonly population: number | undefined;
  })[];
  /** Other towns, the most populous first. */
  readonly towns: readonly NamedPoint[];
  readonly actors: readonly (NamedPoint & { readonly slug: string })[];
}

/** In degrees: about twenty metres. */
const tolerance = 0.0002;

export function layersOf(
  views: readonly MapView[],
  counts: ReadonlyMap<string, number>,
  actors: MapLayers['actors'],
): MapLayers {
  const communes = new Map(views.flatMap((view) => view.communes).map((one) => [one.code, one]));
  const countOf = (code: string): number => counts.get(code) ?? 0;
  const { shapes, borders } = groundOf(
    new Map([...communes.values()].flatMap(({ code, shape }) => (shape ? [[code, shape] as const] : []))),
    (code) => communes.get(code)?.epci?.code ?? null,
    tolerance,
  );
  const areas = [...new Set(views.map((view) => view.area))];
  const features: GroundFeature[] = [
    ...areas.flatMap((area) => {
      const { abroad, departments, islands } = outlinesOf(area);
      const land = [...departments.flatMap((one) => one.rings), ...islands];
      return [areaFeature(area === mainland ? 'seam' : 'abroad', abroad), areaFeature('land', land)];
    }),
    ...views.map((view) =>
      areaFeature(
        'extent',
        view.extent.map((ring) => ring.map(rounded)),
      ),
    ),
    ...[...shapes].map(([code, coordinates]): GroundFeature => {
      const what = countOf(code) > 0 ? 'held' : 'commune';
      return { type: 'Feature', properties: { what }, geometry: { type: 'MultiPolygon', coordinates } };
    }),
    {
      type: 'Feature',
      properties: { what: 'border' },
      geometry: { type: 'MultiLineString', coordinates: borders },
    },
  ];
  const towns = new Set(
    views.flatMap(({ bounds }) => [
      ...townsWithin(padded(bounds, 300)).slice(0, 120),
      ...townsWithin(padded(bounds, 40)).slice(0, 400),
    ]),
  );
  return {
    ground: { type: 'FeatureCollection', features },
    held: [...communes.values()]
      .map(({ code, name, centre }) => ({
        code,
        name,
        centre,
        count: countOf(code),
        population: frenchCommunes().byCode.get(code)?.population,
      }))
      .filter(({ count }) => count > 0)
      .sort((a, b) => b.count - a.count),
    towns: [...towns]
      .filter(({ code }) => countOf(code) === 0)
      .sort((a, b) => b.population - a.population)
      .map(({ code, name, centre }) => ({ name, centre: communes.get(code)?.centre ?? centre })),
    actors: actors.map(({ slug, name, centre }) => ({ slug, name, centre })),
  };
}

function areaFeature(what: GroundFeature['properties']['what'], rings: readonly Ring[]): GroundFeature {
  const coordinates = rings.map((ring) => [ring]);
  return { type: 'Feature', properties: { what }, geometry: { type: 'MultiPolygon', coordinates } };
}
