// How the editor offers each kind of section.
import type { SectionKind } from '../core/page.rules.ts';

export const kindGroups = ['write', 'data', 'ask'] as const;

const box = (x: number, y: number, width: number, height: number): string =>
  `M${x} ${y}h${width}v${height}h-${width}z`;
const dot = (x: number, y: number, radius: number): string =>
  `M${x - radius} ${y}a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0-${2 * radius} 0`;
const lines = (x: number, y: number, width: number, count: number): string =>
  Array.from({ length: count }, (_, at) => box(x, y + 6 * at, width * (at === count - 1 ? 0.7 : 1), 2)).join(
    '',
  );
const thrice = (draw: (at: number) => string): string => [0, 1, 2].map(draw).join('');

/** Small pictures of 80 by 48: a path in the site's colour, and a grey one. */
const sketches = {
  text: [box(10, 9, 28, 4), lines(10, 19, 60, 4)],
  columns: [box(8, 10, 18, 4) + box(43, 10, 18, 4), lines(8, 19, 29, 4) + lines(43, 19, 29, 4)],
  picture: [box(8, 10, 30, 28), lines(44, 14, 28, 4)],
  people: [thrice((at) => dot(18 + 22 * at, 18, 7)), thrice((at) => lines(10 + 22 * at, 30, 16, 2))],
  gallery: [thrice((at) => box(8 + 22 * at, 13, 20, 22)), ''],
  cards: [thrice((at) => box(8 + 23 * at, 11, 18, 7)), thrice((at) => lines(8 + 23 * at, 23, 18, 3))],
  logos: [thrice((at) => dot(12 + 23 * at, 24, 4)), thrice((at) => box(18 + 23 * at, 22, 9, 4))],
  rows: [thrice((at) => box(10, 8 + 12 * at, 8, 8)), thrice((at) => box(23, 11 + 12 * at, 46, 2))],
  steps: [
    thrice((at) => dot(16 + 24 * at, 20, 4)),
    box(8, 19, 64, 2) + thrice((at) => box(9 + 24 * at, 30, 14, 2)),
  ],
  figures: [thrice((at) => box(14 + 19 * at, 26 - 8 * at, 14, 11 + 8 * at)), box(8, 39, 64, 2)],
  map: [dot(30, 20, 4) + dot(48, 28, 5) + dot(54, 15, 2), 'M14 14l20-7 30 3 4 20-22 12-28-6z'],
  banner: [box(10, 29, 24, 9), box(10, 10, 44, 5) + box(10, 20, 60, 2)],
} as const;

const look = <const Icon>(
  group: (typeof kindGroups)[number],
  sketch: keyof typeof sketches,
  icon: Icon,
): KindLook<Icon> => ({ group, sketch: sketches[sketch], icon });

interface KindLook<Icon> {
  readonly group: (typeof kindGroups)[number];
  readonly sketch: readonly [string, string];
  readonly icon: Icon;
}

type KindIcon =
  | 'award'
  | 'building'
  | 'calendar'
  | 'chart'
  | 'checklist'
  | 'columns'
  | 'document'
  | 'download'
  | 'euro'
  | 'globe'
  | 'group'
  | 'handshake'
  | 'history'
  | 'layout'
  | 'megaphone'
  | 'people'
  | 'picture'
  | 'star'
  | 'trophy';

/** In the order in which they are offered. */
export const kindLooks: Readonly<Record<SectionKind, KindLook<KindIcon>>> = {
  text: look('write', 'text', 'document'),
  picture: look('write', 'picture', 'picture'),
  people: look('write', 'people', 'people'),
  partners: look('write', 'logos', 'handshake'),
  gallery: look('write', 'gallery', 'picture'),
  cards: look('write', 'cards', 'layout'),
  column: look('write', 'columns', 'columns'),
  highlights: look('write', 'cards', 'star'),
  steps: look('write', 'steps', 'checklist'),
  layers: look('write', 'rows', 'group'),
  documents: look('write', 'rows', 'download'),
  totals: look('data', 'figures', 'chart'),
  findings: look('data', 'cards', 'chart'),
  chain: look('data', 'steps', 'group'),
  champions: look('data', 'cards', 'trophy'),
  map: look('data', 'map', 'globe'),
  landscape: look('data', 'rows', 'layout'),
  links: look('data', 'logos', 'handshake'),
  posts: look('data', 'cards', 'megaphone'),
  events: look('data', 'rows', 'calendar'),
  rounds: look('data', 'rows', 'euro'),
  figures: look('data', 'figures', 'chart'),
  timeline: look('data', 'steps', 'history'),
  actors: look('data', 'rows', 'building'),
  perimeter: look('data', 'map', 'globe'),
  functions: look('data', 'cards', 'building'),
  roles: look('data', 'people', 'people'),
  contents: look('data', 'cards', 'layout'),
  invitation: look('ask', 'banner', 'megaphone'),
  join: look('ask', 'banner', 'building'),
  calls: look('ask', 'cards', 'award'),
};
