// The tables of syntax 2: rows between bars. `<<` joins the cell to the left, `^^` the one above, and `<br>` breaks a line.
// A second row of dashes makes the first one the header.
import { literalMark } from './markdown.ts';
import { literalStarts } from './plain-text.ts';

export interface RichCell {
  /** Inline Markdown, to be read with `inlineTokens`. A line feed breaks a line. */
  readonly text: string;
  readonly colspan: number;
  readonly rowspan: number;
}

/** As in HTML, a row lists only the cells that start in it. */
export interface RichTable {
  readonly hasHeader: boolean;
  readonly rows: readonly (readonly RichCell[])[];
}

export type PlacedCell = RichCell & { readonly column: number };

/** The most that Word opens. A longer row stays text. */
export const columnsMax = 63;

const separator = /\|(?!\u034f)/;
const dashes = /^:?-{2,}:?$/;

export function isTableRow(line: string): boolean {
  if (!/^\|(?!\u034f).*\|[ \t]*$/s.test(line)) return false;
  return line.split(separator).length <= columnsMax + 2;
}

/** As they are written, `<<` and `^^` included. */
export function rowCells(line: string): string[] {
  return line
    .split(separator)
    .slice(1, -1)
    .map((cell) => cell.trim());
}

export function isDashRow(line: string): boolean {
  return rowCells(line).every((cell) => dashes.test(cell));
}

/** Short rows get empty cells. A `<<` or `^^` that completes no rectangle stays text. */
export function readTable(lines: readonly string[]): RichTable {
  const grid: (string | null)[][] = lines.map(rowCells);
  const hasHeader = lines[1] !== undefined && isDashRow(lines[1]);
  if (hasHeader) grid.splice(1, 1);
  const width = grid.reduce((most, row) => Math.max(most, row.length), 0);
  const rows = grid.map((row, y) => {
    const cells: RichCell[] = [];
    for (let x = 0; x < width; x += 1) {
      if (row[x] === null) continue;
      const text = (row[x] ?? '').replaceAll('<br>', '\n');
      let [colspan, rowspan] = [1, 1];
      while (row[x + colspan] === '<<') colspan += 1;
      while (continuesDown(grid[y + rowspan]?.slice(x, x + colspan) ?? [], colspan)) rowspan += 1;
      for (const covered of grid.slice(y, y + rowspan)) covered.fill(null, x, x + colspan);
      cells.push({ text, colspan, rowspan });
    }
    return cells;
  });
  return { hasHeader, rows };
}

function continuesDown(below: readonly (string | null)[], colspan: number): boolean {
  return below.length === colspan && below[0] === '^^' && below.every((one) => one === '^^' || one === '<<');
}

/** Each cell with the column where it starts. */
export function placedCells({ rows }: RichTable): PlacedCell[][] {
  const freeFromRow: number[] = [];
  return rows.map((cells, y) => {
    let x = 0;
    return cells.map((cell) => {
      while ((freeFromRow[x] ?? 0) > y) x += 1;
      const column = x;
      for (; x < column + cell.colspan; x += 1) freeFromRow[x] = y + cell.rowspan;
      return { ...cell, column };
    });
  });
}

/** The header also takes the rows that its merged cells reach. If that leaves no other row, there is no header. */
export function headerRows({ hasHeader, rows }: RichTable): number {
  let count = Number(hasHeader);
  for (let y = 0; y < count; y += 1)
    count = Math.max(count, ...(rows[y] ?? []).map(({ rowspan }) => y + rowspan));
  return count < rows.length ? count : 0;
}

/** Marks whatever in a cell would be read as part of the table's own syntax. */
export function tableSource(table: RichTable): string {
  const grid: string[][] = table.rows.map(() => []);
  for (const [y, cells] of placedCells(table).entries())
    for (const { text, column, colspan, rowspan } of cells)
      for (const [down, row] of grid.slice(y, y + rowspan).entries())
        for (let across = 0; across < colspan; across += 1) {
          if (down > 0) row[column + across] = '^^';
          else row[column + across] = across > 0 ? '<<' : cellSource(text);
        }
  const length = grid.reduce((most, row) => Math.max(most, row.length), 1);
  if (table.hasHeader) grid.splice(1, 0, Array(length).fill('---'));
  return grid.map((row) => `| ${Array.from({ length }, (_, x) => row[x] ?? '').join(' | ')} |`).join('\n');
}

function cellSource(text: string): string {
  const source = text
    .trim()
    .replace(/\|(?!\u034f)|<(?=br>)/g, `$&${literalMark}`)
    .replace(/\r?\n/g, '<br>');
  return source === '<<' || source === '^^' || dashes.test(source) ? source + literalMark : source;
}

/** Longer names are listed once, instead of in each row. */
const repeatedNameMax = 80;

/** In syntax 1: an item for each row, and each cell after the name of its column. A dash stands for an empty cell. */
export function tableAsList(table: RichTable): string {
  const rows = placedCells(table);
  const oneLine = (text: string): string => text.replaceAll('\n', ' / ');
  const header = rows.slice(0, headerRows(table)).flat();
  const isNamed =
    header.reduce((sum, { text }) => sum + text.length, 0) <= repeatedNameMax * (rows[0]?.length ?? 0);
  const cellText = ({ text, column, colspan }: PlacedCell): string => {
    const name = (isNamed ? header : [])
      .filter((one) => one.text !== '' && one.column < column + colspan && column < one.column + one.colspan)
      .map((one) => oneLine(one.text))
      .join(', ');
    return (name && `${name}\u00a0: `) + (oneLine(text) || '–');
  };
  return rows
    .slice(isNamed ? headerRows(table) : 0)
    .filter((cells) => cells.length > 0)
    .map((cells) => `- ${literalStarts(cells.map(cellText).join('\u00a0; '))}`)
    .join('\n');
}
