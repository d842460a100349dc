// What a slide is drawn with. Positions are in points, so that a page, a PDF and a PPTX show the same.
import { nameWidth } from './name-width.ts';
import type { SlideBar } from './slides.ts';

export const slideSize = { w: 960, h: 540 } as const;
export const lineHeight = 1.2;
export const inks = {
  text: '#12232b',
  soft: '#4d6069',
  line: '#d5dddf',
  grey: '#b4c7cc',
  pale: '#f0f4f4',
  white: '#ffffff',
} as const;

export type Area = Readonly<Record<'x' | 'y' | 'w' | 'h', number>>;

interface TextStyle {
  readonly colour: string;
  readonly isBold: boolean;
  readonly align: 'left' | 'center' | 'right';
  readonly valign: 'top' | 'middle' | 'bottom';
  /** A screen reader skips the slide's number, and decoration such as initials. */
  readonly role: 'title' | 'text' | 'number' | 'decoration';
}

export type TextShape = Area &
  TextStyle & { readonly kind: 'text'; readonly text: string; readonly size: number };

export interface ChartShape extends Area {
  readonly kind: 'chart';
  readonly isUpright: boolean;
  readonly items: readonly SlideBar[];
  readonly unit?: string | undefined;
  /** Of the highlighted bars. */
  readonly colour: string;
}

export interface ImageShape extends Area {
  readonly kind: 'image';
  readonly bytes: Buffer;
  /** A JPEG is cropped to fill its area. The others fit in it. */
  readonly format: 'jpeg' | 'png' | 'svg+xml';
  readonly pixels: { readonly width: number; readonly height: number };
  readonly alt: string;
}

export type Shape =
  | (Area & { readonly kind: 'box'; readonly fill: string; readonly radius: number })
  | TextShape
  | ChartShape
  | ImageShape;

export interface DrawnSlide {
  readonly fill: string;
  readonly shapes: readonly Shape[];
}

export function box(area: Area, fill: string, radius = 0): Shape {
  return { kind: 'box', ...area, fill, radius };
}

/** A little more than the estimate, so that a text which fits here fits in every program. */
export function widthOf(text: string, size: number, isBold = false): number {
  return nameWidth(text, size) * (isBold ? 1.08 : 1.02);
}

/** A word that is wider than a line is broken. */
export function linesOf({
  text,
  size,
  w,
  isBold,
}: Pick<TextShape, 'text' | 'size' | 'w' | 'isBold'>): string[] {
  const lines: string[] = [];
  for (const paragraph of text.split('\n')) {
    let [line, width] = ['', 0];
    for (const word of paragraph.split(/(?<= )/)) {
      for (const part of widthOf(word.trimEnd(), size, isBold) > w ? word : [word]) {
        if (line !== '' && width + widthOf(part.trimEnd(), size, isBold) > w) {
          lines.push(line.trimEnd());
          [line, width] = ['', 0];
        }
        line += part;
        width += widthOf(part, size, isBold);
      }
    }
    lines.push(line.trimEnd());
  }
  return lines;
}

export function heightOf(text: string, size: number, w: number, isBold = false): number {
  return text === '' ? 0 : linesOf({ text, size, w, isBold }).length * size * lineHeight;
}

const sizeMin = 5;

/** The largest size up to `most` at which each text fits an area of that size, without breaking an ordinary word. */
export function fittingSize(
  texts: readonly string[],
  { w, h }: Pick<Area, 'w' | 'h'>,
  most: number,
  isBold = false,
): number {
  const words = texts.flatMap((text) => text.split(/[ \n]/)).filter((word) => word.length <= 22);
  const fits = (size: number): boolean =>
    words.every((word) => widthOf(word, size, isBold) <= w) &&
    texts.every((text) => heightOf(text, size, w, isBold) <= h);
  let size = Math.floor(most);
  while (size > sizeMin && !fits(size)) size -= 1;
  return size;
}

/** Set smaller where it would not fit: a text is never cut. A blank one gives no shape. */
export function written(text: string, area: Area, most: number, style: Partial<TextStyle> = {}): Shape[] {
  if (text.trim() === '') return [];
  const usual = { colour: inks.text, isBold: false, align: 'left', valign: 'middle', role: 'text' } as const;
  return [
    { kind: 'text', ...area, ...usual, ...style, text, size: fittingSize([text], area, most, style.isBold) },
  ];
}

/** Each item with its cell, row after row from the top of the area. */
export function inGrid<Item>(
  items: readonly Item[],
  area: Area,
  columns: number,
  gap: number,
  rowMax = area.h,
): [Item, Area][] {
  const rows = Math.ceil(items.length / columns);
  const w = (area.w + gap) / columns - gap;
  const h = Math.min(rowMax, (area.h + gap) / rows - gap);
  return items.map((item, at) => [
    item,
    { x: area.x + (at % columns) * (w + gap), y: area.y + Math.floor(at / columns) * (h + gap), w, h },
  ]);
}
