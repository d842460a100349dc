// A text of syntax 2 as the blocks of a dossier.
import { inlineRuns, type MarkdownRun, markdownTree } from '../formats/markdown-tree.ts';
import { headerRows, type RichTable } from '../formats/rich-table.ts';
import { type Embed, richParts } from '../formats/rich-text.ts';
import { alignedCells, highestHeadingOf } from '../formats/rich-text-layout.ts';
import type { DossierBlock, WrittenCell, WrittenTable } from './dossier.ts';

export function richTextBlocks(text: string, embedded: (embed: Embed) => DossierBlock): DossierBlock[] {
  const parts = richParts(text);
  const highest = highestHeadingOf(parts);
  return parts.map((part) => {
    if (part.kind === 'text') return { kind: 'writtenText', nodes: markdownTree(part.source, highest) };
    return part.kind === 'table' ? writtenTable(part, inlineRuns) : embedded(part);
  });
}

/** Gives a table of plain texts the look of a written one. */
export function withStyledTable(block: DossierBlock): DossierBlock {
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
export const charactersPerLine = 900;
/** A cell's margins, in characters. */
export const cellPadding = 2.5;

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
