import { type Box, overlap, type PlacedLabel, tenth } from './placement.rules.ts';

/** A commune's number, at its place on a drawing. */
export interface Count {
  readonly code: string;
  readonly name: string;
  readonly count: number;
  readonly population?: number | undefined;
  readonly x: number;
  readonly y: number;
}

/** One commune, or several that are too close to be drawn apart. */
export interface Disc {
  readonly codes: readonly string[];
  readonly name: string;
  readonly count: number;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
}

/** Holds two digits, and is a target of 24 px (WCAG 2.5.8). */
const smallest = 12;

/** Discs that never overlap. One in the way of a larger one moves aside by `shift` at most, or else joins it. */
export function placeDiscs(
  counts: readonly Count[],
  { growth, shift }: { growth: number; shift: number },
): Disc[] {
  const total = Math.max(
    40,
    counts.reduce((sum, one) => sum + one.count, 0),
  );
  const radiusOf = (count: number): number =>
    tenth(Math.max(smallest + growth * Math.sqrt((count - 1) / total), 4.6 * String(count).length + 2));
  let groups = counts.map(({ code, count, x, y }) => ({ count, x, y, codes: [code] }));
  const byCode = new Map(counts.map((one) => [one.code, one]));
  for (;;) {
    const placed: { disc: Disc; group: (typeof groups)[number] }[] = [];
    for (const group of groups.toSorted((a, b) => b.count - a.count)) {
      const name = groupName(group.codes.flatMap((code) => byCode.get(code) ?? []));
      const wish = { ...group, name, radius: radiusOf(group.count) };
      const near = placed.filter(({ disc }) => gap(disc, wish) < shift + 2);
      const disc = placesFor(
        wish,
        near.map((one) => one.disc),
        shift,
      );
      const [host] = near.sort((a, b) => gap(a.disc, wish) - gap(b.disc, wish));
      if (disc) placed.push({ disc, group });
      else join(host?.group, group);
    }
    const discs = placed.map(({ disc }) => disc);
    const settled = placed.length === groups.length;
    const hiding = settled ? hidingFirstName(discs) : [];
    if (settled && hiding.length === 0) return discs;
    for (const { group } of placed.filter(({ disc }) => hiding.includes(disc))) join(placed[0]?.group, group);
    // Those that grew need more room.
    groups = placed.filter(({ disc }) => !hiding.includes(disc)).map(({ group }) => group);
  }
}

/** The most populous of the communes that count at least half as many as the first. */
function groupName(communes: readonly Count[]): string {
  const most = communes.reduce((largest, one) => Math.max(largest, one.count), 0);
  const leading = communes.filter((one) => one.count * 2 >= most);
  return leading.sort((a, b) => (b.population ?? 0) - (a.population ?? 0))[0]?.name ?? '';
}

function join(
  host: { count: number; codes: string[] } | undefined,
  other: Pick<Disc, 'count' | 'codes'>,
): void {
  if (host === undefined) return;
  host.count += other.count;
  host.codes.push(...other.codes);
}

/** The largest disc is always named: where it is hemmed in, the discs that cover the place of its name. */
function hidingFirstName([first, ...others]: readonly Disc[]): Disc[] {
  const boxes = first ? placesOf(nameOf(first), nearest).map(({ box }) => box) : [];
  const covering = boxes.map((box) => others.filter((disc) => touches(box, disc)));
  const weight = (discs: readonly Disc[]): number => discs.reduce((sum, disc) => sum + disc.count, 0);
  return covering.sort((a, b) => weight(a) - weight(b))[0] ?? [];
}

/** « Grenoble +2 » for Grenoble drawn with two neighbours. */
export function nameOf({ codes, name, x, y, radius }: Disc): NameWish {
  return { kind: 'held', text: codes.length > 1 ? `${name} +${codes.length - 1}` : name, x, y, radius };
}

/** The room between two discs. Each also keeps a 24 px square outside the other's bounding box, which is how targets are measured. */
function gap(a: Disc, b: Disc): number {
  const [dx, dy] = [Math.abs(a.x - b.x), Math.abs(a.y - b.y)];
  const square = Math.max(dx, dy) - Math.max(a.radius, b.radius) - smallest - 1;
  return Math.min(Math.sqrt(dx ** 2 + dy ** 2) - a.radius - b.radius, square);
}

function placesFor(wish: Disc, near: readonly Disc[], shift: number): Disc | null {
  for (const distance of [0, shift / 3, (2 * shift) / 3, shift]) {
    for (let turn = 0; turn < (distance === 0 ? 1 : 12); turn += 1) {
      const angle = (turn * Math.PI) / 6;
      const [x, y] = [tenth(wish.x + distance * Math.cos(angle)), tenth(wish.y + distance * Math.sin(angle))];
      const disc = { ...wish, x, y };
      if (near.every((other) => gap(other, disc) >= 1)) return disc;
    }
  }
  return null;
}

/** `held`: a commune with actors. `town`: another, which gets a dot. `region`: a department, written across its middle. */
export type NameKind = 'held' | 'town' | 'region';

export interface NameWish {
  readonly kind: NameKind;
  readonly text: string;
  readonly x: number;
  readonly y: number;
  /** Of its disc; 0 without one. */
  readonly radius: number;
}

export interface Name extends Omit<PlacedLabel, 'key'> {
  readonly wish: NameWish;
  readonly box: Box;
  /** For a name that stands away from its disc: the line between them, as SVG path data. */
  readonly leader: string | null;
}

/** In pixels. */
export const nameSizes: Readonly<Record<NameKind, number>> = { held: 13, town: 11.5, region: 12 };

/** The widest of the usual typefaces, as a share of the size: the server cannot measure text. */
const letterWidths: Readonly<Record<NameKind, number>> = { held: 0.66, town: 0.6, region: 0.9 };

/** Names that cover no disc, no reserved box and no other name, the first asked served first. One without room is left out. */
export function placeNames(
  wishes: readonly NameWish[],
  picture: {
    width: number;
    height: number;
    reserved: readonly Box[];
    townsMax: number;
    withoutLeaders?: boolean;
    /** The room between a name and every disc but its own, in pixels. */
    clearance?: number;
  },
): Name[] {
  const discs = wishes.filter(({ radius }) => radius > 0);
  const taken: Box[] = [...picture.reserved];
  const names: Name[] = [];
  const isFree = (box: Box): boolean =>
    box.left >= 2 &&
    box.top >= 2 &&
    box.right <= picture.width - 2 &&
    box.bottom <= picture.height - 2 &&
    !taken.some((other) => overlap(box, other)) &&
    !discs.some((disc) => touches(box, disc));
  const { clearance = 0 } = picture;
  const isNearAnother = (box: Box, own: NameWish): boolean =>
    clearance > 0 &&
    discs.some((disc) => disc !== own && touches(box, { ...disc, radius: disc.radius + clearance }));
  let towns = 0;
  for (const wish of wishes) {
    if (wish.kind === 'town' && (towns >= picture.townsMax || !isFree(around(wish, 9)))) continue;
    const fits = ({ box, way }: Candidate) =>
      isFree(box) && !isNearAnother(box, wish) && way.every((step) => isFree(around(step, 1)));
    let name: Candidate | undefined;
    const distances = reaches[wish.kind].slice(0, picture.withoutLeaders ? 1 : undefined);
    for (const reach of distances) name ??= placesOf(wish, reach).find(fits);
    if (name === undefined) continue;
    names.push(name);
    taken.push(name.box, ...name.way.map((step) => around(step, 1)));
    if (wish.kind !== 'town') continue;
    // More room than a dot needs: other towns are a background, and must stay sparse.
    taken.push(around(wish, 12));
    towns += 1;
  }
  return names;
}

function touches(box: Box, { x, y, radius }: Pick<Disc, 'x' | 'y' | 'radius'>): boolean {
  const [dx, dy] = [Math.max(box.left - x, 0, x - box.right), Math.max(box.top - y, 0, y - box.bottom)];
  return dx ** 2 + dy ** 2 < (radius + 1) ** 2;
}

type Point = Pick<NameWish, 'x' | 'y'>;

function around({ x, y }: Point, half: number): Box {
  return { left: x - half, top: y - half, right: x + half, bottom: y + half };
}

/** Directions, in sixteenths of a turn from the right: the sides first. */
const turns = [0, 8, 12, 4, 14, 10, 2, 6, 15, 9, 1, 7, 13, 11, 3, 5];

const nearest = 4;

/** How far from its mark a name may stand, in pixels. Beyond the first, a line joins them. */
const reaches: Readonly<Record<NameKind, readonly number[]>> = {
  held: [nearest, 20, 36, 52],
  town: [nearest],
  region: [0],
};

/** `way` is a few points along the leader line, which must be free too. */
type Candidate = Name & { readonly way: readonly Point[] };

function placesOf(wish: NameWish, reach: number): Candidate[] {
  const { kind, text, radius } = wish;
  const size = nameSizes[kind];
  const [wide, high] = [(text.length + 0.5) * size * letterWidths[kind], size * 1.4];
  const at = (x: number, middle: number, side: number, way: readonly Point[]): Candidate => {
    const left = x + ((side - 1) * wide) / 2;
    return {
      wish,
      text,
      way,
      x: tenth(x),
      y: tenth(middle + size * 0.35),
      anchor: side > 0 ? 'start' : side < 0 ? 'end' : 'middle',
      box: { left, top: middle - high / 2, right: left + wide, bottom: middle + high / 2 },
      leader:
        way.length === 0
          ? null
          : `M${[wish, ...way.slice(-1)].map((one) => `${tenth(one.x)} ${tenth(one.y)}`).join(' ')}`,
    };
  };
  if (kind === 'region') return [0, -2, 2, -4, 4].map((lines) => at(wish.x, wish.y + lines * size, 0, []));
  return turns.slice(0, kind === 'town' ? 4 : undefined).map((turn) => {
    const [dx, dy] = [Math.cos((turn * Math.PI) / 8), Math.sin((turn * Math.PI) / 8)];
    const along = (distance: number): Point => ({
      x: wish.x + dx * (radius + distance),
      y: wish.y + dy * (radius + distance),
    });
    const way: Point[] = [];
    for (let distance = 6; distance < reach; distance += 4) way.push(along(distance));
    const side = turn % 8 === 4 ? 0 : Math.sign(dx);
    const { x, y } = along(reach);
    return at(x, y + (dy * high) / 2, side, way);
  });
}
