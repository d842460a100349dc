// How pictures share a row, alike in the editor, the page, the PDF and the DOCX. Lengths are in millimetres on paper.
import type { Lang } from '../base/i18n.ts';
import { type PictureLayout, pictureWidths } from './rich-text.ts';

/** One more starts the next row. */
const rowLengthMax = 8;
/** Between two pictures. */
export const pictureGap = 4;
/** What a picture without a width asks for, when the others leave it less. */
const sharedWidthMin = 25;
/** Leaves room on the page for a caption. */
const heightMax = 200;

export interface Pixels {
  readonly width: number;
  readonly height: number;
}

export interface PicturePlace {
  /** Of its share of the row, which its caption can use. */
  readonly cell: number;
  readonly width: number;
}

/** Groups the items in order. `layoutOf` gives null for what is no picture, and stays alone. */
export function pictureRows<Item>(
  items: readonly Item[],
  layoutOf: (item: Item) => PictureLayout | null,
): [Item, ...Item[]][] {
  const rows: [Item, ...Item[]][] = [];
  for (const item of items) {
    const row = rows.at(-1);
    if (row && row.length < rowLengthMax && layoutOf(item)?.isBeside && layoutOf(row[0])) row.push(item);
    else rows.push([item]);
  }
  return rows;
}

/** False for a lone picture without a width, which is drawn as in release 0.8. */
export function isArranged(row: readonly PictureLayout[]): boolean {
  return row.length > 1 || Boolean(row[0]?.width);
}

/** Pictures without a width share what the others leave. A row that is too wide shrinks as a whole. */
export function placeRow<Picture extends PictureLayout>(
  row: readonly Picture[],
  textWidth: number = pictureWidths.max,
): (PicturePlace & { readonly picture: Picture })[] {
  const gap = row.length > 1 ? pictureGap : 0;
  const room = textWidth - gap * row.length;
  const taken = row.reduce((sum, { width }) => sum + (width ?? 0), 0);
  const unsized = row.filter(({ width }) => !width).length;
  const shared = unsized === 0 ? 0 : Math.max(sharedWidthMin, (room - taken) / unsized);
  const wanted = taken + shared * unsized;
  const scale = Math.min(1, room / wanted);
  const margin = gap + (room - wanted * scale) / row.length;
  return row.map((picture) => {
    const width = (picture.width || shared) * scale;
    return { picture, width, cell: width + margin };
  });
}

/** A picture fits on a page. Without a width of its own, it is not enlarged beyond its size on a screen. */
export function widthLimit(layout: PictureLayout, { width, height }: Pixels): number {
  const ratio = width / height;
  return layout.width
    ? heightMax * ratio
    : Math.min((ratio < 1 ? 130 : 95) * ratio, pixelsAsMillimetres(width));
}

export function pixelsAsMillimetres(pixels: number): number {
  return (pixels * 25.4) / 96;
}

const usualWidths = [10, 15, 20, 25, 30, 35, 40, 50, 60, 70, 80, 100, 120, 140, pictureWidths.max];

/** The widths that a list offers, with the picture's present one. */
export function widthChoices(present: number | null | undefined): number[] {
  return [...new Set([...usualWidths, ...(present ? [present] : [])])].sort((a, b) => a - b);
}

export function widthLabel(width: number, lang: Lang): string {
  return `${(width / 10).toLocaleString(lang)}\u00a0cm`;
}
