// Where a band's boxes stand, and the names in each: on a grid of columns and rows.
import { memoize } from '#kit/base/memoize.ts';
import { nameWidth } from '#kit/blocks/name-width.ts';

export const sizes = { column: 110, row: 27, head: 33, padding: 10, gap: 8, icon: 24, text: 13 } as const;

interface Entry {
  readonly name: string;
  /** It takes two columns and two rows. */
  readonly isLarge: boolean;
}

export interface BoxContent<Named extends Entry> {
  readonly title: string;
  readonly count: number;
  readonly entries: readonly Named[];
}

export interface Rectangle {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface PlacedBox<Box extends BoxContent<Entry>> extends Rectangle {
  readonly box: Box;
  readonly names: readonly (Rectangle & { readonly entry: Box['entries'][number] })[];
  /** The place of the link to the list, where some are not named. */
  readonly more: Rectangle | null;
}

const around = 2 * sizes.padding + sizes.gap;

const widthOf = memoize(({ name }: Entry): number => sizes.icon + nameWidth(name, sizes.text));

function spanOf(entry: Entry, column: number): number {
  return entry.isLarge || widthOf(entry) > column + 6 ? 2 : 1;
}

const cellsOf = memoize(({ entries }: BoxContent<Entry>): number =>
  entries.reduce((sum, one) => sum + spanOf(one, sizes.column) * (one.isLarge ? 2 : 1), 0),
);

function leastColumns(box: BoxContent<Entry>): number {
  const hasLongTitle = nameWidth(`${box.title} ${box.count}`, 16) > sizes.column;
  return hasLongTitle || box.entries.some((one) => one.isLarge) || cellsOf(box) > 1.4 * box.count ? 2 : 1;
}

function columnsIn(width: number, boxes: number): number {
  return Math.floor((width + sizes.gap - boxes * around) / sizes.column);
}

/** The fewest lines in which every box has its least width, with as many boxes in each as can be. */
function linesOf<Box extends BoxContent<Entry>>(boxes: readonly Box[], width: number): Box[][] {
  for (let count = 1; ; count += 1) {
    const cut = (line: number): number => Math.floor((line * boxes.length) / count);
    const lines = Array.from({ length: count }, (_, line) => boxes.slice(cut(line), cut(line + 1)));
    const fits = (line: readonly Box[]): boolean =>
      line.reduce((sum, box) => sum + leastColumns(box), 0) <= columnsIn(width, line.length);
    if (count >= boxes.length || lines.every(fits)) return lines;
  }
}

/** Each spare column goes to the box that would have the most rows. */
function shareColumns(line: readonly BoxContent<Entry>[], width: number): number[] {
  const shares = line.map((box) => ({ columns: leastColumns(box), cells: cellsOf(box) }));
  const used = shares.reduce((sum, one) => sum + one.columns, 0);
  for (let spare = columnsIn(width, line.length) - used; spare > 0; spare -= 1)
    shares.reduce((a, b) => (b.cells / b.columns > a.cells / a.columns ? b : a)).columns += 1;
  return shares.map((one) => one.columns);
}

/** Each name takes the first free place. If one finds none, the last cell is kept for the link. */
function fill<Box extends BoxContent<Entry>>(
  box: Box,
  { x, y, width }: Omit<Rectangle, 'height'>,
  columns: number,
  rowsMax: number,
  isCut = false,
): PlacedBox<Box> {
  const column = (width - 2 * sizes.padding) / columns;
  const size = columns * rowsMax - Number(isCut);
  const taken = new Set<number>();
  const at = (cell: number, across = 1, down = 1): Rectangle => ({
    x: Math.round(x + sizes.padding + (cell % columns) * column),
    y: y + sizes.head + Math.floor(cell / columns) * sizes.row,
    width: Math.round(across * column),
    height: down * sizes.row,
  });
  // For each shape, the first cell that may still take it: a cell is never freed.
  const starts: number[] = [];
  const names: PlacedBox<Box>['names'][number][] = [];
  for (const entry of box.entries) {
    if (taken.size === size) break;
    const [across, down] = [Math.min(columns, spanOf(entry, column)), entry.isLarge ? 2 : 1];
    for (let cell = starts[2 * down + across] ?? 0; cell < size; cell += 1) {
      starts[2 * down + across] = cell + 1;
      const cells = [cell, cell + across - 1].flatMap((one) => [one, one + (down - 1) * columns]);
      if ((cell % columns) + across > columns || cells.some((one) => one >= size || taken.has(one))) continue;
      for (const one of cells) taken.add(one);
      names.push({ ...at(cell, across, down), entry });
      break;
    }
  }
  if (names.length < box.count && !isCut) return fill(box, { x, y, width }, columns, rowsMax, true);
  const last = Math.max(-1, ...taken) + Number(isCut);
  const height = sizes.head + (Math.floor(last / columns) + 1) * sizes.row + 7;
  return { box, x, y, width, height, names, more: isCut ? at(last) : null };
}

/** The boxes of a line have one height, and fill its width. */
export function placeBoxes<Box extends BoxContent<Entry>>(
  boxes: readonly Box[],
  frame: Omit<Rectangle, 'height'>,
  rowsMax: number,
): { readonly placed: PlacedBox<Box>[]; readonly bottom: number } {
  let y = frame.y;
  const placed = linesOf(boxes, frame.width).flatMap((line) => {
    const shares = shareColumns(line, frame.width);
    const column = (frame.width + sizes.gap - line.length * around) / shares.reduce((a, b) => a + b);
    let x = frame.x;
    const filled = line.map((box, rank) => {
      const columns = shares[rank] ?? 1;
      const place = { x: Math.round(x), y, width: Math.round(columns * column + 2 * sizes.padding) };
      x += columns * column + around;
      return fill(box, place, columns, rowsMax);
    });
    const height = Math.max(...filled.map((one) => one.height));
    y += height + sizes.gap;
    return filled.map((one) => ({ ...one, height }));
  });
  return { placed, bottom: y - sizes.gap };
}
