// A text of syntax 2 as the blocks of a dossier.
import { breakBesideNumber, type TextTable } from '../blocks/text.ts';
import { inlineRuns } from '../formats/markdown-tree.ts';
import { isArranged, type PicturePlace, pictureRows, placeRow, widthLimit } from '../formats/picture-rows.ts';
import { headerRows, type RichTable } from '../formats/rich-table.ts';
import { type Embed, richParts } from '../formats/rich-text.ts';
import { alignedCells, highestHeadingOf } from '../formats/rich-text-layout.ts';
import {
  blockPart,
  type DocumentPart,
  type PictureRow,
  printedFigure,
  type RowPicture,
  type WrittenCell,
  type WrittenTable,
} from './designed-document.ts';
import type { PdfBlock } from './pdf-document.ts';

type PrintedPicture = Omit<RowPicture, 'width'> & PicturePlace & { readonly height: number };

// In points.
const typedFontSize = 10;
const ruledFontSize = 9.5;
const readableFontSize = 8.5;

export function richTextBlocks(text: string, embedded: (embed: Embed) => DocumentPart): DocumentPart[] {
  const parts = richParts(text);
  const highest = highestHeadingOf(parts);
  const blocks = parts.map((part): DocumentPart => {
    if (part.kind === 'text')
      return { kind: 'writtenText', text: part.source, reading: { highestOfWhole: highest } };
    return part.kind === 'table' ? writtenTable(part) : embedded(part);
  });
  const drawn = blocks.map((block, rank) => {
    const part = parts[rank];
    if (block.kind !== 'writtenPicture' || part?.kind !== 'image') return { block, shown: null };
    const { width = null, isBeside = false } = part;
    return { block, shown: { picture: block.picture, caption: block.caption, width, isBeside } };
  });
  return pictureRows(drawn, ({ shown }) => shown).map((row) => {
    const pictures = row.flatMap(({ shown }) => shown ?? []);
    return isArranged(pictures) ? { kind: 'pictureRow', pictures } : row[0].block;
  });
}

/** Each picture as it is printed across a text of this width. All lengths are in millimetres. */
export function printedRow({ pictures }: PictureRow, textWidth?: number): PrintedPicture[] {
  return placeRow(pictures, textWidth).map(({ picture: one, cell, width: most }) => {
    const width = Math.min(most, widthLimit(one, one.picture));
    return { ...one, cell, width, height: (width * one.picture.height) / one.picture.width };
  });
}

/** A table of plain texts. A column of values, or of texts that are numbers, is set to the right. */
function ruledTable({ head, rows, isNumeric }: TextTable): WrittenTable {
  const all = head.length > 0 ? [{ cells: head, isTotal: false }, ...rows] : rows;
  const texts = all.map(({ cells }) => cells.map((text) => ({ text, colspan: 1, rowspan: 1 })));
  const cells = alignedCells({ hasHeader: head.length > 0, rows: texts }).flatMap((row, y) =>
    row.map(({ text, column, isNumber, ...cell }): WrittenCell => {
      const runs = text ? [{ text, bold: all[y]?.isTotal ?? false, italic: false, link: null }] : [];
      return { ...cell, x: column, y, runs, isNumber: isNumeric[column] || isNumber };
    }),
  );
  const totalRows = all.flatMap(({ isTotal }, y) => (isTotal ? y : []));
  return { ...sizedTable(cells, head.length > 0 ? 1 : 0, ruledFontSize), isRuled: true, totalRows };
}

/** A table that would need smaller type is split between its columns. Each part repeats the first. */
export function splitTable(table: WrittenTable): WrittenTable[] {
  const count = table.widths.length;
  if (table.fontSize >= readableFontSize || count <= 2) return [table];
  const part = (from: number, to: number): WrittenTable => {
    const kept = [0, ...Array.from({ length: to - from }, (_, at) => from + at)];
    const cells = table.cells.flatMap((cell) => {
      const isCovered = (column: number): boolean => column >= cell.x && column < cell.x + cell.colspan;
      const colspan = kept.filter(isCovered).length;
      return colspan > 0 ? { ...cell, x: kept.findIndex(isCovered), colspan } : [];
    });
    const { widths, fontSize } = sizedTable(
      cells,
      table.headerRows,
      table.isRuled ? ruledFontSize : typedFontSize,
    );
    return withShortHeader({ ...table, cells, widths, fontSize, ...(from > 1 && { caption: '' }) });
  };
  const middle = Math.ceil((count + 1) / 2);
  return [...splitTable(part(1, middle)), ...splitTable(part(middle, count))];
}

export function ruledTables(table: TextTable): WrittenTable[] {
  return splitTable(ruledTable(table));
}

/** How many characters fit across the page at a size of one point. */
const charactersPerLine = 900;
/** A cell's margins, in characters. */
const cellPadding = 2.5;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

function writtenTable(table: RichTable): WrittenTable {
  const cells = alignedCells(table).flatMap((row, y) =>
    row.map(({ text, column, ...cell }): WrittenCell => ({ ...cell, x: column, y, runs: inlineRuns(text) })),
  );
  return sizedTable(cells, headerRows(table), typedFontSize);
}

/** Each column gets room for its longest word, and what is left goes to the longer texts. */
function sizedTable(cells: readonly WrittenCell[], headerCount: number, fontSizeMax: number): WrittenTable {
  const needed: number[] = [];
  const weights: number[] = [];
  for (const { x, y, colspan, runs, isNumber } of cells) {
    const text = runs.map((run) => run.text).join('');
    const words = text.split(isNumber && y > 0 ? breakBesideNumber : /[ \n]/);
    const longest = words.reduce((most, word) => Math.max(most, word.length), 1);
    for (let column = x; column < x + colspan; column += 1) {
      needed[column] = Math.max(needed[column] ?? 0, Math.min(longest, 22) / colspan + cellPadding);
      weights[column] = Math.max(
        weights[column] ?? 4,
        isNumber && y > 0 ? 0 : Math.min(text.length, 120) / colspan,
      );
    }
  }
  const fontSize = Math.max(3, Math.min(fontSizeMax, Math.floor((2 * charactersPerLine) / sum(needed)) / 2));
  const spare = Math.max(0, charactersPerLine / fontSize - sum(needed));
  const widths = needed.map((width, column) => width + (spare * (weights[column] ?? 0)) / sum(weights));
  return {
    kind: 'writtenTable',
    headerRows: headerCount,
    isRuled: false,
    totalRows: [],
    widths: widths.map((width) => width / sum(widths)),
    fontSize,
    cells,
  };
}

/** About how many characters a line of this cell holds, and how many lines it takes. */
export function cellSize(
  table: WrittenTable,
  cell: WrittenCell,
): { readonly limit: number; readonly lines: number } {
  const share = sum(table.widths.slice(cell.x, cell.x + cell.colspan));
  const limit = Math.max(1, Math.round((share * charactersPerLine) / table.fontSize - cellPadding));
  const text = cell.runs.map((run) => run.text).join('');
  return { limit, lines: sum(text.split('\n').map((line) => Math.ceil((line.length + 1) / limit))) };
}

/** A header cannot be split between two pages. */
const headerLinesMax = 15;

/** Makes ordinary rows of a header that is too tall. */
function withShortHeader(block: WrittenTable): WrittenTable {
  const rows = Map.groupBy(
    block.cells.filter(({ y }) => y < block.headerRows),
    ({ y }) => y,
  );
  const lines = [...rows.values()].map((cells) =>
    Math.max(...cells.map((cell) => cellSize(block, cell).lines)),
  );
  return Math.max(sum(lines), block.headerRows) > headerLinesMax ? { ...block, headerRows: 0 } : block;
}

export type LaidOutPart = Exclude<DocumentPart, Extract<PdfBlock, { kind: 'table' | 'figures' }>>;

/** The same parts, where an act's tables and figures are those of a designed document. */
export function laidOut(parts: readonly DocumentPart[]): LaidOutPart[] {
  return parts.map((part) => {
    if (part.kind === 'writtenTable') return withShortHeader(part);
    if (part.kind === 'figures')
      return blockPart({ kind: 'figures', title: '', items: part.items.map(printedFigure) });
    if (part.kind !== 'table') return part;
    const { head, caption } = part;
    const rows = part.rows.map((row) => ({ cells: head.map((_, at) => row[at] ?? ''), isTotal: false }));
    return withShortHeader({ ...ruledTable({ head, rows, isNumeric: [] }), caption });
  });
}
