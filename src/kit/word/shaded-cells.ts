// The empty cells that say something by their colour, as in a Gantt chart.
import type { Reading } from './reading.ts';
import type { GridCell, GridRow } from './table-grid.ts';

export const cellMark = '■';

/** Table styles shade every other row with this grey. */
const palestGrey = 0xf2;

const isEmpty = ({ items }: GridCell): boolean => items.length === 0;

/** Its darkest channel, from 0 to 255. A pattern or a theme's colour counts as dark. */
function lightness(fill = 'FFFFFF'): number {
  return Math.min(...[0, 2, 4].map((at) => Number.parseInt(fill.slice(at, at + 2), 16))) || 0;
}

/** The cells of a row or a column that has one colour, behind its words too. Its heading may have another. */
function band(line: readonly GridCell[]): GridCell[] {
  const fill = line.at(-1)?.fill;
  const same = line.filter((cell) => cell.fill === fill);
  const isWhole = line.slice(1).every((cell) => cell.fill === fill);
  return isWhole && (same.length === line.length || !same.every(isEmpty)) ? same : [];
}

/** Those that are darker than the table's ordinary empty cells, outside its headings and its bands. */
export function markedCells(
  rows: readonly GridRow[],
  hasHeader: boolean,
  { notices }: Reading,
): Set<GridCell> {
  const columns = new Map<number, GridCell[]>();
  for (const cell of rows.flatMap(({ cells }) => cells)) {
    const column = columns.get(cell.start) ?? [];
    column.push(cell);
    columns.set(cell.start, column);
  }
  const lines = [...rows.map(({ covering }) => covering), ...(rows.length > 2 ? columns.values() : [])];
  const banded = new Set(lines.flatMap(band));
  const empty = rows
    .filter(({ isHeader }, y) => !isHeader && !(hasHeader && y === 0))
    .flatMap(({ cells }) => cells.filter((cell) => cell.start > 0 && isEmpty(cell)));
  const ordinary = empty.reduce((most, { fill }) => Math.max(most, lightness(fill)), 0);
  const marked = new Set(
    empty.filter((cell) => !banded.has(cell) && lightness(cell.fill) < Math.min(ordinary, palestGrey)),
  );
  const losesColour = ({ cells }: GridRow): boolean =>
    cells.some((cell) => cell.fill && isEmpty(cell) && !marked.has(cell)) && cells.some(({ fill }) => !fill);
  if (marked.size > 0) notices.add('cellMarks');
  if (rows.some(losesColour) || new Set([...marked].map(({ fill }) => fill)).size > 1)
    notices.add('cellColours');
  return marked;
}
