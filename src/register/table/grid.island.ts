// Turns the team's list into a grid. It is bundled apart, and fetched on that page only.
import {
  CellStyleModule,
  ClientSideRowModelApiModule,
  ClientSideRowModelModule,
  ColumnApiModule,
  CustomEditorModule,
  createGrid,
  EventApiModule,
  type GridApi,
  type GridOptions,
  LocaleModule,
  RenderApiModule,
  RowApiModule,
  RowSelectionModule,
  ScrollApiModule,
  TextEditorModule,
  themeQuartz,
} from 'ag-grid-community';
import { setSelection } from '#kit/lists/selection.island.ts';
import { button, element } from './element.island.ts';
import { faultList } from './faults.island.ts';
import type { GridAnswer, GridBlock } from './grid.rules.ts';
import { columnDefinition } from './grid-columns.island.ts';
import type { GridWords } from './grid-words.rules.ts';
import { CellRange } from './range.island.ts';
import { fetchBlock, Sheet, type SheetRow } from './sheet.island.ts';

const modules = [
  CellStyleModule,
  ClientSideRowModelApiModule,
  ClientSideRowModelModule,
  ColumnApiModule,
  CustomEditorModule,
  EventApiModule,
  LocaleModule,
  RenderApiModule,
  RowApiModule,
  RowSelectionModule,
  ScrollApiModule,
  TextEditorModule,
];

const theme = themeQuartz.withParams({
  accentColor: 'var(--focus)',
  backgroundColor: 'var(--sheet)',
  foregroundColor: 'var(--ink)',
  borderColor: 'var(--line)',
  headerBackgroundColor: 'var(--sunk)',
  checkboxUncheckedBorderColor: 'var(--line-strong)',
  browserColorScheme: 'inherit',
  fontFamily: 'inherit',
  fontSize: 15,
  headerFontWeight: 700,
  cellHorizontalPadding: 10,
  columnBorder: true,
  wrapperBorderRadius: 6,
});

/** Sorting opens another address; the focus then returns to that column's heading. */
let sortedColumn: string | null = null;

function visit(address: string): void {
  const link = element('a', { href: address, hidden: true });
  document.body.append(link);
  link.click();
  link.remove();
}

const settings: GridOptions<SheetRow> = {
  theme,
  getRowId: ({ data }) => data.localId,
  defaultColDef: { cellDataType: false },
  rowHeight: 34,
  headerHeight: 38,
  animateRows: false,
  ensureDomOrder: true,
  suppressMovableColumns: true,
  suppressMultiSort: true,
  suppressScrollOnNewData: true,
  rowSelection: { mode: 'multiRow', isRowSelectable: ({ data }) => Boolean(data?.saved) },
  selectionColumnDef: { pinned: 'left', width: 40 },
  stopEditingWhenCellsLoseFocus: true,
  enterNavigatesVerticallyAfterEdit: true,
  // Tab goes to the next cell while one is being edited, and otherwise leaves the grid.
  tabToNextCell: ({ editing, nextCellPosition }) => (editing && nextCellPosition) || false,
  tabToNextHeader: () => false,
  onSortChanged: ({ api }) => {
    const sorted = api.getColumnState().find((one) => one.sort);
    const url = new URL(location.href);
    for (const name of ['tri', 'page', 'modification']) url.searchParams.delete(name);
    if (sorted) url.searchParams.set('tri', `${sorted.sort === 'desc' ? '-' : ''}${sorted.colId}`);
    sortedColumn = sorted?.colId ?? 'name';
    visit(url.href);
  },
  onFirstDataRendered: ({ api }) => {
    if (sortedColumn) api.setFocusedHeader(sortedColumn);
    sortedColumn = null;
  },
};

export async function mountGrid(root: HTMLElement): Promise<void> {
  const first = await fetchBlock(root.dataset['grid'] ?? '', 0);
  if (root.isConnected) new ActorGrid(root, first).watchPage();
}

class ActorGrid {
  readonly #root: HTMLElement;
  readonly #first: GridBlock<GridWords>;
  readonly #sheet: Sheet;
  readonly #api: GridApi<SheetRow>;
  readonly #range: CellRange | undefined;
  readonly #undo: HTMLButtonElement;
  readonly #status = element('p', { role: 'status' });
  readonly #frame = element('div', { className: 'grid-frame' });
  readonly #faults = element('div', { className: 'grid-faults' });
  readonly #closing = new AbortController();

  constructor(root: HTMLElement, first: GridBlock<GridWords>) {
    const { words, columns } = first;
    const sheet = new Sheet(root, first, this);
    this.#root = root;
    this.#first = first;
    this.#sheet = sheet;
    const shownChange = root.querySelector<HTMLElement>('[data-change]')?.dataset['change'];
    if (shownChange) sheet.undos.push(shownChange);
    this.#undo = button(words.undo, () => {
      sheet.undo();
      this.#focus(this.#api.getFocusedCell()?.rowIndex ?? 0, 'name');
    });
    const add = button(words.addRow, () => {
      if (!sheet.isComplete) sheet.insert(0, 1);
      this.changed([]);
      this.#focus(sheet.isComplete ? sheet.rows.length - 1 : 0, 'name');
    });
    const box = element('div', { className: 'grid-box' });
    this.say(words.hint);
    this.#frame.append(
      element('div', { className: 'grid-bar' }, this.#status, this.#undo, add),
      box,
      this.#faults,
    );
    root.querySelector('.list-rows, .empty')?.before(this.#frame);
    root.dataset['state'] = 'ready';
    // The grid fills the window, and leaves room for the bulk actions below it.
    const room = innerHeight - this.#frame.getBoundingClientRect().top - scrollY - 76;
    this.#frame.style.blockSize = `${Math.max(460, room)}px`;
    const isInRange = (row: number, column: string): boolean => this.#range?.has(row, column) ?? false;
    const options: GridOptions<SheetRow> = {
      ...settings,
      localeText: words,
      rowData: sheet.rows,
      columnDefs: columns.map((one) => columnDefinition(one, words, sheet, isInRange)),
      onCellEditingStarted: ({ colDef }) =>
        box
          .querySelector('.ag-cell-inline-editing input')
          ?.setAttribute('aria-label', colDef.headerName ?? ''),
      // The list of faults takes room from the rows, and must not hide the focus.
      onGridSizeChanged: ({ api }) => {
        const focused = box.contains(document.activeElement) && api.getFocusedCell();
        if (focused) api.ensureIndexVisible(focused.rowIndex);
      },
      onBodyScroll: ({ api }) => void sheet.load(api.getLastDisplayedRowIndex() + 50),
      onSelectionChanged: ({ api }) => showSelection(api, sheet),
    };
    const api = createGrid(box, options, { modules });
    api.setGridAriaProperty('label', words.label);
    this.#api = api;
    const say = (message: string): void => this.say(message);
    this.#range = new CellRange({ api, box, sheet, columns, words, say }, this.#closing.signal);
  }

  /** Asks before unsaved cells are left, and takes the grid out of the page that Turbo keeps. */
  watchPage(): void {
    const { signal } = this.#closing;
    const guard = (event: Event): void => {
      if (this.#sheet.unsaved().length === 0) return;
      if (event.type === 'beforeunload' || !confirm(this.#first.words.leave)) event.preventDefault();
    };
    const close = (): void => {
      this.#closing.abort();
      this.#api.destroy();
      this.#frame.remove();
      delete this.#root.dataset['state'];
    };
    addEventListener('beforeunload', guard, { signal });
    document.addEventListener('turbo:before-visit', guard, { signal });
    for (const event of ['turbo:before-cache', 'turbo:before-render'])
      document.addEventListener(event, close, { signal });
  }

  say(message: string, canUndo = false): void {
    this.#status.textContent = message;
    this.#undo.hidden = !canUndo;
  }

  changed(rows: readonly SheetRow[]): void {
    const api = this.#api;
    if (api.isDestroyed()) return;
    if (api.getGridOption('rowData') !== this.#sheet.rows) api.setGridOption('rowData', this.#sheet.rows);
    const rowNodes = [...new Set(rows)].flatMap((row) => api.getRowNode(row.localId) ?? []);
    // A row that was just added can now be ticked.
    const added = rowNodes.flatMap(({ data, selectable }) => (data?.saved && !selectable ? [data] : []));
    if (added.length > 0) {
      api.applyTransaction({ update: added });
      void refreshCount(this.#root);
    }
    if (rowNodes.length > 0) api.refreshCells({ rowNodes, force: true });
    const { columns, words } = this.#first;
    this.#faults.replaceChildren(
      ...faultList(this.#sheet, columns, words, (row, id) => this.#focus(row, id)),
    );
  }

  answered(answer: GridAnswer): void {
    if (this.#api.isDestroyed()) return;
    this.say(answer.message, answer.undo !== null);
    this.#root.querySelector('[data-change]')?.remove();
    if (answer.needsReload) visit(location.href);
    else if (answer.removed?.length) void refreshCount(this.#root);
  }

  #focus(row: number, column: string): void {
    this.#api.ensureIndexVisible(row);
    this.#api.ensureColumnVisible(column);
    this.#api.setFocusedCell(row, column);
  }
}

/** Takes the list's count from the server, with its bulk actions if it was empty. */
async function refreshCount(root: HTMLElement): Promise<void> {
  const page = new DOMParser().parseFromString(await (await fetch(location.href)).text(), 'text/html');
  for (const selector of ['.results-count', '.list-selection > label > span'])
    root.querySelector(selector)?.replaceChildren(page.querySelector(selector)?.textContent ?? '');
  if (root.querySelector('.list-rows')) return;
  root.querySelector('.grid-frame')?.before(...page.querySelectorAll('.list-toolbar'));
  root.querySelector('.grid-frame')?.after(...page.querySelectorAll('.list-rows'));
}

/** Puts the ticked rows in the list's own form, whose buttons open the bulk actions. */
function showSelection(api: GridApi<SheetRow>, sheet: Sheet): void {
  const keys = api.getSelectedRows().flatMap((row) => row.saved?.key ?? []);
  const isAll = keys.length > 1 && keys.length === sheet.rows.filter((row) => row.saved).length;
  // With every row ticked, those that are not loaded yet are meant too.
  setSelection(keys, isAll && !sheet.isComplete);
}
