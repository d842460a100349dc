// What a block is drawn with. Positions are in points, so that an SVG, a PDF and a PPTX show the same.
import type { Lang } from '../base/i18n.ts';
import type { Item } from './block.ts';
import { nameWidth } from './name-width.ts';

export const lineHeight = 1.2;
export const inks = {
  text: '#12232b',
  soft: '#4d6069',
  line: '#d5dddf',
  grey: '#b4c7cc',
  pale: '#f0f4f4',
  white: '#ffffff',
  alert: '#a8330f',
} as const;

const tones = ['#0b7570', '#1c4450', '#5d4a8a', '#566870', '#2f6db5', '#a23468', '#8a6a12', '#3a7d3a'];

/** White text can be read on each of them. */
export const toneColour = (rank: number): string => tones[rank % tones.length] ?? inks.soft;

export type Area = Readonly<Record<'x' | 'y' | 'w' | 'h', number>>;

export interface TextStyle {
  readonly size: number;
  readonly colour: string;
  readonly isBold: boolean;
  readonly align: 'left' | 'center' | 'right';
  readonly valign: 'top' | 'middle' | 'bottom';
  /** A screen reader skips the slide's number, and decoration such as initials. */
  readonly role: 'title' | 'text' | 'number' | 'decoration';
}

/** Only an SVG keeps `link`. */
export type TextShape = Area &
  TextStyle & { readonly kind: 'text'; readonly text: string; readonly link?: string | undefined };

export interface ImageShape extends Area {
  readonly kind: 'image';
  readonly bytes: Buffer;
  /** A JPEG is cropped to fill its area. The others fit in it. */
  readonly format: 'jpeg' | 'png' | 'svg+xml';
  readonly pixels: { readonly width: number; readonly height: number };
  readonly alt: string;
}

/** A dashed box is only an outline, in the colour of `fill`. */
export type Shape =
  | (Area & {
      readonly kind: 'box';
      readonly fill: string;
      readonly radius: number;
      readonly isDashed: boolean;
    })
  | TextShape
  | ImageShape;

/** Shapes that a format with charts of its own replaces. */
export interface ChartGroup extends Area {
  readonly kind: 'chart';
  readonly shapes: readonly Shape[];
  readonly shape: 'bars' | 'columns' | 'parts';
  /** `text` is printed on the item's bar. */
  readonly items: readonly (Item & { readonly colour: string; readonly text: string })[];
  readonly scale: { readonly min: number; readonly max: number };
  readonly size: number;
}

/** Shapes that a format with tables of its own replaces. */
export interface TableGroup extends Area {
  readonly kind: 'table';
  readonly shapes: readonly Shape[];
  readonly widths: readonly number[];
  readonly hasHead: boolean;
  /** `rule` is the colour of the line under the row. */
  readonly rows: readonly {
    readonly h: number;
    readonly rule: string;
    readonly cells: readonly TextShape[];
  }[];
}

export type Element = Shape | ChartGroup | TableGroup;

export interface Drawing<Part = Element> {
  readonly height: number;
  readonly shapes: readonly Part[];
}

/** What every layout needs beside its block and its area. */
export interface DrawingStyle {
  readonly lang: Lang;
  /** Of ordinary text. Every other measure follows from it. */
  readonly size: number;
  readonly deep: string;
  readonly highlight: string;
  /** By hash. A lost file is absent, and its block is drawn without it. */
  readonly files: ReadonlyMap<string, Buffer>;
}

export const isBlank = (shape: Element): boolean => shape.kind === 'text' && shape.text.trim() === '';

export function plainShapes(elements: readonly Element[]): Shape[] {
  return elements.flatMap((one) => ('shapes' in one ? one.shapes : one)).filter((one) => !isBlank(one));
}

export function box(area: Area, fill: string, radius = 0, isDashed = false): Shape {
  return { ...area, kind: 'box', fill, radius, isDashed };
}

/** A little more than the estimate, so that a text which fits here fits in every program. */
export function widthOf(text: string, size: number, isBold = false): number {
  return nameWidth(text, size) * (isBold ? 1.08 : 1.02);
}

export function widest(texts: readonly string[], size: number, isBold = false): number {
  return Math.max(0, ...texts.map((text) => widthOf(text, size, isBold) + 1));
}

/** A word that is wider than a line is broken. */
export function linesOf({
  text,
  size,
  w,
  isBold,
}: Pick<TextShape, 'text' | 'size' | 'w' | 'isBold'>): string[] {
  if (!text.includes('\n') && widthOf(text, size, isBold) <= w) return [text.trimEnd()];
  const lines: string[] = [];
  for (const paragraph of text.split('\n')) {
    let line = '';
    for (const word of paragraph.split(/(?<= )/))
      for (const part of widthOf(word.trimEnd(), size, isBold) > w ? word : [word]) {
        if (line !== '' && widthOf(line + part.trimEnd(), size, isBold) > w) {
          lines.push(line.trimEnd());
          line = '';
        }
        line += part;
      }
    lines.push(line.trimEnd());
  }
  return lines;
}

export function heightOf(text: string, size: number, w: number, isBold = false): number {
  return text === '' ? 0 : linesOf({ text, size, w, isBold }).length * size * lineHeight;
}

/** The largest size up to `most` that fits. Below 5 points nothing could be read. */
export function largestSize(most: number, fits: (size: number) => boolean): number {
  let size = most;
  while (size > 5 && !fits(size)) size -= 1;
  return size;
}

/** In the middle of its area, or as high as its lines if `area` has no height. */
export function written(
  text: string,
  area: Omit<Area, 'h'> & { readonly h?: number },
  size: number,
  style: Partial<TextStyle> = {},
): TextShape {
  const { x, y, w, h = heightOf(text, size, w, style.isBold) } = area;
  const usual = { colour: inks.text, isBold: false, align: 'left', valign: 'middle', role: 'text' } as const;
  return { kind: 'text', x, y, w, h, text, size, ...usual, ...style };
}

export type Line = readonly [text: string | undefined, size: number, style?: Partial<TextStyle>];

/** Texts under each other, from the top of the area. */
export function stacked(lines: readonly Line[], { x, y, w }: Omit<Area, 'h'>): Drawing<Shape> {
  let height = 0;
  const shapes = lines.flatMap(([text, size, style]) => {
    if (!text) return [];
    const shape = written(text, { x, y: y + height, w }, size, { valign: 'top', ...style });
    height += shape.h + 0.1 * size;
    return shape;
  });
  return { height, shapes };
}

/** Rows of cells. `draw` is called to measure a cell, then with the height of its row. */
export function inGrid<One, Part>(
  items: readonly One[],
  area: Area,
  columnsMax: number,
  gap: number,
  draw: (item: One, cell: Area, rank: number) => Drawing<Part>,
): Drawing<Part> {
  const rows = Math.ceil(items.length / Math.max(1, Math.floor(columnsMax)));
  const columns = Math.ceil(items.length / rows);
  const w = (area.w + gap) / columns - gap;
  const shapes: Part[] = [];
  let y = area.y;
  for (let first = 0; first < items.length; first += columns) {
    const row = (h: number): Drawing<Part>[] =>
      items
        .slice(first, first + columns)
        .map((item, at) => draw(item, { x: area.x + at * (w + gap), y, w, h }, first + at));
    const h = Math.max(...row(0).map((cell) => cell.height));
    shapes.push(...row(h).flatMap((cell) => cell.shapes));
    y += h + gap;
  }
  return { height: Math.max(0, y - area.y - gap), shapes };
}
