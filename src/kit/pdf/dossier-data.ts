// What `dossier.typ` reads of a dossier's own blocks.

import { pictureGap } from '../formats/picture-rows.ts';
import type { BrochureBlock, Picture } from './brochure.ts';
import { asSvg, profileData, withLengths, withTextsSet } from './brochure-data.ts';
import {
  type DataContent,
  type Drawing,
  type PictureRow,
  pictureFileName,
  type Ranking,
  type WrittenTable,
} from './dossier.ts';
import type { PdfBlock } from './pdf-document.ts';
import { cellSize, printedRow } from './rich-text-blocks.ts';

/** A longer cell may be split between two pages. */
const unbrokenLinesMax = 6;

export function writtenTableData(table: WrittenTable, set: (text: string, limit: number) => string): object {
  const cells = table.cells.map((cell) => {
    const { limit, lines } = cellSize(table, cell);
    return {
      ...cell,
      runs: cell.runs.map((run) => ({ ...run, text: set(run.text, limit) })),
      hasManyLines: lines > unbrokenLinesMax,
      isLong: cell.rowspan > 1 || lines > unbrokenLinesMax,
    };
  });
  return { ...table, cells, caption: set(table.caption ?? '', 60) };
}

/** Inside an SVG, the compiler copies a JPEG without decoding it, which takes a third of the memory. */
export function linkedPicture(picture: Picture, alt: string): object {
  const { width, height } = picture;
  const size = `width="${width}" height="${height}"`;
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" ${size}><image ${size} href="${pictureFileName(picture)}"/></svg>`;
  return { svg, ratio: width / height, alt };
}

/** In millimetres: a caption's wide character, its line, and the tallest row that is kept on one page. */
const [characterWidth, lineHeight, unbrokenHeightMax] = [1.75, 4, 220];

export function pictureRowData(row: PictureRow, set: (text: string, limit: number) => string): object {
  const printed = printedRow(row);
  const height = Math.max(...printed.map((one) => one.height));
  const pictures = printed.map(({ picture, caption, cell, width }) => {
    const limit = Math.max(3, Math.floor((cell - pictureGap / 2) / characterWidth));
    return {
      picture: linkedPicture(picture, set(picture.alt, Infinity).trim()),
      caption: set(caption, limit),
      isLong: height + (1.5 * lineHeight * caption.length) / limit > unbrokenHeightMax,
      cell,
      width,
    };
  });
  return { kind: row.kind, height, pictures };
}

/** What `dossier-figures.typ` reads. */
export function drawnData(
  content: Drawing | Ranking,
  set: (text: string, limit?: number) => string,
): unknown {
  if (content.kind === 'ranking')
    return { kind: content.kind, items: content.items.map((one) => profileData(one, set)) };
  const { picture, ...drawing } = content;
  return withTextsSet({ ...drawing, items: withLengths(drawing.items) }, set);
}

export function contentBlock(content: Exclude<DataContent, Drawing | Ranking>): PdfBlock | BrochureBlock {
  if (content.kind !== 'map') return content;
  const { picture, ...map } = content;
  const svg = map.svg ?? (picture && asSvg(picture.jpeg, 'jpeg', picture.width, picture.height));
  return svg ? { ...map, svg } : { kind: 'chart', caption: '', bars: map.places };
}
