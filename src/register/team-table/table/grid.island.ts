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
  RowStyleModule,
  ScrollApiModule,
  TextEditorModule,
  themeQuartz,
} from 'ag-grid-community';
import { selectionForm } from '#kit/lists/names.ts';
import { setSelection } from '#kit/lists/selection.island.ts';
import { button, element } from './element.island.ts';
import { faultList } from './faults.island.ts';
import type { GridAnswer, GridPage } from './grid.rules.ts';
import { showsSummaries } from './grid-columns.island.ts';
import { GridHeadings } from './grid-headings.island.ts';
import { fill, type GridWords } from './grid-words.rules.ts';
import { Jumps } from './navigation/jumps.island.ts';
import { keepFocusInMovedRow } from './navigation/moved-row.island.ts';
import { RowSpeech } from './navigation/row-speech.island.ts';
import {
  fetchPageAgain,
  foldedGroups,
  openKey,
  readPage,
  tableWidths,
  viewWith,
  visit,
} from './page.island.ts';
import { CellRange } from './range.island.ts';
import type { Section } from './sections.rules.ts';
import { Sheet, type SheetRow } from './sheet.island.ts';
import { Ticks, tickColumn } from './ticks.island.ts';
import { UnsentCells } from './unsent/cells.island.ts';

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
  RowStyleModule,
  ScrollApiModule,
  TextEditorModule,
];

const theme = themeQuartz.withParams({
  accentColor: 'var(--focus)',
  backgroundColor: 'var(--sheet)',
  foregroundColor: 'var(--ink)',
  borderColor: 'color-mix(in srgb, var(--line) 65%, var(--sheet))',
  headerBackgroundColor: 'var(--paper)',
  headerColumnBorder: true,
  headerColumnResizeHandleColor: 'transparent',
  rowHoverColor: 'color-mix(in srgb, var(--ink) 4%, transparent)',
  browserColorScheme: 'inherit',
  fontFamily: 'inherit',
  fontSize: 14,
  headerFontWeight: 600,
  cellHorizontalPadding: 8,
  columnBorder: true,
  wrapperBorderRadius: 6,
});

const settings: GridOptions<SheetRow> = {
  theme,
  getRowId: ({ data }) => data.localId,
  defaultColDef: { cellDataType: false },
  rowHeight: 32,
  headerHeight: 32,
  rowBuffer: 5,
  animateRows: false,
  // It would restyle every cell twice at each sort.
  suppressColumnMoveAnimation: true,
  ensureDomOrder: true,
  suppressDragLeaveHidesColumns: true,
  suppressMultiSort: true,
  suppressScrollOnNewData: true,
  suppressNoRowsOverlay: true,
  stopEditingWhenCellsLoseFocus: true,
  enterNavigatesVerticallyAfterEdit: true,
  // Tab goes to the next cell while one is being edited, and otherwise leaves the grid.
  tabToNextCell: ({ editing, nextCellPosition }) => (editing && nextCellPosition) || false,
  tabToNextHeader: () => false,
};

let current: ActorGrid | null = null;

/** Called each time the page is drawn. The grid of the same list stays, and takes the new rows. */
export function showGrid(root: HTMLElement | null): void {
  const page = root && readPage(root);
  const listOf = (one: GridPage<GridWords>): string =>
    `${one.addresses.save} ${one.addresses.view.split('?')[0]}`;
  if (root && page && current && listOf(current.sheet.page) === listOf(page)) {
    current.follow(root, page);
    return;
  }
  current?.close();
  current = root && page && new ActorGrid(root, page);
}

class ActorGrid {
  readonly sheet: Sheet;
  readonly words: GridWords;
  #root: HTMLElement;
  readonly #api: GridApi<SheetRow>;
  readonly #range: CellRange | undefined;
  readonly #headings: GridHeadings;
  readonly #ticks: Ticks;
  readonly #speech: RowSpeech;
  readonly #unsent: UnsentCells;
  readonly #undo: HTMLButtonElement;
  readonly #status = element('p', { role: 'status' });
  readonly #box = element('div', { className: 'grid-box' });
  readonly #frame = element('div', { id: 'grid-frame', className: 'grid-frame' });
  readonly #faults = element('div', { className: 'grid-faults', role: 'alert' });
  readonly #closing = new AbortController();
  /** Puts the scroll and the focus back, once the frame is in the page that replaced its own. */
  #restore: (() => void) | null = null;
  /** What is above the grid may take more lines, as when the panel opens. The grid still ends with the window. */
  readonly #sizes = new ResizeObserver(() =>
    requestAnimationFrame(() => {
      const top = Math.round(this.#frame.getBoundingClientRect().top + scrollY);
      this.#frame.style.setProperty('--grid-top', `${top}px`);
    }),
  );
  #openKey: string | null = null;
  #followTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(root: HTMLElement, page: GridPage<GridWords>) {
    const { words } = page;
    const sheet = new Sheet(page, foldedGroups(), this);
    this.#root = root;
    this.sheet = sheet;
    this.words = words;
    this.#unsent = new UnsentCells(sheet);
    this.#headings = new GridHeadings(this, () => this.#api);
    this.#ticks = new Ticks(
      sheet,
      () => this.#drawTicks(),
      (message) => this.say(message),
    );
    this.#undo = button(words.undo, () => {
      sheet.undo();
      this.#focus(this.#api.getFocusedCell()?.rowIndex ?? 0, 'name');
    });
    const add = page.canAddRows ? [button(words.addRow, () => this.#addRow())] : [];
    const bar = element('div', { className: 'grid-bar' }, ...add, this.#status, this.#undo);
    this.#frame.append(this.#box, this.#faults, bar);
    this.#sayHint();
    this.#takeUndo();
    const columnDefs = [
      this.#ticks.definition(words),
      ...this.#headings.definitions(tableWidths(root, page)),
    ];
    this.#place();
    const height = showsSummaries(page) ? { rowHeight: 48 } : {};
    const api = createGrid(this.#box, { ...settings, ...height, ...this.#events(), columnDefs }, { modules });
    api.setGridAriaProperty('label', words.label);
    api.setGridAriaProperty('description', words.keys);
    api.setGridAriaProperty('multiselectable', 'true');
    this.#box.dataset['keepsFocusVisible'] = '';
    this.#api = api;
    this.#countRows();
    new MutationObserver(() => this.#countRows()).observe(this.#box, {
      subtree: true,
      attributeFilter: ['aria-rowcount'],
    });
    this.#box.addEventListener('keydown', (event) => this.#press(event), true);
    const say = (message: string): void => this.say(message);
    const parts = { api, box: this.#box, sheet, words, say, columns: () => this.#headings.columns };
    this.#range = new CellRange(parts, this.#closing.signal);
    // After the range, which must see Shift first.
    new Jumps({ ...parts, focus: (row, column) => this.#focus(row, column) });
    this.#speech = new RowSpeech({ api, sheet, isTicked: (row) => this.isTicked(row) });
    keepFocusInMovedRow(this.#box);
    this.#watchPage();
    this.#watchList();
  }

  #events(): GridOptions<SheetRow> {
    const ready = (): void => {
      this.#root.dataset['state'] = 'ready';
      void this.sheet.load(this.#unsent.open());
      this.changed([]);
      this.#showOpenRow();
      void this.sheet.load(this.#api.getLastDisplayedRowIndex() + 5);
    };
    return {
      localeText: this.words,
      rowData: this.sheet.rows,
      rowClassRules: {
        'grid-group-row': ({ data }) => data?.heads !== undefined,
        'grid-open': ({ data }) => data?.saved?.key === openKey(),
        'grid-ticked': ({ data }) => this.#ticks.has(data),
      },
      processRowPostCreate: ({ eRow, node: { data } }) => {
        if (data?.saved) eRow.ariaSelected = String(this.#ticks.has(data));
      },
      // The page's own table stays until these rows are drawn over it.
      onFirstDataRendered: ready,
      onGridReady: () => this.sheet.rows.length === 0 && ready(),
      onCellEditingStarted: ({ colDef }) =>
        this.#box
          .querySelector('.ag-cell-inline-editing input')
          ?.setAttribute('aria-label', colDef.headerName ?? ''),
      // The list of faults takes room from the rows, and must not hide the focus.
      onGridSizeChanged: ({ api }) => {
        const focused = document.activeElement?.matches('.ag-cell') && api.getFocusedCell();
        if (focused) api.ensureIndexVisible(focused.rowIndex);
      },
      onBodyScroll: ({ api }) => void this.sheet.load(api.getLastDisplayedRowIndex() + 25),
      onColumnResized: ({ finished, source, columns }) => {
        if (finished && source.startsWith('ui'))
          this.#headings.remember(columns?.map((one) => one.getColId()));
      },
      onColumnMoved: ({ finished, source }) =>
        finished && source.startsWith('ui') && this.#headings.remember(),
    };
  }

  /** Asks before unsaved cells are left, and notes where the reader was before the page is drawn again. */
  #watchPage(): void {
    const { signal } = this.#closing;
    const viewOf = (address: string): string => viewWith({ fiche: [] }, address);
    const guard = (event: Event): void => {
      const { url } = (event as CustomEvent<{ url?: string } | undefined>).detail ?? {};
      if (this.sheet.unsaved().length === 0 || (url && viewOf(url) === viewOf(location.href))) return;
      if (event.type === 'beforeunload' || !confirm(this.words.leave)) event.preventDefault();
    };
    const notePlace = (): void => {
      const focused = this.#frame.contains(document.activeElement) ? document.activeElement : null;
      const scrolled = [...this.#box.querySelectorAll('[class*=viewport]')].map(
        (one) => [one, one.scrollLeft, one.scrollTop] as const,
      );
      this.#restore = () => {
        for (const [one, left, top] of scrolled) one.scrollTo(left, top);
        if (focused instanceof HTMLElement && document.activeElement === document.body)
          focused.focus({ preventScroll: true });
      };
    };
    addEventListener('beforeunload', guard, { signal });
    document.addEventListener('turbo:before-visit', guard, { signal });
    document.addEventListener('turbo:before-render', notePlace, { signal });
    // The page is drawn again without the mark that shows the grid, which would be hidden and laid out anew.
    const keepShown = (event: Event): void => {
      const { attributeName } = (event as CustomEvent<{ attributeName: string }>).detail;
      if (event.target === this.#root && attributeName === 'data-state') event.preventDefault();
    };
    document.addEventListener('turbo:before-morph-attribute', keepShown, { signal });
    this.#frame.addEventListener('turbo:before-morph-element', (event) => event.preventDefault());
  }

  /** Follows the side panel, and the selection bar's own controls. */
  #watchList(): void {
    const { signal } = this.#closing;
    const onBar = ({ type, target }: Event): void => {
      const control = target as HTMLInputElement;
      if (control.id === 'list-all') this.#ticks.setAll(control.checked);
      if (type !== 'reset' || control.id !== selectionForm) return;
      this.#ticks.setAll(false);
      this.#focus(this.#api.getFocusedCell()?.rowIndex ?? 0, tickColumn);
    };
    const onClosed = (event: Event): void => {
      const rank = this.#rankOf((event as CustomEvent<{ key: string }>).detail.key);
      event.preventDefault();
      this.#markRows();
      this.#focus(Math.max(0, rank), this.#api.getFocusedCell()?.column.getColId() ?? 'name');
    };
    for (const name of ['change', 'reset']) document.addEventListener(name, onBar, { signal });
    document.addEventListener('list:panel-closed', onClosed, { signal });
    document.addEventListener('turbo:frame-load', () => this.#showOpenRow(), { signal });
  }

  #rankOf(key: string | null): number {
    return this.sheet.rows.findIndex((row) => row.saved?.key === key);
  }

  #showOpenRow(): void {
    const [key, before] = [openKey(), this.#openKey];
    this.#openKey = key;
    this.#markRows();
    if (key !== before && this.#rankOf(key) >= 0) this.#api.ensureIndexVisible(this.#rankOf(key));
  }

  #place(): void {
    const slot = this.#root.querySelector('#grid-frame');
    if (slot !== this.#frame) slot?.replaceWith(this.#frame);
    this.#sizes.disconnect();
    this.#sizes.observe(document.body);
  }

  close(): void {
    this.#closing.abort();
    this.#sizes.disconnect();
    clearTimeout(this.#followTimer);
    this.#api.destroy();
    this.#frame.remove();
  }

  /** Takes the rows that came with the page just drawn. */
  follow(root: HTMLElement, page: GridPage<GridWords>): void {
    const [api, before] = [this.#api, this.sheet.page];
    this.#root = root;
    root.dataset['state'] = 'ready';
    this.#place();
    this.#restore?.();
    this.#restore = null;
    const hasUndo = this.#takeUndo();
    const isSameView = page.addresses.rows === before.addresses.rows;
    const shapeOf = ({ total, columns }: GridPage<GridWords>): string =>
      `${total} ${columns.map((one) => one.id)}`;
    if (isSameView && shapeOf(page) === shapeOf(before)) {
      this.sheet.update(page);
      if (hasUndo || /[?&](?:modification|fait)=/.test(location.search)) this.sheet.readAgain();
    } else {
      api.stopEditing(true);
      // Before the new rows come, which the scroll would lay out half drawn.
      if (!isSameView && this.sheet.rows.length > 0) api.ensureIndexVisible(0);
      this.sheet.reset(page, foldedGroups());
      void this.sheet.load(this.#unsent.open());
      this.#ticks.setAll(false);
      this.#range?.clear();
      this.#sayHint();
      this.changed(this.sheet.rows);
    }
    if (JSON.stringify(page.columns) !== JSON.stringify(before.columns)) this.#drawColumns();
    else if (!isSameView) this.#headings.showSort();
    const added = page.columns.filter(({ id }) => !before.columns.some((one) => one.id === id));
    if (added.length === 1) api.ensureColumnVisible(added[0]?.id ?? '');
    this.#drawTicks();
    this.#showOpenRow();
    void this.sheet.load(api.getLastDisplayedRowIndex() + 5);
  }

  #drawColumns(): void {
    const heading = document.activeElement?.closest('.ag-header-cell')?.getAttribute('col-id');
    this.#api.setGridOption('columnDefs', [
      this.#ticks.definition(this.words),
      ...this.#headings.definitions(new Map()),
    ]);
    if (heading) this.#api.setFocusedHeader(this.#api.getColumn(heading) ? heading : 'name');
  }

  /** Ctrl+Z also undoes the change that the page's notice names. */
  #takeUndo(): boolean {
    const address = this.#root.querySelector<HTMLElement>('[data-change]')?.dataset['change'];
    const isNew = address !== undefined && !this.sheet.undos.includes(address);
    if (isNew) this.sheet.undos.push(address);
    return isNew;
  }

  #press(event: KeyboardEvent): void {
    const { key, altKey, shiftKey } = event;
    const cell = (event.target as Element).closest('.ag-cell');
    const row = this.sheet.rows[this.#api.getFocusedCell()?.rowIndex ?? -1];
    if (!cell || !row || this.#api.getEditingCells().length > 0) return;
    const link = key === 'Enter' && altKey && cell.querySelector('a');
    if (row.heads && (key === 'Enter' || key === ' ')) this.toggleGroup(row.heads);
    else if (link) link.click();
    else if (row.saved && ((key === 'Enter' && altKey) || (key === ' ' && shiftKey)))
      visit(this.panelAddress(row.saved.key), 'panel');
    else if (row.saved && (key === ' ' || (key === 'Enter' && cell.getAttribute('col-id') === tickColumn)))
      this.#ticks.toggle(row);
    else return;
    event.preventDefault();
    event.stopImmediatePropagation();
  }

  #addRow(): void {
    const { sheet } = this;
    const isAtEnd = sheet.isComplete;
    if (!isAtEnd) sheet.insert(0, 1);
    this.changed([]);
    this.#focus(
      isAtEnd ? sheet.rows.length - 1 : sheet.rows.findIndex((row) => !row.saved && !row.heads),
      'name',
    );
  }

  /** The grid reads a row's classes again only when it is given the row, and then draws all its cells. */
  #markRows(): void {
    const key = openKey();
    const marked = new Set(
      [...this.#box.querySelectorAll('.grid-open, .grid-ticked')].map((row) => row.getAttribute('row-index')),
    );
    for (const node of this.#api.getRenderedNodes()) {
      const { data, rowIndex } = node;
      if (data && (marked.has(String(rowIndex)) || data.saved?.key === key || this.#ticks.has(data)))
        node.updateData(data);
    }
  }

  #drawTicks(): void {
    const { keys, isAll } = this.#ticks;
    this.#ticks.drawIn(this.#box);
    this.#markRows();
    setSelection(isAll ? [] : keys, isAll);
  }

  /** Each time it draws, the grid counts only the rows read so far. The row of headings counts too. */
  #countRows(): void {
    const [grid, count] = [this.#box.querySelector('[aria-rowcount]'), String(this.sheet.rowCount + 1)];
    if (grid && grid.ariaRowCount !== count) grid.ariaRowCount = count;
  }

  isTicked(row: SheetRow | undefined): boolean {
    return this.#ticks.has(row);
  }

  isInRange(row: number, column: string): boolean {
    return this.#range?.has(row, column) ?? false;
  }

  panelAddress(key: string): string {
    return viewWith({ fiche: [key] });
  }

  toggleGroup(section: Section<SheetRow>): void {
    history.replaceState(history.state, '', viewWith({ replie: this.sheet.toggle(section) }));
    this.#range?.clear();
    if (section.group)
      this.say(
        fill(section.isFolded ? this.words.folded : this.words.unfolded, { name: section.group.label }),
      );
    this.#focus(
      this.sheet.rows.findIndex((row) => row.heads === section),
      'name',
    );
    void this.sheet.load(this.#api.getLastDisplayedRowIndex() + 40);
  }

  say(message: string, canUndo = false): void {
    this.#status.textContent = message;
    this.#undo.hidden = !canUndo;
  }

  /** It would take three lines of a phone. */
  #sayHint(): void {
    this.say(innerWidth >= 768 ? this.words.hint : '');
  }

  changed(rows: readonly SheetRow[]): void {
    const api = this.#api;
    const restored = this.#unsent.update();
    if (api.isDestroyed()) return;
    if (api.getGridOption('rowData') !== this.sheet.rows) api.setGridOption('rowData', this.sheet.rows);
    this.#countRows();
    const rowNodes = [...new Set([...rows, ...restored])].flatMap((row) => api.getRowNode(row.localId) ?? []);
    if (rowNodes.length > 0) api.refreshCells({ rowNodes, force: true });
    const faults = faultList(this.sheet, this.sheet.page.columns, this.words, (row, id) =>
      this.#focus(row, id),
    );
    // An alert that is drawn again is read out again.
    if (faults.map((one) => one.textContent).join('') !== this.#faults.textContent)
      this.#faults.replaceChildren(...faults);
  }

  answered(answer: GridAnswer): void {
    if (this.#api.isDestroyed()) return;
    this.say(answer.message, answer.undo !== null);
    if (answer.link) this.#status.append(' ', Object.assign(document.createElement('a'), answer.link));
    this.#root.querySelector('[data-change]')?.remove();
    if (answer.needsReload) visit(location.href);
    const { total, groups } = this.sheet.page;
    const isCountOff =
      answer.removed?.length || this.sheet.loaded.some((row) => row.saved && !row.localId.startsWith('row '));
    if (
      isCountOff ||
      total === 0 ||
      openKey() !== null ||
      groups.length > 0 ||
      this.#root.querySelector('#member-totals')
    )
      this.#followServer();
  }

  cellSaved(row: SheetRow, column: string): void {
    if (!this.#api.isDestroyed()) this.#speech.saved(row, column);
  }

  choicesAdded(): void {
    this.#followServer();
  }

  /** After an edit, takes from the server what depends on it: the count, the sums, the choices and the side panel. */
  #followServer(): void {
    clearTimeout(this.#followTimer);
    this.#followTimer = setTimeout(async () => {
      const before = this.sheet.page;
      const page = await fetchPageAgain(this.#root, () => this.sheet.page === before);
      if (!page || this.#api.isDestroyed()) return;
      // Its cells may be older than an edit made meanwhile.
      this.sheet.update(page, { withCells: false });
      if (JSON.stringify(page.columns) !== JSON.stringify(before.columns))
        this.#api.refreshCells({ force: true });
      this.#drawTicks();
    }, 100);
  }

  #focus(row: number, column: string): void {
    if (row < 0) return;
    this.#api.ensureIndexVisible(row);
    this.#api.ensureColumnVisible(column);
    this.#api.setFocusedCell(row, column);
  }
}
