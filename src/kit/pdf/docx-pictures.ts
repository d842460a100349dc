// Pictures in a word processor's file. A JPEG holds only its file's name, which `withStableBytes` replaces.
import { ImageRun, Paragraph } from 'docx';
import { type Picture, type PictureRow, pictureFileName } from './designed-document.ts';
import { layoutTable } from './docx-tables.ts';
import { clean, type DocxPart, paragraph, small, textWidth, tight } from './docx-text.ts';
import { printedRow } from './rich-text-blocks.ts';

const twipsPerMillimetre = 1440 / 25.4;
const pixelsPerMillimetre = 96 / 25.4;

/** In pixels, under a third of a page: what does not fit at the foot of a page leaves that much blank. */
export const unbrokenHeightMax = 270;

/** `width` is in pixels. It shows the picture's rows from `top` to `bottom`. */
function jpegRun(picture: Picture, width: number, top = 0, bottom = picture.height): ImageRun {
  const { height } = picture;
  return new ImageRun({
    type: 'jpg',
    data: Buffer.from(pictureFileName(picture)),
    transformation: { width, height: (width * (bottom - top)) / picture.width },
    ...(bottom - top < height && {
      crop: { top: (100 * top) / height, bottom: 100 - (100 * bottom) / height },
    }),
    altText: { name: 'Image', description: top === 0 ? clean(picture.alt) : ' ' },
  });
}

/**
 * As wide as the text, unless it is smaller or would be higher than `heightMax` pixels.
 * A word processor cannot move a picture past the text that follows, so a tall one is set in strips, which end at `breaks`.
 */
export function pictureParts(
  picture: Picture,
  caption: string,
  heightMax: number,
  breaks: readonly number[] = [],
): Paragraph[] {
  const width = Math.min(picture.width, textWidth / 15, (heightMax * picture.width) / picture.height);
  const rowsMax = (unbrokenHeightMax * picture.width) / width;
  const strips: Paragraph[] = [];
  for (let top = 0; top < picture.height;) {
    const below = picture.height - top > rowsMax + 1 ? breaks.filter((y) => y > top + rowsMax / 4) : [];
    const bottom = below.findLast((y) => y <= top + 0.75 * rowsMax) ?? below[0] ?? picture.height;
    const isLast = bottom === picture.height;
    const spacing = { before: top === 0 ? 120 : 0, after: isLast ? 120 : 0 };
    const look = { spacing, keepNext: isLast, run: { size: 2 } };
    strips.push(
      new Paragraph({ ...look, alignment: 'center', children: [jpegRun(picture, width, top, bottom)] }),
    );
    top = bottom;
  }
  return [...strips, paragraph(caption, { alignment: 'center' }, small)];
}

/** Pictures side by side are a table without lines, with their captions in a second row. */
export function pictureRowParts(row: PictureRow): DocxPart[] {
  const printed = printedRow(row, textWidth / twipsPerMillimetre);
  const isAlone = printed.length === 1;
  const hasCaptions = printed.some(({ caption }) => caption !== '');
  const look = { alignment: 'center', ...(!isAlone && { spacing: { after: 60 } }) } as const;
  const pictures = printed.map(
    ({ picture, width }) =>
      new Paragraph({
        ...look,
        keepNext: hasCaptions,
        children: [jpegRun(picture, width * pixelsPerMillimetre)],
      }),
  );
  const captions = printed.map(({ caption }) => paragraph(caption, look, small));
  if (isAlone) return [...pictures, ...captions];
  const rows = (hasCaptions ? [pictures, captions] : [pictures]).map((cells) => cells.map((one) => [one]));
  const widths = printed.map(({ cell }) => cell * twipsPerMillimetre);
  const cellLook = {
    verticalAlign: hasCaptions ? 'bottom' : 'center',
    margins: { left: 56, right: 56 },
  } as const;
  // Two tables that touch would become one.
  return [
    layoutTable(rows, widths, (y) => (y === 0 ? cellLook : { margins: cellLook.margins })),
    paragraph('', tight),
  ];
}
