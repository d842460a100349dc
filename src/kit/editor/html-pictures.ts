// The width, the row and the caption of pasted pictures.
import type { Node } from 'prosemirror-model';
import { pixelsAsMillimetres } from '../formats/picture-rows.ts';
import { pictureWidth, pictureWidths } from '../formats/rich-text.ts';
import type { PastedCell } from './html-table.ts';
import { isPicture } from './picture-rows.ts';
import { nodes } from './schema.ts';

const millimetresIn: Readonly<Record<string, number>> = {
  px: pixelsAsMillimetres(1),
  pt: 25.4 / 72,
  in: 25.4,
  cm: 10,
  mm: 1,
  '%': pictureWidths.max / 100,
};

/** A longer text under a picture is a paragraph, not its caption. */
const captionMax = 300;

/** In millimetres, from its style or else from its attribute. */
export function pastedWidth(picture: Element): number | null {
  const styled = /(?:^|;)\s{0,40}width ?:([^;!]*)/i.exec(picture.getAttribute('style') ?? '')?.[1];
  for (const length of [styled, picture.getAttribute('width')]) {
    const [, number, unit = 'px'] =
      /^([\d.]{1,20})([a-z]{2}|%)?$/.exec(length?.trim().toLowerCase() ?? '') ?? [];
    // A share of a cell says nothing of the page.
    if (unit === '%' && picture.closest('td, th')) continue;
    const width = pictureWidth(Number(number) * (millimetresIn[unit] ?? 0));
    if (width) return width;
  }
  return null;
}

/** The files of pasted pictures, by node. It follows a picture that is changed. */
type Files = Map<Node, Blob>;

function changed(picture: Node, attrs: object, files: Files): Node {
  const node = nodes.embed.create({ ...picture.attrs, ...attrs });
  const file = files.get(picture);
  if (file) files.set(node, file);
  return node;
}

/** The pictures of one line of a paragraph share a row for as long as they fit, as they did there. */
export function inLine(pictures: readonly Node[], files: Files): Node[] {
  let taken = Infinity;
  return pictures.map((picture) => {
    const width: number = picture.attrs['width'] ?? Infinity;
    const isBeside = taken + width <= pictureWidths.max;
    taken = isBeside ? taken + width : width;
    return isBeside ? changed(picture, { isBeside }, files) : picture;
  });
}

/** Null if these are not one picture and a short text. */
export function captioned(blocks: readonly Node[], files: Files): Node | null {
  const [picture, ...others] = blocks.filter((block) => !block.isTextblock);
  const lines = blocks.flatMap((block) => (block.isTextblock ? block.textContent.split('\n') : []));
  const label = lines.join(' – ');
  const hasLink = blocks.some(({ children }) =>
    children.some(({ marks }) => marks.some(({ attrs }) => attrs['href'])),
  );
  if (!picture || !isPicture(picture) || others.length > 0 || hasLink || label.length > captionMax)
    return null;
  return label === '' ? picture : changed(picture, { label }, files);
}

/** A table that only lays pictures out, with their captions in their cells or in the row below. Null for any other. */
export function galleryOf(rows: readonly (readonly PastedCell[])[], files: Files): Node[] | null {
  if (rows.flat().some(({ colspan, rowspan }) => colspan > 1 || rowspan > 1)) return null;
  const pictures: Node[] = [];
  const hasPicture = (row: readonly PastedCell[] = []): boolean =>
    row.some(({ blocks }) => blocks.some(isPicture));
  for (let y = 0; y < rows.length; y += 1) {
    const row = rows[y] ?? [];
    const below = hasPicture(row) && !hasPicture(rows[y + 1]) ? (rows[y + 1] ?? []) : [];
    if (below.length > row.length) return null;
    const cells = row.map(({ blocks }, x) => [...blocks, ...(below[x]?.blocks ?? [])]);
    const found = cells.flatMap((blocks) => (blocks.every(isPicture) ? blocks : [captioned(blocks, files)]));
    for (const [x, picture] of found.entries()) {
      if (!picture) return null;
      pictures.push(changed(picture, { isBeside: x > 0 }, files));
    }
    if (below.length > 0) y += 1;
  }
  return pictures.length > 0 ? pictures : null;
}
