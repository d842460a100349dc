import { memoize } from '#kit/base/memoize.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import { fewerPoints, groundOf } from '#register/actors/places/borders.rules.ts';
import { frenchCommunes } from '#register/actors/places/communes.rules.ts';
import { centreOf, type Position, type Ring, type Shape } from '#register/actors/places/contours.rules.ts';
import { townsWithin } from '#register/actors/places/gazetteer.rules.ts';
import {
  type Bounds,
  boundsOf,
  cornersOf,
  isWithin,
  kilometresBetween,
  padded,
  ringsWithin,
} from '#register/actors/places/geometry.rules.ts';
import { franceBounds, mainland, outlinesOf, worldOutline } from '#register/actors/places/outlines.rules.ts';
import type { MapView } from '#register/actors/places/views.rules.ts';
import { type Disc, type Name, type NameWish, nameOf, placeDiscs, placeNames } from './map-marks.rules.ts';
import { fitMercator, type MapFrame } from './mercator.rules.ts';
import { type Box, tenth } from './placement.rules.ts';

/** `side` and `foot` are kept clear of the territory, for the locator and the scale. */
const formats = {
  wide: {
    width: 960,
    heightMin: 460,
    heightMax: 720,
    side: 110,
    foot: 0,
    margin: 48,
    locator: 120,
    townsMax: 45,
    growth: 16,
    shift: 21,
  },
  pane: {
    width: 760,
    heightMin: 700,
    heightMax: 700,
    side: 0,
    foot: 0,
    margin: 36,
    locator: 84,
    townsMax: 24,
    growth: 16,
    shift: 21,
  },
  narrow: {
    width: 288,
    heightMin: 240,
    heightMax: 380,
    side: 0,
    foot: 64,
    margin: 26,
    locator: 68,
    townsMax: 8,
    growth: 8,
    shift: 8,
  },
  print: {
    width: 540,
    heightMin: 380,
    heightMax: 440,
    side: 0,
    foot: 0,
    margin: 40,
    locator: 68,
    townsMax: 12,
    growth: 22,
    shift: 16,
  },
} as const;

export type MapFormat = keyof typeof formats;

/** Where a view is in France, or in the world when it is overseas. */
export interface Locator {
  readonly width: number;
  readonly height: number;
  readonly land: string;
  readonly window: Box;
}

/** What no filter changes. The strings are SVG path data. */
export interface Backdrop {
  readonly width: number;
  readonly height: number;
  readonly frame: MapFrame;
  readonly bounds: Bounds;
  readonly abroad: string;
  /** In pixels: neighbouring countries are widened by this, as their outline does not meet that of the departments exactly. */
  readonly seam: number;
  readonly land: string;
  readonly extent: string;
  readonly contours: ReadonlyMap<string, string>;
  readonly borders: string;
  readonly scale: { readonly kilometres: number; readonly length: number };
  readonly locator: Locator & { readonly x: number; readonly y: number };
  readonly regions: readonly NameWish[];
  readonly towns: ReturnType<typeof townsWithin>;
}

export interface MapLayout extends Backdrop {
  readonly discs: readonly Disc[];
  readonly names: readonly Name[];
}

const resultsOf = memoize((_view: MapView) => ({
  backdrops: recentResults<Backdrop>(3),
  layouts: recentResults<MapLayout>(16),
  // One more actor in a commune seldom changes its disc.
  names: recentResults<readonly Name[]>(16),
}));

/** Everything that is drawn of a view, in pixels. `counts` is by commune; `title` is written at the top left. */
export function layoutOf(
  view: MapView,
  counts: ReadonlyMap<string, number>,
  format: MapFormat,
  title: string,
): MapLayout {
  const key = `${format} ${title} ${view.communes.map(({ code }) => counts.get(code) ?? 0)}`;
  return resultsOf(view).layouts(key, () => laidOut(view, counts, format, title));
}

function laidOut(
  view: MapView,
  counts: ReadonlyMap<string, number>,
  format: MapFormat,
  title: string,
): MapLayout {
  const backdrop = resultsOf(view).backdrops(format, () => backdropOf(view, format));
  const { frame, width, height, locator, scale } = backdrop;
  const held = view.communes.flatMap(({ code, name, centre }) => {
    const [x, y] = frame.at(centre);
    const count = counts.get(code) ?? 0;
    return count > 0
      ? [{ code, name, count, x, y, population: frenchCommunes().byCode.get(code)?.population }]
      : [];
  });
  const discs = placeDiscs(held, formats[format]);
  const heldCodes = new Set(held.map((one) => one.code));
  const centres = new Map(view.communes.map((one) => [one.code, one.centre]));
  const towns = backdrop.towns
    .filter(({ code }) => !heldCodes.has(code))
    .slice(0, 4 * formats[format].townsMax)
    .map(({ code, name, centre }): NameWish => {
      const [x, y] = frame.at(centres.get(code) ?? centre);
      return { kind: 'town', text: name, x: tenth(x), y: tenth(y), radius: 0 };
    });
  const wishes = discs.map(nameOf);
  const reserved = [
    { left: 0, top: 0, right: 16 + 10 * title.length, bottom: 28 },
    { left: 0, top: height - 38, right: 20 + Math.max(scale.length, 50), bottom: height },
    { left: locator.x - 4, top: locator.y - 4, right: width, bottom: height },
  ];
  const picture = { width, height, reserved, townsMax: formats[format].townsMax };
  const names = resultsOf(view).names(JSON.stringify([format, title, wishes, [...heldCodes]]), () =>
    placeNames([...wishes, ...backdrop.regions, ...towns], picture),
  );
  return { ...backdrop, discs, names };
}

function backdropOf(view: MapView, format: MapFormat): Backdrop {
  const size = formats[format];
  const frame = fitMercator(cornersOf(view.bounds), { ...size, width: size.width - size.side });
  const [width, height] = [size.width, frame.height + size.foot];
  const bounds = boundsOf([frame.placeAt([-4, -4]), frame.placeAt([width + 4, height + 4])]);
  const perPixel = kilometresBetween(frame.placeAt([0, height / 2]), frame.placeAt([1, height / 2]));
  const { departments, islands, abroad } = outlinesOf(view.area);
  // The pane has the window's shape, so its ground goes on past the picture.
  const ground = format === 'pane' ? padded(bounds, 500 * perPixel) : bounds;
  const seen = departments
    .map(({ name, rings }) => ({ name, rings: ringsWithin(rings, bounds) }))
    .filter(({ rings }) => rings.length > 0);
  const seam = view.area === mainland ? tenth(5 / perPixel) : 0;
  const locator = locatorOf(view, size.locator);
  return {
    ...{ width, height, frame, bounds, seam },
    abroad: areasOf(ringsWithin(abroad, padded(ground, 5)), frame),
    land: areasOf(ringsWithin([...departments.flatMap(({ rings }) => rings), ...islands], ground), frame),
    extent: view.extent.map((ring) => `${lineOf(ring.map(frame.at))}Z`).join(''),
    ...contoursOf(view, frame),
    towns: townsWithin(bounds),
    scale: scaleOf(perPixel, width > 400 ? 140 : 90),
    locator: { ...locator, x: width - locator.width - 8, y: height - locator.height - 8 },
    regions: (seen.length > 8 ? [] : seen).flatMap(({ name, rings }): NameWish[] => {
      const [x, y] = centreOf(rings.map((ring) => [ring.map(frame.at)]));
      return [{ kind: 'region', text: name.toUpperCase(), x, y, radius: 0 }];
    }),
  };
}

function contoursOf(view: MapView, frame: MapFrame): Pick<Backdrop, 'contours' | 'borders'> {
  const projected = new Map(
    view.communes.flatMap(({ code, shape }): [string, Shape][] =>
      shape === null ? [] : [[code, shape.map((rings) => rings.map((ring) => ring.map(frame.at)))]],
    ),
  );
  const groups = new Map(view.communes.map((one) => [one.code, one.epci?.code ?? null]));
  const { shapes, borders } = groundOf(projected, (code) => groups.get(code) ?? null, 0.8);
  return {
    contours: new Map(
      [...shapes].map(([code, shape]) => [
        code,
        shape
          .flat()
          .map((ring) => `${lineOf(ring)}Z`)
          .join(''),
      ]),
    ),
    borders: borders.map(lineOf).join(''),
  };
}

/** The longest round distance that fits in `lengthMax` pixels. */
function scaleOf(kilometresPerPixel: number, lengthMax: number): Backdrop['scale'] {
  const most = kilometresPerPixel * lengthMax;
  const power = 10 ** Math.floor(Math.log10(most));
  const kilometres = power * ([5, 2].find((step) => step * power <= most) ?? 1);
  return { kilometres, length: tenth(kilometres / kilometresPerPixel) };
}

const worldBounds: Bounds = [-180, -56, 180, 72];
const locatorLands = new Map<string, string>();

export function locatorOf({ area, bounds }: Pick<MapView, 'area' | 'bounds'>, side: number): Locator {
  const inFrance = area === mainland;
  const width = inFrance ? side : Math.round(side * 1.5);
  const frame = fitMercator(cornersOf(inFrance ? franceBounds : worldBounds), {
    width,
    heightMax: side,
    margin: 4,
  });
  const key = `${inFrance} ${side}`;
  const land =
    locatorLands.get(key) ??
    areasOf(
      inFrance
        ? outlinesOf(mainland).departments.flatMap((one) => one.rings)
        : ringsWithin(worldOutline(), worldBounds),
      frame,
    );
  locatorLands.set(key, land);
  const [[left, bottom], [right, top]] = [frame.at([bounds[0], bounds[1]]), frame.at([bounds[2], bounds[3]])];
  // At least six pixels, or an island could not be seen.
  const [wider, higher] = [Math.max(0, 6 - right + left) / 2, Math.max(0, 6 - bottom + top) / 2];
  const window = { left: left - wider, top: top - higher, right: right + wider, bottom: bottom + higher };
  return { width, height: frame.height, land, window };
}

/** The actors' own points that fall on a layout, one for each pixel. */
export function pointsOn<T extends { centre: Position }>(
  layout: Backdrop,
  actors: readonly T[],
): (T & { at: Position })[] {
  const points = actors
    .filter(({ centre }) => isWithin(centre, layout.bounds))
    .map((actor) => ({ ...actor, at: layout.frame.at(actor.centre) }));
  return [
    ...new Map(
      points.map((one) => [`${Math.round(one.at[0] / 3)} ${Math.round(one.at[1] / 3)}`, one]),
    ).values(),
  ];
}

/** Rings as SVG path data, without the details that are smaller than a pixel. */
export function areasOf(rings: readonly Ring[], frame: MapFrame): string {
  return rings
    .map((ring) => fewerPoints(ring.map(frame.at), 0.8))
    .filter((ring) => ring.length > 3)
    .map((ring) => `${lineOf(ring.slice(0, -1))}Z`)
    .join('');
}

/** In relative steps, which are shorter to write. */
function lineOf(line: readonly Position[]): string {
  const steps = line.map(([x, y], rank) => {
    const [fromX, fromY] = line[rank - 1] ?? [0, 0];
    return `${tenth(tenth(x) - tenth(fromX))} ${tenth(tenth(y) - tenth(fromY))}`;
  });
  return `M${steps[0]}l${steps.slice(1).join(' ')}`.replaceAll(' -', '-');
}
