// The grid's first column: a tick box for each row, named after it.
import type { ColDef, ICellRendererParams } from 'ag-grid-community';
import { selectionText } from '#kit/lists/selection.island.ts';
import { element } from './element.island.ts';
import { fill, type GridWords } from './grid-words.rules.ts';
import { Heading } from './header.island.ts';
import { type Sheet, type SheetRow, textAt } from './sheet.island.ts';

export const tickColumn = 'tick';

export class Ticks {
  /** Every row that the filters keep is meant, even those not read yet. */
  isAll = false;
  #keys = new Set<string>();
  #last: SheetRow | null = null;
  readonly #sheet: Sheet;
  readonly #changed: () => void;
  readonly #say: (message: string) => void;
  readonly #all = element('input', {
    type: 'checkbox',
    tabIndex: -1,
    onchange: () => this.#toggleAll(),
  });

  constructor(sheet: Sheet, changed: () => void, say: (message: string) => void) {
    this.#sheet = sheet;
    this.#changed = changed;
    this.#say = say;
  }

  get keys(): string[] {
    return this.#sheet.loaded.flatMap((row) => (this.has(row) && row.saved?.key) || []);
  }

  has(row: SheetRow | undefined): boolean {
    return row?.saved ? this.isAll || this.#keys.has(row.saved.key) : false;
  }

  setAll(isTicked: boolean): void {
    this.isAll = isTicked;
    this.#keys.clear();
    this.#draw();
  }

  #toggleAll(): void {
    this.setAll(!this.isAll);
    this.#say(selectionText(this.isAll ? this.#sheet.page.total : 0));
  }

  /** With Shift, the rows since the last one ticked follow. */
  toggle(row: SheetRow | undefined, extend = false): void {
    if (!row?.saved) return;
    const { rows } = this.#sheet;
    const [from, to] = [
      rows.indexOf(extend && this.#last && rows.includes(this.#last) ? this.#last : row),
      rows.indexOf(row),
    ];
    const isTicked = !this.has(row);
    this.#keys = new Set(this.keys);
    this.isAll = false;
    this.#last = row;
    for (const { saved } of rows.slice(Math.min(from, to), Math.max(from, to) + 1))
      if (saved) this.#keys[isTicked ? 'add' : 'delete'](saved.key);
    this.#draw();
    const { ticked, unticked } = this.#sheet.page.words;
    const said = fill(isTicked ? ticked : unticked, { name: textAt(row, 'name') });
    this.#say(`${said} ${selectionText(this.keys.length)}`);
  }

  #draw(): void {
    this.#all.checked = this.isAll;
    this.#all.indeterminate = this.#keys.size > 0;
    this.#changed();
  }

  /** Its boxes are updated in place, so that the one that has the focus keeps it. */
  drawIn(box: HTMLElement): void {
    for (const input of box.querySelectorAll<HTMLInputElement>('.ag-cell .grid-tick input')) {
      const row = input.closest('.ag-row');
      input.checked = this.isAll || this.#keys.has(input.value);
      row?.setAttribute('aria-selected', String(input.checked));
      // A screen reader says the state of the cell that has the focus, not that of its row.
      for (const cell of row?.querySelectorAll('.ag-cell') ?? [])
        cell.ariaSelected = input.checked ? 'true' : null;
    }
  }

  definition(words: GridWords): ColDef<SheetRow> {
    this.#all.ariaLabel = words.tickAll;
    return {
      colId: tickColumn,
      headerName: words.selection,
      width: 36,
      minWidth: 36,
      pinned: 'left',
      lockPosition: 'left',
      sortable: false,
      resizable: false,
      headerComponent: Heading,
      headerComponentParams: {
        content: () => element('label', { className: 'grid-tick table-select' }, this.#all),
      },
      suppressHeaderKeyboardEvent: ({ event }) => {
        if (event.key !== ' ' && event.key !== 'Enter') return false;
        event.preventDefault();
        this.#toggleAll();
        return true;
      },
      cellRenderer: ({ data, eGridCell }: ICellRendererParams<SheetRow>) => {
        eGridCell.ariaSelected = this.has(data) ? 'true' : null;
        if (!data?.saved) return '';
        const box = element('input', {
          type: 'checkbox',
          tabIndex: -1,
          value: data.saved.key,
          checked: this.has(data),
          ariaLabel: fill(words.tick, { name: textAt(data, 'name') }),
          onclick: (event) => this.toggle(data, event.shiftKey),
        });
        return element('label', { className: 'grid-tick table-select' }, box);
      },
    };
  }
}
