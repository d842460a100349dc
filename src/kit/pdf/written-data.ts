// What `designed-text.typ` reads of tables and pictures.

import { pictureGap } from '../formats/picture-rows.ts';
import { type Picture, type PictureRow, pictureFileName, type WrittenTable } from './designed-document.ts';
import type { SetText } from './pdf-text.ts';
import { cellSize, printedRow } from './rich-text-blocks.ts';

/** A longer cell may be split between two pages. */
const unbrokenLinesMax = 6;

export function writtenTableData(table: WrittenTable, set: SetText): object {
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
export function linkedPicture(picture: Picture, set: SetText): object {
  const { width, height } = picture;
  const size = `width="${width}" height="${height}"`;
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" ${size}><image ${size} href="${pictureFileName(picture)}"/></svg>`;
  return {
    svg,
    ratio: width / height,
    alt: set(picture.alt, Infinity).trim(),
    credit: set(picture.credit, 22),
  };
}

// In millimetres.
const characterWidth = 1.75;
const lineHeight = 4;
const unbrokenHeightMax = 220;

export function pictureRowData(row: PictureRow, set: SetText): object {
  const printed = printedRow(row);
  const height = Math.max(...printed.map((one) => one.height));
  const pictures = printed.map(({ picture, caption, cell, width }) => {
    const limit = Math.max(3, Math.floor((cell - pictureGap / 2) / characterWidth));
    return {
      picture: linkedPicture(picture, set),
      caption: set(caption, limit),
      isLong: height + (1.5 * lineHeight * caption.length) / limit > unbrokenHeightMax,
      cell,
      width,
    };
  });
  return { kind: row.kind, height, pictures };
}
