import type { Lang } from '#kit/base/i18n.ts';
import { xml, xmlDocument } from '#kit/formats/xml.ts';
import type { DocumentColours } from '#kit/pdf/document-colours.ts';
import { layoutOf } from './france-map.component.tsx';
import type { Network } from './network.rules.ts';

/** The network's map as an SVG file, for a document. */
export function francePicture(network: Network, lang: Lang, { wash, deep, bar }: DocumentColours): string {
  const { width, height, departments, captions, dots, names } = layoutOf(network, lang, 'wide');
  const held = new Set(network.territories.flatMap((one) => one.departments));
  const fillOf = (code: string): Record<string, string> =>
    held.has(code) ? { fill: bar, 'fill-opacity': '0.5' } : { fill: wash };
  const shapes = [
    ...departments.map(({ code, path }) => xml('path', { d: path, stroke: '#ffffff', ...fillOf(code) })),
    ...captions.map(({ text, x, y }) => xml('text', { x, y, 'text-anchor': 'middle' }, text)),
    ...names.flatMap(({ leader }) => (leader ? xml('path', { d: leader, stroke: deep, fill: 'none' }) : [])),
    ...dots.map(({ x, y }) => xml('circle', { cx: x, cy: y, r: 4, fill: deep })),
    ...names.map(({ text, x, y, anchor }) =>
      xml('text', { x, y, 'text-anchor': anchor, 'font-weight': 600 }, text),
    ),
  ];
  const font = { 'font-family': "'Source Sans 3'", 'font-size': 15 };
  return xmlDocument(xml('svg', { xmlns: 'http://www.w3.org/2000/svg', width, height, ...font }, ...shapes));
}
