// Writes shapes as SVG.
import { type Xml, xml } from '../formats/xml.ts';
import { type Area, lineHeight, linesOf, type Shape, type TextShape } from './shapes.ts';

const rounded = (length: number): number => Math.round(10 * length) / 10;

/** A style sheet would override attributes, so a text has a style. */
function textElements(shape: TextShape): Xml[] {
  const { x, y, w, h, size, colour, isBold, align, valign } = shape;
  const lines = linesOf(shape);
  const top = y + (h - lines.length * size * lineHeight) * { top: 0, middle: 0.5, bottom: 1 }[valign];
  const left = rounded(x + w * { left: 0, center: 0.5, right: 1 }[align]);
  const anchor = { left: 'start', center: 'middle', right: 'end' }[align];
  // Where the site's typeface is missing, a browser scales its own to the same width.
  const weight = isBold ? '700;font-size-adjust:ch-width 0.528' : '400;font-size-adjust:ch-width 0.497';
  const style = `font-size:${rounded(size)}px;font-weight:${weight};text-anchor:${anchor};fill:${colour}`;
  return lines.map((line, at) =>
    xml('text', { x: left, y: rounded(top + size * (0.93 + at * lineHeight)), style }, line),
  );
}

function elements(shape: Shape): Xml[] {
  // A file is opened away from the site, where a path leads nowhere.
  if (shape.kind === 'text')
    return shape.link?.startsWith('http')
      ? [xml('a', { href: shape.link }, textElements(shape))]
      : textElements(shape);
  const area = {
    x: rounded(shape.x),
    y: rounded(shape.y),
    width: rounded(shape.w),
    height: rounded(shape.h),
  };
  if (shape.kind === 'box') {
    const paint = shape.isDashed
      ? { fill: 'none', stroke: shape.fill, 'stroke-dasharray': '3 2' }
      : { fill: shape.fill, stroke: null, 'stroke-dasharray': null };
    return [xml('rect', { ...area, rx: rounded(shape.radius), ...paint })];
  }
  const href = `data:image/${shape.format};base64,${shape.bytes.toString('base64')}`;
  return [
    xml('image', {
      ...area,
      href,
      preserveAspectRatio: `xMidYMid ${shape.format === 'jpeg' ? 'slice' : 'meet'}`,
    }),
  ];
}

/** The content of an svg element. */
export function shapesMarkup(shapes: readonly Shape[]): string {
  return xml(
    'g',
    { 'font-family': "'Source Sans 3', Calibri, Carlito, sans-serif" },
    shapes.flatMap(elements),
  ).xml;
}

/** A whole SVG of that size. */
export function shapesSvg(shapes: readonly Shape[], { w, h }: Pick<Area, 'w' | 'h'>): string {
  const size = { width: rounded(w), height: rounded(h), viewBox: `0 0 ${rounded(w)} ${rounded(h)}` };
  return xml('svg', { xmlns: 'http://www.w3.org/2000/svg', ...size }, { xml: shapesMarkup(shapes) }).xml;
}
