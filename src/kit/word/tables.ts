// A Word table as Totem's: a rectangle of cells that hold lines of text.
import type { Node } from 'prosemirror-model';
import { nestLists } from '../editor/html-lists.ts';
import { type PastedCell, pastedTable } from '../editor/html-table.ts';
import { tableOf } from '../editor/read-text.ts';
import { marks, paragraphOf, schema } from '../editor/schema.ts';
import { asLabel } from './captions.ts';
import { entryOf } from './entries.ts';
import type { WordNotice } from './messages.ts';
import { joinPictures, pictureRows, picturesIn, textsIn } from './picture-grid.ts';
import { type Item, joinOrigins, type PicturesItem, type Place, type Reading, spend } from './reading.ts';
import { cellMark, markedCells } from './shaded-cells.ts';
import { type CellReader, type GridCell, type GridRow, readGrid } from './table-grid.ts';
import { child, valueAt, type Xml } from './xml.ts';

export function readTable(element: Xml, place: Place, reading: Reading, readCell: CellReader): Item[] {
  const { notices } = reading;
  const around = [...reading.bookmarks.open.values()];
  const rows = readGrid(element, place, reading, readCell);
  const cells = rows.flatMap((row) => row.cells);
  const items = cells.flatMap((cell) => cell.items);
  const hasOneColumn = rows.every(({ covering }) => covering.length === 1);
  const hasHeading = items.some((item) => item.kind === 'text' && item.level !== null);
  const hasTable = items.some(({ kind }) => kind === 'table');
  const isFrame = hasOneColumn && (hasTable || (!rows[0]?.isHeader && (cells.length === 1 || hasHeading)));
  if (isFrame || cells.length === 0) return items;
  const laidOut = pictureRows(rows);
  if (laidOut) return laidOut;
  const isMarked = rows[0]?.isHeader ?? false;
  const hasHeader = isMarked || (rows.length > 1 && mayHaveHeader(element, rows[0]?.cells ?? []));
  const pictures = movedPictures(rows, reading);
  const isList = (item: Item): boolean => item.kind === 'text' && item.numbered?.marker !== undefined;
  const own: WordNotice[] = [];
  if (hasHeader && !isMarked) own.push('header');
  if (pictures.length > 0) own.push('picturesMoved');
  if (hasTable || items.some(isList)) own.push('cellLines');
  // They are this table's alone, and not those of all that a frame around it holds.
  for (const notice of own) notices.add(notice).recent.delete(notice);
  spend(reading, 'items', cells.length / 4);
  const origin = joinOrigins(items.filter(({ kind }) => kind !== 'pictures'));
  const table: Item = {
    kind: 'table',
    table: pastedTable(rectangleOf(rows, markedCells(rows, hasHeader, reading)), hasHeader),
    style: valueAt(element, 'w:tblPr', 'w:tblStyle') ?? '',
    tags: place.tags,
    bookmarks: [...new Set([...around, ...origin.bookmarks])],
    notes: origin.notes,
    notices: own,
    rows: rows.map((row) => row.cells),
  };
  return [table, ...pictures.map((item) => ({ ...item, isFromTable: true }))];
}

/** What a cell or a note keeps of these items, pictures apart. */
export function cellBlocks(items: readonly Item[]): Node[] {
  return nestLists(
    items.flatMap((item) => {
      if (item.kind === 'table') return { node: tableOf(item.table), depth: 0 };
      return item.kind === 'text' ? entryOf(item) : [];
    }),
  );
}

/** The first row is proposed, as for a paste, unless the table says that it has no header and the row is not bold. */
function mayHaveHeader(table: Xml, first: readonly GridCell[]): boolean {
  if (!/^(0|false)$/.test(child(table, 'w:tblPr', 'w:tblLook')?.attributes['firstRow'] ?? '')) return true;
  const words = first.flatMap(textsIn).flatMap(({ lines }) => lines.flat());
  return (
    words.length > 0 && words.every((node) => marks.bold.isInSet(node.marks) || !node.textContent.trim())
  );
}

/** Without the lines of the grid that no cell touches. A place that no cell covers gets an empty one. */
function rectangleOf(rows: readonly GridRow[], marked: ReadonlySet<GridCell>): PastedCell[][] {
  const edges = rows.flatMap(({ cells }) => cells.flatMap(({ start, end }) => [start, end]));
  const columnAt = new Map([...new Set(edges)].sort((a, b) => a - b).map((edge, column) => [edge, column]));
  return rows.map(({ cells, covering }) => {
    let column = 0;
    return covering.flatMap((cell) => {
      const [start, end] = [columnAt.get(cell.start) ?? 0, columnAt.get(cell.end) ?? 0];
      const gap = start > column ? [{ blocks: [], colspan: start - column, rowspan: 1 }] : [];
      column = end;
      if (!cells.includes(cell)) return gap;
      const blocks = marked.has(cell) ? [paragraphOf([schema.text(cellMark)])] : cellBlocks(cell.items);
      return [...gap, { blocks, colspan: end - start, rowspan: cell.rowspan }];
    });
  });
}

/** A picture without a description takes the words of its cell or of its row, since it no longer stands beside them. */
function movedPictures(rows: readonly GridRow[], { textWidthMm }: Reading): PicturesItem[] {
  const moved = rows.flatMap(({ cells }) =>
    cells.flatMap((cell) =>
      picturesIn(cell).map((item) => {
        const texts = [cell, ...cells].map(textsIn).find((found) => found.length > 0) ?? [];
        const words = asLabel(texts.slice(0, 1)) ?? '';
        const pictures = item.pictures.map((picture) =>
          picture.label ? picture : { ...picture, label: words },
        );
        return { ...item, pictures, hasCaption: true };
      }),
    ),
  );
  const grouped: PicturesItem[] = [];
  for (const item of moved) {
    const last = grouped.at(-1);
    const both = last && joinPictures([last, item]);
    const width = both?.pictures.reduce((sum, { widthMm }) => sum + (widthMm || textWidthMm), 0) ?? 0;
    if (both && width <= textWidthMm) grouped[grouped.length - 1] = both;
    else grouped.push(item);
  }
  return grouped;
}
