import type { Map as LiveMap } from 'maplibre-gl';
import type { NamedPoint } from './map-layers.rules.ts';
import { type Name, type NameWish, nameSizes, placeNames } from './map-marks.rules.ts';
import type { Box } from './placement.rules.ts';

/** A mark of the interactive map, and what is written beside it. */
export interface NamedMark extends NamedPoint {
  readonly count: number;
  readonly radius: number;
}

const svgSpace = 'http://www.w3.org/2000/svg';

/** Writes the names over the map as it stands. They are text of the page, so the map needs no font of its own. */
export function writeNames(map: LiveMap, marks: readonly NamedMark[], towns: readonly NamedPoint[]): void {
  const container = map.getContainer();
  const { clientWidth: width, clientHeight: height } = container;
  const wishOf = (kind: NameWish['kind'], { name, centre }: NamedPoint, radius: number): NameWish => {
    const { x, y } = map.project([centre[0], centre[1]]);
    return { kind, text: name, x, y, radius };
  };
  const townsMax = Math.round((width * height) / 16_000);
  const inSight = ({ x, y }: NameWish): boolean => x > 0 && y > 0 && x < width && y < height;
  const wishes = [
    ...marks
      .toSorted((a, b) => b.count - a.count)
      .map((one) => wishOf('held', one, one.radius))
      .filter(inSight),
    ...towns
      .map((one) => wishOf('town', one, 0))
      .filter(inSight)
      .slice(0, 4 * townsMax),
  ];
  const names = placeNames(wishes, { width, height, townsMax, reserved: controlsOf(container) });
  const sheet = container.querySelector('.map-names') ?? addSheet(map);
  sheet.replaceChildren(...names.flatMap(elementsOf));
}

function addSheet(map: LiveMap): Element {
  const sheet = element('svg', { class: 'picture map-names', 'aria-hidden': 'true' });
  map.getCanvas().after(sheet);
  return sheet;
}

function controlsOf(container: HTMLElement): Box[] {
  const { x, y } = container.getBoundingClientRect();
  return [...container.querySelectorAll('.maplibregl-ctrl, .map-locator:not([hidden])')].map((control) => {
    const { left, top, right, bottom } = control.getBoundingClientRect();
    return { left: left - x, top: top - y, right: right - x, bottom: bottom - y };
  });
}

function elementsOf({ wish, text, x, y, anchor, leader }: Name): Element[] {
  const held = wish.kind === 'held';
  const label = element('text', {
    class: held ? 'p-halo' : 'p-note p-halo',
    'data-name': wish.kind,
    x,
    y,
    'text-anchor': anchor,
    style: `font-size:${nameSizes[wish.kind]}px;font-weight:${held ? 600 : 400}`,
  });
  label.textContent = text;
  if (leader) return [element('path', { class: 'p-link', d: leader }), label];
  return held ? [label] : [element('circle', { class: 'm-town', cx: wish.x, cy: wish.y, r: 2 }), label];
}

function element(name: string, attributes: Readonly<Record<string, string | number>>): Element {
  const made = document.createElementNS(svgSpace, name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, String(value));
  return made;
}
