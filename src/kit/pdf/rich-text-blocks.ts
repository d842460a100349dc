// A text of syntax 2 as the blocks of a dossier.
import { inlineRuns, type MarkdownRun } from '../formats/markdown-tree.ts';
import { isArranged, type PicturePlace, pictureRows, placeRow, widthLimit } from '../formats/picture-rows.ts';
import { headerRows, type RichTable } from '../formats/rich-table.ts';
import { type Embed, richParts } from '../formats/rich-text.ts';
import { alignedCells, highestHeadingOf } from '../formats/rich-text-layout.ts';
import type { DossierBlock, PictureRow, RowPicture, WrittenCell, WrittenTable } from './dossier.ts';

type PrintedPicture = Omit<RowPicture, 'width'> & PicturePlace & { readonly height: number };

export function richTextBlocks(text: string, embedded: (embed: Embed) => DossierBlock): DossierBlock[] {
  const parts = richParts(text);
  const highest = highestHeadingOf(parts);
  const blocks = parts.map((part): DossierBlock => {
    if (part.kind === 'text')
      return { kind: 'writtenText', text: part.source, reading: { highestOfWhole: highest } };
    return part.kind === 'table' ? writtenTable(part, inlineRuns) : embedded(part);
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

/** Gives a table of plain texts the look of a written one. */
function withStyledTable(block: DossierBlock): DossierBlock {
  if (block.kind !== 'table') return block;
  const rows = [block.head, ...block.rows].map((row) =>
    row.map((text) => ({ text, colspan: 1, rowspan: 1 })),
  );
  const plain = (text: string): MarkdownRun[] =>
    text ? [{ text, bold: false, italic: false, link: null }] : [];
  return { ...writtenTable({ hasHeader: true, rows }, plain), caption: block.caption };
}

/** In points. */
export function printedFontSize(table: RichTable): number {
  return writtenTable(table, inlineRuns).fontSize;
}

/** How many characters fit across the page at a size of one point. */
const charactersPerLine = 900;
/** A cell's margins, in characters. */
const cellPadding = 2.5;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Each column gets room for its longest word, and what is left goes to the longer texts. */
function writtenTable(table: RichTable, runsOf: (text: string) => MarkdownRun[]): WrittenTable {
  const cells = alignedCells(table).flatMap((row, y) =>
    row.map(({ text, column, ...cell }): WrittenCell => ({ ...cell, x: column, y, runs: runsOf(text) })),
  );
  const needed: number[] = [];
  const weights: number[] = [];
  for (const { x, y, colspan, runs, isNumber } of cells) {
    const text = runs.map((run) => run.text).join('');
    const words = text.split(isNumber && y > 0 ? '\n' : /[ \n]/);
    const longest = words.reduce((most, word) => Math.max(most, word.length), 1);
    for (let column = x; column < x + colspan; column += 1) {
      needed[column] = Math.max(needed[column] ?? 0, Math.min(longest, 22) / colspan + cellPadding);
      weights[column] = Math.max(weights[column] ?? 4, Math.min(text.length, 120) / colspan);
    }
  }
  const fontSize = Math.max(3, Math.min(10, Math.floor((2 * charactersPerLine) / sum(needed)) / 2));
  const spare = Math.max(0, charactersPerLine / fontSize - sum(needed));
  const widths = needed.map((width, column) => width + (spare * (weights[column] ?? 0)) / sum(weights));
  return {
    kind: 'writtenTable',
    headerRows: headerRows(table),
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
function withShortHeader(block: DossierBlock): DossierBlock {
  if (block.kind !== 'writtenTable') return block;
  const rows = Map.groupBy(
    block.cells.filter(({ y }) => y < block.headerRows),
    ({ y }) => y,
  );
  const lines = [...rows.values()].map((cells) =>
    Math.max(...cells.map((cell) => cellSize(block, cell).lines)),
  );
  return Math.max(sum(lines), block.headerRows) > headerLinesMax ? { ...block, headerRows: 0 } : block;
}

/** A dossier's blocks as they are laid out. */
export function laidOut(blocks: readonly DossierBlock[]): DossierBlock[] {
  return blocks.map(withStyledTable).map(withShortHeader);
}
