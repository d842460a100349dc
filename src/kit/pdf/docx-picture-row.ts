// Pictures side by side in a word processor's file: a table without lines, with their captions in a second row.
import { ImageRun, Paragraph, Table, TableBorders, TableCell, TableRow } from 'docx';
import { paragraph, small, textWidth } from './docx-layout.ts';
import { type PictureRow, pictureFileName } from './dossier.ts';
import { settable } from './pdf-text.ts';
import { printedRow } from './rich-text-blocks.ts';

const twipsPerMillimetre = 1440 / 25.4;
const pixelsPerMillimetre = 96 / 25.4;

export function pictureRowParts(row: PictureRow): (Paragraph | Table)[] {
  const printed = printedRow(row, textWidth / twipsPerMillimetre);
  const isAlone = printed.length === 1;
  const hasCaptions = printed.some(({ caption }) => caption !== '');
  const look = { alignment: 'center', ...(!isAlone && { spacing: { after: 60 } }) } as const;
  const pictures = printed.map(({ picture, width, height }) => {
    const image = new ImageRun({
      type: 'jpg',
      data: Buffer.from(pictureFileName(picture)),
      transformation: { width: width * pixelsPerMillimetre, height: height * pixelsPerMillimetre },
      altText: { name: 'Image', description: settable(picture.alt, new Set()) },
    });
    return new Paragraph({ ...look, keepNext: hasCaptions, children: [image] });
  });
  const captions = printed.map(({ caption }) => paragraph(caption, look, small));
  if (isAlone) return [...pictures, ...captions];
  const tableRow = (cells: readonly Paragraph[], verticalAlign: 'top' | 'center' | 'bottom'): TableRow =>
    new TableRow({ children: cells.map((one) => new TableCell({ verticalAlign, children: [one] })) });
  const table = new Table({
    width: { size: textWidth, type: 'dxa' },
    layout: 'fixed',
    borders: TableBorders.NONE,
    columnWidths: printed.map(({ cell }) => Math.floor(cell * twipsPerMillimetre)),
    margins: { left: 56, right: 56 },
    rows: hasCaptions
      ? [tableRow(pictures, 'bottom'), tableRow(captions, 'top')]
      : [tableRow(pictures, 'center')],
  });
  // Two tables that touch would become one.
  return [table, paragraph('', { spacing: { after: 0 } })];
}
