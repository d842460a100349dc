// A pasted table, as a rectangle of cells that hold lines of text.
import type { Node } from 'prosemirror-model';
import { placedCells, type RichTable, readTable, tableSource } from '../formats/rich-table.ts';
import { checkTable } from './paste-limits.ts';
import { isList, nodes, schema, splitLines } from './schema.ts';
import { writeInline } from './write-inline.ts';

export interface PastedCell {
  readonly blocks: readonly Node[];
  readonly colspan: number;
  readonly rowspan: number;
}

/** What a cell can keep of these blocks. Pictures are left to the caller. */
export function cellLines(blocks: readonly Node[]): Node[][] {
  return blocks.flatMap((block): Node[][] => {
    if (block.isTextblock) return splitLines(block.children);
    if (block.type === nodes.table_row) {
      const cells = block.children.map((cell) => joined(cellLines(cell.children), schema.text(' ')));
      return [joined(cells, schema.text(' ; '))];
    }
    if (!isList(block)) return cellLines(block.children);
    return block.children.flatMap((item, rank) => {
      const [first = [], ...others] = cellLines(item.children);
      const marker = block.type === nodes.numbers ? `${block.attrs['order'] + rank}. ` : '• ';
      return [[schema.text(marker), ...first], ...others];
    });
  });
}

export function joined(parts: readonly Node[][], separator: Node): Node[] {
  return parts.flatMap((part, rank) => (rank > 0 ? [separator, ...part] : part));
}

export function pastedTable(cells: readonly (readonly PastedCell[])[], hasHeader: boolean): RichTable {
  for (const row of cells)
    checkTable(
      cells.length,
      row.reduce((sum, { colspan }) => sum + colspan, 0),
    );
  const rows = cells.map((row) =>
    row.map(({ blocks, ...spans }) => ({ ...spans, text: writeInline(cellLines(blocks), true) })),
  );
  for (const { column, colspan } of placedCells({ hasHeader, rows }).flat())
    checkTable(rows.length, column + colspan);
  // Writing and reading it completes short rows, and cuts the spans that leave the table.
  return readTable(tableSource({ hasHeader, rows }).split('\n'));
}
