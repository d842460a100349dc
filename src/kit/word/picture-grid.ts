// A table that only lays out pictures, such as portraits above their names, becomes rows of pictures.
import { asLabel, captioned, isExported } from './captions.ts';
import { type Item, joinOrigins, type PicturesItem, type TextItem } from './reading.ts';
import type { GridCell, GridRow } from './table-grid.ts';

export const picturesIn = ({ items }: GridCell): PicturesItem[] =>
  items.filter((item) => item.kind === 'pictures');
export const textsIn = ({ items }: GridCell): TextItem[] => items.filter((item) => item.kind === 'text');

export function joinPictures(items: readonly PicturesItem[]): PicturesItem {
  const pictures = items.flatMap((item) => item.pictures);
  return {
    ...joinOrigins(items),
    kind: 'pictures',
    pictures,
    hasCaption: items.some((item) => item.hasCaption),
  };
}

/** Undefined unless each text is the caption of one picture: in its cell, below it, above it or beside it. */
export function pictureRows(rows: readonly GridRow[]): Item[] | undefined {
  const cells = rows.flatMap((row) => row.cells);
  if (!cells.some((cell) => picturesIn(cell).length > 0)) return undefined;
  if (cells.some(({ items }) => items.some(({ kind }) => kind === 'table' || kind === 'gap')))
    return undefined;
  const inColumn = (step: number) => (cell: GridCell, y: number) =>
    rows[y + step]?.cells.find(({ start, end }) => start === cell.start && end === cell.end);
  const beside = (step: number) => (cell: GridCell, y: number) =>
    rows[y]?.cells[(rows[y]?.cells.indexOf(cell) ?? 0) + step];
  for (const neighbour of [inColumn(1), inColumn(-1), beside(1), beside(-1)]) {
    const items = withNeighbours(rows, neighbour);
    if (items) return items;
  }
  return undefined;
}

function withNeighbours(
  rows: readonly GridRow[],
  neighbour: (cell: GridCell, y: number) => GridCell | undefined,
): Item[] | undefined {
  const used = new Set<GridCell>();
  const isOwn = rows.some(({ cells }) => cells.flatMap(picturesIn).some(isExported));
  const items = rows.flatMap(({ cells }, y) => {
    const row = cells.flatMap((cell) => {
      const found = picturesIn(cell);
      const [only] = found;
      if (!only || found.length > 1 || only.pictures.length > 1 || only.hasCaption) return found;
      const other = neighbour(cell, y);
      const sources = other && picturesIn(other).length === 0 ? [cell, other] : [cell];
      const texts = sources.flatMap(textsIn);
      const label = asLabel(texts, isOwn);
      if (!label) return found;
      for (const source of sources) used.add(source);
      return captioned(only, texts, label);
    });
    return row.length > 0 ? [joinPictures(row)] : [];
  });
  const isWhole = rows.every(({ cells }) =>
    cells.every((cell) => used.has(cell) || textsIn(cell).length === 0),
  );
  return isWhole ? items : undefined;
}
