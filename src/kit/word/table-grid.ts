// Places a table's cells on its grid, as Word does.
import { eachContent, fillOf, isDeleted } from './markup.ts';
import { refuseIf } from './model.ts';
import type { Item, Place, Reading } from './reading.ts';
import { type Chain, isOn } from './styles.ts';
import { child, childrenNamed, descendants, integer, valueAt, type Xml } from './xml.ts';

const cellsMax = 10_000;

export interface GridCell {
  readonly items: Item[];
  /** Its own colour, as `fillOf` gives it. Undefined for white. */
  readonly fill: string | undefined;
  /** The lines of the grid on its left and on its right. */
  readonly start: number;
  end: number;
  rowspan: number;
}

export interface GridRow {
  /** Those that start in this row. */
  readonly cells: GridCell[];
  /** Those too that reach it from above. */
  readonly covering: GridCell[];
  readonly isHeader: boolean;
}

export type CellReader = (cell: Xml, place: Place) => Item[];

export function readGrid(table: Xml, outer: Place, reading: Reading, readCell: CellReader): GridRow[] {
  const tableStyle = reading.styles.chain(valueAt(table, 'w:tblPr', 'w:tblStyle'));
  const fill = fillOf(child(table, 'w:tblPr', 'w:shd')) ?? (hasShading(tableStyle) ? 'any' : outer.fill);
  const hiding = hidingFormats(table, tableStyle, reading);
  const allRows = descendants(table, 'w:tr');
  const rows: GridRow[] = [];
  let count = 0;
  eachContent(table, reading, outer.tags, (row) => {
    if (row.name !== 'w:tr') return false;
    if (isDeleted(child(row, 'w:trPr'), reading)) return true;
    if (isOn(child(row, 'w:trPr', 'w:hidden'))) {
      reading.notices.add('hidden');
      return true;
    }
    const rowFill = fillOf(child(row, 'w:tblPrEx', 'w:shd')) ?? fill;
    const cells = descendants(row, 'w:tc');
    const readInStyle: CellReader = (cell, place) => {
      const isAt: Record<string, boolean> = {
        firstRow: row === allRows[0],
        lastRow: row === allRows.at(-1),
        firstCol: cell === cells[0],
        lastCol: cell === cells.at(-1),
      };
      const formats = hiding.filter(({ attributes }) => isAt[attributes['type'] ?? '']);
      return readCell(cell, { ...place, tableStyle: [...formats, ...tableStyle] });
    };
    const read = readRow(row, rows.at(-1), { ...outer, fill: rowFill }, reading, readInStyle);
    count += read.covering.length;
    refuseIf(count > cellsMax, 'tableTooLarge');
    const isBlank = read.covering.every(({ items }) => items.length === 0);
    if (read.covering.length > 0 && !(isBlank && hasHiddenMarks(row))) rows.push(read);
    return true;
  });
  return rows;
}

/** The attribute of `w:tblLook` that turns each format on, and its bit in the older `val`. */
const switches: ReadonlyMap<string, readonly [string, number]> = new Map([
  ['firstRow', ['firstRow', 0x20]],
  ['lastRow', ['lastRow', 0x40]],
  ['firstCol', ['firstColumn', 0x80]],
  ['lastCol', ['lastColumn', 0x100]],
]);

/** The parts of a table's style that hide its first or last row or column. One that hides other cells is reported. */
function hidingFormats(table: Xml, style: Chain, { notices }: Reading): Xml[] {
  const look = child(table, 'w:tblPr', 'w:tblLook')?.attributes ?? {};
  const formats = style
    .flatMap((one) => childrenNamed(one, 'w:tblStylePr'))
    .filter((one) => isOn(child(one, 'w:rPr', 'w:vanish')));
  return formats.filter(({ attributes }) => {
    const [name, bit = 0] = switches.get(attributes['type'] ?? '') ?? [];
    if (!name) notices.add('unknown');
    const written = look[name ?? ''];
    return written ? /^(1|true|on)$/.test(written) : (Number.parseInt(look['val'] ?? '04A0', 16) & bit) > 0;
  });
}

function hasShading(style: Chain): boolean {
  return style.some((one) => descendants(one, 'w:shd').some(fillOf));
}

function hasHiddenMarks(row: Xml): boolean {
  return descendants(row, 'w:p').every((paragraph) => isOn(child(paragraph, 'w:pPr', 'w:rPr', 'w:vanish')));
}

function readRow(
  row: Xml,
  above: GridRow | undefined,
  place: Place,
  reading: Reading,
  readCell: CellReader,
): GridRow {
  const read: GridRow = { cells: [], covering: [], isHeader: isOn(child(row, 'w:trPr', 'w:tblHeader')) };
  let end = Math.max(0, integer(valueAt(row, 'w:trPr', 'w:gridBefore')) ?? 0);
  eachContent(row, reading, place.tags, (element) => {
    if (element.name !== 'w:tc') return false;
    refuseIf(read.covering.length > 100, 'tableTooLarge');
    const properties = child(element, 'w:tcPr');
    const continues = (name: string): boolean =>
      child(properties, name) !== undefined && valueAt(properties, name) !== 'restart';
    const start = end;
    end += Math.max(1, integer(valueAt(properties, 'w:gridSpan')) ?? 1);
    const fill = fillOf(child(properties, 'w:shd'));
    const left = continues('w:hMerge') ? read.covering.at(-1) : undefined;
    const upper = continues('w:vMerge') ? above?.covering.find((one) => one.start === start) : undefined;
    const isMergedDown = upper && (upper.end === end || child(properties, 'w:hMerge'));
    if (left || isMergedDown) {
      // Word shows only the first of the cells that are merged.
      if (
        descendants(element, 'w:r').some((run) => child(run, 'w:t')?.text.trim() || child(run, 'w:drawing'))
      )
        reading.notices.add('hidden');
      if (left) left.end = Math.max(left.end, end);
      else if (upper) {
        upper.rowspan += 1;
        read.covering.push(upper);
      }
      return true;
    }
    const items = isDeleted(properties, reading)
      ? []
      : readCell(element, { ...place, fill: fill ?? place.fill });
    const cell = { items, fill: fill === 'FFFFFF' ? undefined : fill, start, end, rowspan: 1 };
    read.cells.push(cell);
    read.covering.push(cell);
    return true;
  });
  return read;
}
