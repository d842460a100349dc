// Home and End, as in a spreadsheet. AG Grid leaves Ctrl+End to the browser, and its last row is only the last one read so far.
import type { GridApi } from 'ag-grid-community';
import type { GridColumn } from '../grid.rules.ts';
import type { Sheet, SheetRow } from '../sheet.island.ts';

interface Parts {
  readonly api: GridApi<SheetRow>;
  readonly box: HTMLElement;
  readonly sheet: Sheet;
  /** In the order shown. */
  columns(): readonly GridColumn[];
  focus(row: number, column: string): void;
  say(message: string): void;
}

/** A long list is read in steps, so that another key can stop it. */
const rowsPerStep = 2500;

export class Jumps {
  readonly #parts: Parts;
  /** The key that waits for the last rows. */
  #waiting: KeyboardEvent | null = null;

  constructor(parts: Parts) {
    this.#parts = parts;
    parts.box.addEventListener('keydown', (event) => this.#press(event), true);
    parts.box.addEventListener('pointerdown', () => {
      this.#waiting = null;
    });
  }

  #press(event: KeyboardEvent): void {
    const { api, columns } = this.#parts;
    const { key } = event;
    const target = event.target as Element;
    const hasControl = event.ctrlKey || event.metaKey;
    this.#waiting = null;
    if (event.altKey || api.getEditingCells().length > 0) return;
    const cell = target.closest('.ag-cell') && api.getFocusedCell();
    if (!cell && !(hasControl && target.closest('.ag-header-cell'))) return;
    const row = cell && !hasControl ? cell.rowIndex : 0;
    const last = columns().at(-1)?.id ?? 'name';
    if (key === 'Home') this.#go(row, 'name');
    else if (key === 'End' && !hasControl) this.#go(row, last);
    else if (key === 'End') void this.#goToLastRow(event, last);
    else if (key === 'ArrowDown' && hasControl && cell) void this.#goToLastRow(event, cell.column.getColId());
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  async #goToLastRow(event: KeyboardEvent, column: string): Promise<void> {
    const { api, box, sheet, say } = this.#parts;
    const isWanted = (): boolean =>
      this.#waiting === event && !api.isDestroyed() && box.contains(document.activeElement);
    this.#waiting = event;
    if (!sheet.isComplete) {
      say(sheet.page.words.loading);
      while (!sheet.isComplete && isWanted())
        if (!(await sheet.load(sheet.rows.length + rowsPerStep))) return;
      say('');
    }
    const row = sheet.rows.findLastIndex((one) => one.saved || one.heads || one.entries.size > 0);
    if (isWanted()) this.#go(Math.max(0, row), column);
  }

  #go(row: number, column: string): void {
    const { box, focus } = this.#parts;
    focus(row, column);
    // In a low window the page scrolls too.
    requestAnimationFrame(() =>
      box.querySelector('.ag-cell:focus')?.scrollIntoView({ block: 'nearest', inline: 'nearest' }),
    );
  }
}
