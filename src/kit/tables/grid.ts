import { type CellUnit, noNotes, type Sheet, SheetFault, type SheetRow, sheetLimits } from './sheet.ts';

/** What the workbooks of one file may still put in memory. A few bytes can declare millions of repeated or merged cells. */
export class Budget {
  readonly rowsMax: number;
  #cells: number = sheetLimits.cells;
  #characters: number = sheetLimits.expandedBytes;

  constructor(rowsMax: number) {
    this.rowsMax = Math.min(rowsMax, 1_048_576);
  }

  spend(cells: number, characters = 0): void {
    this.#cells -= cells;
    this.#characters -= characters;
    if (this.#cells < 0) throw new SheetFault('SHEET_TOO_MANY_CELLS');
    if (this.#characters < 0) throw new SheetFault('SHEET_ZIP_TOO_LARGE');
  }
}

export interface CellValue {
  readonly text: string;
  readonly isDecimal?: boolean;
  readonly unit?: CellUnit;
}

/** Lines count from 1 and columns from 0; both ends are included. */
export interface Range {
  readonly top: number;
  readonly bottom: number;
  readonly column: number;
}

interface GridRow {
  readonly line: number;
  readonly cells: string[];
  decimals?: number[];
  links?: Record<number, string>;
  units?: Record<number, CellUnit>;
  hidden?: boolean;
}

/** A row or a link takes about as much memory as this many cells. */
const objectCost = 10;

/** The cells of one sheet of a workbook, within the limits. */
export class Grid {
  readonly name: string;
  readonly #budget: Budget;
  readonly #rows = new Map<number, GridRow>();
  readonly #merged: Range[] = [];
  #lastLine = 0;

  constructor(name: string, budget: Budget) {
    this.name = storable(name);
    this.#budget = budget;
  }

  set(line: number, column: number, value: CellValue): void {
    const text = storable(value.text);
    if (text === '') return;
    if (!Number.isInteger(line) || line < 1 || line > 2 ** 30) throw new SheetFault('SHEET_WORKBOOK_DAMAGED');
    if (column >= sheetLimits.columns)
      throw new SheetFault('SHEET_TOO_MANY_COLUMNS', { sheet: this.name, line });
    if (text.length > sheetLimits.cellLength)
      throw new SheetFault('SHEET_CELL_TOO_LONG', { sheet: this.name, line, column: column + 1 });
    const row = this.#rows.get(line) ?? this.#add(line);
    this.#budget.spend(Math.max(1, column + 1 - row.cells.length) + (value.isDecimal ? 1 : 0), text.length);
    while (row.cells.length < column) row.cells.push('');
    row.cells[column] = text;
    if (value.unit) {
      this.#budget.spend(1);
      row.units ??= {};
      row.units[column] = value.unit;
    }
    if (!value.isDecimal) return;
    row.decimals ??= [];
    row.decimals.push(column);
  }

  /** Marks rows as hidden, once their cells are set. */
  hide(top: number, bottom: number): void {
    for (const row of this.#rowsIn({ top, bottom, column: 0 })) row.hidden = true;
  }

  link(range: Range, target: string): void {
    const text = storable(target);
    if (text === '' || text.length > sheetLimits.cellLength) return;
    for (const row of this.#rowsIn(range)) {
      this.#budget.spend(objectCost, text.length);
      row.links ??= {};
      row.links[range.column] = text;
    }
  }

  /** Cells merged downwards give their value to each row. Merged sideways they stay one cell, as a title should. */
  merge(range: Range): void {
    this.#budget.spend(objectCost);
    if (range.bottom > range.top) this.#merged.push(range);
  }

  /** The rows in order, once every cell is set. */
  finish(): readonly SheetRow[] {
    for (const range of this.#merged.splice(0)) {
      const top = this.#rows.get(range.top);
      const value = {
        text: top?.cells[range.column] ?? '',
        isDecimal: top?.decimals?.includes(range.column),
        unit: top?.units?.[range.column],
      };
      for (const row of this.#rowsIn({ ...range, top: range.top + 1 }))
        this.set(row.line, range.column, value);
    }
    return [...this.#rows.values()].sort((a, b) => a.line - b.line);
  }

  #add(line: number): GridRow {
    if (this.#rows.size >= this.#budget.rowsMax)
      throw new SheetFault('SHEET_TOO_MANY_ROWS', { sheet: this.name, line });
    this.#budget.spend(objectCost);
    const row = { line, cells: [] };
    this.#rows.set(line, row);
    this.#lastLine = Math.max(this.#lastLine, line);
    return row;
  }

  *#rowsIn({ top, bottom }: Range): Generator<GridRow, void, undefined> {
    const last = Math.min(bottom, this.#lastLine);
    this.#budget.spend(Math.max(0, last - top));
    for (let line = top; line <= last; line += 1) {
      const row = this.#rows.get(line);
      if (row !== undefined) yield row;
    }
  }
}

/** PostgreSQL refuses NUL and lone surrogates. */
function storable(text: string): string {
  return text.replaceAll('\u0000', '').replace(/\r\n?/g, '\n').toWellFormed().trim();
}

/** A sheet whose cells are read once, when they are first asked for. */
export function gridSheet(name: string, hidden: boolean, read: () => Promise<Grid>): Sheet {
  let rows: Promise<readonly SheetRow[]> | undefined;
  return {
    name: storable(name),
    hidden,
    notes: noNotes,
    async *rows() {
      rows ??= read().then((grid) => grid.finish());
      yield* await rows;
    },
  };
}

/** A number at the 15 digits that spreadsheets show: 0.1 + 0.2 is 0.3. */
export function numberCell(value: number): CellValue {
  if (Number.isSafeInteger(value)) return { text: String(value) };
  const text = String(Number(value.toPrecision(15)));
  return { text, isDecimal: text.includes('.') };
}

export function percentCell(value: number): CellValue {
  const { text, isDecimal } = numberCell(value * 100);
  return { text: `${text}%`, isDecimal };
}

/** `2012-03-04`, followed by the time unless it is midnight. */
export function dateCell(iso: string): CellValue {
  return { text: iso.slice(0, 19).replace('T00:00:00', '').replace('T', ' ') };
}
