import { recentResults } from '#kit/base/recent-results.ts';
import { departmentNames } from '#sirene/public.ts';
import type { Position, Ring, Shape } from './contours.rules.ts';
import { townsWithin } from './gazetteer.rules.ts';
import { type Bounds, boundsOf, kilometresBetween, landNearest, padded } from './geometry.rules.ts';
import { areaOf, departmentOf, franceBounds, mainland, outlinesOf } from './outlines.rules.ts';

/** A commune on the map, whatever the filters. */
export interface PlacedCommune {
  readonly code: string;
  readonly name: string;
  readonly epci: { readonly code: string } | null;
  readonly centre: Position;
  readonly shape: Shape | null;
  /** The import that gave its shape, which then stands for the shape in a key. */
  readonly contourSet?: string | undefined;
  readonly approximate: boolean;
  /** How many actors are listed there. */
  readonly listed: number;
  readonly inPerimeter: boolean;
}

type DrawnCommune = Omit<PlacedCommune, 'listed'>;

/** One map of the page: the territory, the whole of its area, or another area. */
export interface MapView {
  readonly area: string;
  /** Null for metropolitan France as a whole, which the page names in its language. */
  readonly name: string | null;
  readonly bounds: Bounds;
  readonly communes: readonly DrawnCommune[];
  /** The rough extent of the territory's communes that have no contour. Without a perimeter, they all count. */
  readonly extent: readonly Ring[];
}

/** Groups of communes this near to the busiest commune belong on the first map. */
const nearKilometres = 40;
/** Communes further apart than this are shown on the whole of France. */
const regionKilometres = 450;
const smallestKilometres = 24;
const extentCommunesMax = 600;

/** The territory first. Distant actors get further maps, so that one office in Paris does not shrink the territory to a dot. */
export function viewsOf(communes: readonly PlacedCommune[]): MapView[] {
  const [anchor] = communes.toSorted(
    (a, b) => Number(b.inPerimeter) - Number(a.inPerimeter) || b.listed - a.listed,
  );
  if (anchor === undefined) return [];
  const areas = Map.groupBy(communes, (one) => areaOf(one.code));
  const home = areaOf(anchor.code);
  const around = areas.get(home) ?? [];
  const groupOf = (one: PlacedCommune): string => one.epci?.code ?? one.code;
  const nearGroups = new Set(
    around
      .filter((one) => one.inPerimeter || kilometresBetween(one.centre, anchor.centre) <= nearKilometres)
      .map(groupOf),
  );
  const near = around.filter((one) => nearGroups.has(groupOf(one)));
  const others = [...areas]
    .filter(([area]) => area !== home || near.length < around.length)
    .sort(([a], [b]) => Number(b === home) - Number(a === home) || a.localeCompare(b));
  const hasPerimeter = anchor.inPerimeter;
  return [viewOf(home, near, hasPerimeter), ...others.map(([area, all]) => viewOf(area, all, hasPerimeter))];
}

const views = recentResults<MapView>(32);

/** The same object as long as only the numbers of actors change: its extent and its backdrop are costly. */
function viewOf(area: string, communes: readonly PlacedCommune[], hasPerimeter: boolean): MapView {
  const departments = [
    ...new Set(communes.toSorted((a, b) => b.listed - a.listed).map((one) => departmentOf(one.code))),
  ];
  const names = departments.map((code) => departmentNames().get(code) ?? code);
  const name = names.join(', ').length > 26 ? `${names[0]} +${names.length - 1}` : names.join(', ');
  const drawn = communes.map(({ listed: _listed, ...one }) => one);
  const key = JSON.stringify([
    area,
    name,
    hasPerimeter,
    drawn.map((one) => (one.contourSet ? { ...one, shape: null } : one)),
  ]);
  return views(key, () => framed(area, name, drawn, hasPerimeter));
}

function framed(
  area: string,
  name: string,
  communes: readonly DrawnCommune[],
  hasPerimeter: boolean,
): MapView {
  const [west, south, east, north] = boundsOf(communes.map((one) => one.centre));
  if (area === mainland && kilometresBetween([west, south], [east, north]) > regionKilometres)
    return { area, name: null, bounds: franceBounds, communes, extent: [] };
  const extent = extentOf(area, hasPerimeter ? communes.filter((one) => one.inPerimeter) : communes);
  const tight = boundsOf([
    ...communes.flatMap((one) => one.shape?.flat(2) ?? [one.centre]),
    ...extent.flat(),
  ]);
  const across = kilometresBetween([tight[0], tight[1]], [tight[2], tight[3]]);
  const bounds = padded(tight, Math.max(0, (smallestKilometres - across) / 2));
  return { area, name, bounds, communes, extent };
}

/** The land nearer to one of these communes than to any other town of their department. */
function extentOf(area: string, communes: readonly DrawnCommune[]): Ring[] {
  const drawn = communes.filter((one) => one.shape === null && !one.approximate);
  if (drawn.length > extentCommunesMax) return [];
  const { departments, islands } = outlinesOf(area);
  const reach = area === mainland ? 8 : 14;
  return [...Map.groupBy(drawn, (one) => departmentOf(one.code))].flatMap(([department, members]) => {
    const land = departments.find((one) => one.code === department)?.rings ?? islands;
    const towns = townsWithin(padded(boundsOf(members.map((one) => one.centre)), 2 * reach));
    const sites = new Map(
      [...towns, ...members]
        .filter((one) => departmentOf(one.code) === department)
        .map((one) => [one.code, one.centre]),
    );
    return members.flatMap(({ centre }) =>
      landNearest(
        centre,
        [...sites.values()].filter((one) => one !== centre),
        land,
        reach,
      ),
    );
  });
}
