import { recentResults } from '#kit/base/recent-results.ts';
import { centreOf, type Ring } from '#register/actors/places/contours.rules.ts';
import { largestTown } from '#register/actors/places/gazetteer.rules.ts';
import { boundsOf, padded, ringsWithin } from '#register/actors/places/geometry.rules.ts';
import { areaOf, type Department, mainland, outlinesOf } from '#register/actors/places/outlines.rules.ts';
import { departmentNames } from '#sirene/public.ts';
import { areasOf } from './map-layout.rules.ts';
import { type Name, type NameWish, placeNames } from './map-marks.rules.ts';
import { fitMercator, type MapFrame } from './mercator.rules.ts';
import { tenth, textWidth } from './placement.rules.ts';

/** Something to name on France. It stands in the middle of its first department. */
export interface FrancePlace {
  readonly name: string;
  readonly department: string;
}

export interface FranceLayout {
  readonly width: number;
  readonly height: number;
  /** `path` is SVG path data. */
  readonly departments: readonly { readonly code: string; readonly name: string; readonly path: string }[];
  /** The name under each overseas inset. The insets are not to scale. */
  readonly captions: readonly { readonly text: string; readonly x: number; readonly y: number }[];
  readonly dots: readonly NameWish[];
  readonly names: readonly Name[];
}

const overseasDepartments = ['971', '972', '973', '974', '976'];
const inset = { widthMin: 96, height: 84, caption: 18 };
/** On a narrower map, a name at the end of a line would lie over another region. */
const leadersFromWidth = 480;
/** Without lines, a name must be plainly nearer to its own dot than to any other. */
const narrowClearance = 10;

/** France by department. Under it, the overseas departments, and the collectivities that hold one of the places. */
export function franceLayout(places: readonly FrancePlace[], width: number): FranceLayout {
  const { frame, departments } = mainlandAt(width);
  const overseas = [
    ...new Set([...overseasDepartments, ...places.map((one) => areaOf(one.department))]),
  ].filter((area) => area !== mainland);
  const columns = Math.min(overseas.length, Math.floor(width / inset.widthMin));
  const cell = width / columns;
  const insets = overseas.map((code, rank) => {
    const [x, y] = [(rank % columns) * cell, frame.height + Math.floor(rank / columns) * inset.height];
    const rings = inhabitedLands(code, () => inhabitedLand(code));
    const high = inset.height - inset.caption;
    const own = fitMercator(rings.flat(), { width: cell, heightMin: high, heightMax: high, margin: 6 });
    const at: typeof own.at = (place) => [own.at(place)[0] + x, own.at(place)[1] + y];
    const name = departmentNames().get(code) ?? code;
    return {
      code,
      name,
      rings,
      frame: { ...own, at },
      path: areasOf(rings, { ...own, at }),
      caption: { text: name, x: x + cell / 2, y: y + high + 11 },
    };
  });
  const all = [...departments, ...insets];
  const dots = [...Map.groupBy(places, (one) => one.department)].flatMap(([code, here]): NameWish[] => {
    const drawn = all.find((one) => one.code === code && one.rings.length > 0);
    if (drawn === undefined) return [];
    const [x, y] = drawn.frame.at(centreOf(drawn.rings.map((ring) => [ring])));
    const text = `${here[0]?.name}${here.length > 1 ? ` +${here.length - 1}` : ''}`;
    return [{ kind: 'held', text, x: tenth(x), y: tenth(y), radius: 4 }];
  });
  const height = frame.height + Math.ceil(overseas.length / columns) * inset.height;
  return {
    width,
    height,
    departments: all,
    captions: insets.map((one) => one.caption),
    dots,
    names: placeNames(dots, {
      width,
      height,
      reserved: insets.map(({ caption: { text, x, y } }) => {
        const half = textWidth(text, 11) / 2;
        return { left: x - half, right: x + half, top: y - 11, bottom: y + 3 };
      }),
      townsMax: 0,
      withoutLeaders: width < leadersFromWidth,
      clearance: width < leadersFromWidth ? narrowClearance : 0,
    }),
  };
}

interface Mainland {
  readonly frame: MapFrame;
  readonly departments: readonly (Department & { readonly frame: MapFrame; readonly path: string })[];
}

const mainlands = recentResults<Mainland>(2);

function mainlandAt(width: number): Mainland {
  return mainlands(String(width), () => {
    const { departments } = outlinesOf(mainland);
    const frame = fitMercator(
      departments.flatMap((one) => one.rings.flat()),
      { width, heightMax: width, margin: width / 24 },
    );
    return {
      frame,
      departments: departments.map((one) => ({ ...one, frame, path: areasOf(one.rings, frame) })),
    };
  });
}

const inhabitedLands = recentResults<readonly Ring[]>(16);

/** The French land around the largest town of an area: neither the next territory nor the far end of an archipelago. */
function inhabitedLand(area: string): readonly Ring[] {
  const { islands } = outlinesOf(area);
  const town = largestTown(area);
  if (town === undefined) return islands;
  const reach = ['973', '984', '988'].includes(area) ? 500 : ['977', '978'].includes(area) ? 12 : 80;
  return ringsWithin(islands, padded(boundsOf([town.centre]), reach));
}
