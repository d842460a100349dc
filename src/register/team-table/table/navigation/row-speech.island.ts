// Says which organisation the focus is on, and what was saved. Orca reads neither a row's header nor its tick.
import type { GridApi } from 'ag-grid-community';
import { announce } from '#kit/ui/announce.island.ts';
import { fill } from '../grid-words.rules.ts';
import { type Sheet, type SheetRow, textAt } from '../sheet.island.ts';
import { tickColumn } from '../ticks.island.ts';

interface Parts {
  readonly api: GridApi<SheetRow>;
  readonly sheet: Sheet;
  isTicked(row: SheetRow): boolean;
}

export class RowSpeech {
  readonly #parts: Parts;
  #row: SheetRow | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
    parts.api.addEventListener('cellFocused', () => this.#followFocus());
  }

  /** After one cell was typed and saved. */
  saved(row: SheetRow, column: string): void {
    const { words, columns } = this.#parts.sheet.page;
    const change = fill(words.cellSaved, {
      name: this.#nameOf(row),
      column: columns.find((one) => one.id === column)?.head ?? '',
      value: textAt(row, column) || words.emptyCell,
    });
    const current = this.#focusedRow();
    const hasMoved = current !== undefined && current !== row;
    announce(hasMoved ? `${change} ${fill(words.nowOn, { name: this.#nameOf(current) })}` : change);
  }

  #focusedRow(): SheetRow | undefined {
    const { api, sheet } = this.#parts;
    return sheet.rows[api.getFocusedCell()?.rowIndex ?? -1];
  }

  #nameOf(row: SheetRow): string {
    return row.heads?.group?.label ?? (textAt(row, 'name') || this.#parts.sheet.page.words.newRow);
  }

  #followFocus(): void {
    const { api, sheet, isTicked } = this.#parts;
    const [left, row] = [this.#row, this.#focusedRow()];
    this.#row = row;
    // `saved` will name this row.
    const isSaving = [...(left?.entries.values() ?? [])].some(({ fault }) => fault === null);
    if (!row || row === left || isSaving) return;
    const column = api.getFocusedCell()?.column.getColId();
    const name = this.#nameOf(row);
    if (isTicked(row)) announce(fill(sheet.page.words.ticked, { name }));
    else if (column !== 'name' && column !== tickColumn) announce(name);
  }
}
