// What a column's heading shows and does: its order, its menu, its remembered width and place.
import type { ColDef, GridApi } from 'ag-grid-community';
import { element } from './element.island.ts';
import type { GridColumn, GridPage } from './grid.rules.ts';
import { type CellContext, columnDefinition, headText, usualWidth } from './grid-columns.island.ts';
import { fill, type GridWords } from './grid-words.rules.ts';
import { Heading, type MenuItem, openForm, openMenu } from './header.island.ts';
import { inOrder, type Layout, readLayout, withOrder } from './layout.rules.ts';
import { viewWith, visit } from './page.island.ts';
import type { SheetRow } from './sheet.island.ts';

const addColumn = 'add';

export class GridHeadings {
  readonly #context: CellContext;
  readonly #api: () => GridApi<SheetRow>;
  readonly #key = `totem.columns ${location.pathname.replace(/^\/en\//, '/')}`;
  #layout: Layout;

  constructor(context: CellContext, api: () => GridApi<SheetRow>) {
    this.#context = context;
    this.#api = api;
    this.#layout = readLayout(storage()?.getItem(this.#key) ?? null);
  }

  get #page(): GridPage<GridWords> {
    return this.#context.sheet.page;
  }

  /** In the order shown. */
  get columns(): GridColumn[] {
    const { columns } = this.#page;
    const ids = inOrder(
      columns.map((one) => one.listId),
      this.#layout.order,
    );
    const byId = new Map(columns.map((one) => [one.listId, one]));
    return ids.flatMap((id) => byId.get(id) ?? []);
  }

  /** `widths` are those of the page's own table, by column. */
  definitions(widths: ReadonlyMap<string, number>): ColDef<SheetRow>[] {
    const { words, addresses } = this.#page;
    const columns = this.columns.map(
      (column): ColDef<SheetRow> => ({
        ...columnDefinition(column, this.#context),
        initialWidth: this.#layout.widths[column.listId] ?? widths.get(column.listId) ?? usualWidth(column),
        sort: sortOf(column),
        headerComponent: Heading,
        headerComponentParams: { content: () => this.#heading(column), name: headText(column, words) },
        suppressHeaderKeyboardEvent: ({ event }) => {
          const isMenu = (event.altKey && event.key === 'ArrowDown') || event.key === 'ContextMenu';
          if (isMenu) this.#openMenu(column, event.target as HTMLElement);
          else if (event.key === 'Enter') this.#sortNext(column);
          else return false;
          event.preventDefault();
          return true;
        },
      }),
    );
    const { newColumn } = addresses;
    if (newColumn === null) return columns;
    const add = (): void => this.#openForm(newColumn);
    const plus = { type: 'button', tabIndex: -1, className: 'grid-add', onclick: add } as const;
    return columns.concat({
      colId: addColumn,
      headerName: words.addColumn,
      width: 56,
      minWidth: 56,
      lockPinned: true,
      lockPosition: 'right',
      sortable: false,
      resizable: false,
      suppressNavigable: true,
      headerComponent: Heading,
      headerComponentParams: {
        content: () =>
          element('button', { ...plus, title: words.addColumn, ariaLabel: words.addColumn }, '+'),
      },
      suppressHeaderKeyboardEvent: ({ event }) => {
        if (event.key !== 'Enter' && event.key !== ' ') return false;
        event.preventDefault();
        add();
        return true;
      },
    });
  }

  /** Marks the sorted column. New definitions would draw every cell again. */
  showSort(): void {
    this.#api().applyColumnState({
      state: this.columns.map((one) => ({ colId: one.id, sort: sortOf(one) })),
    });
  }

  /** After a column was dragged, or sized by hand. */
  remember(sized: readonly string[] = []): void {
    const state = this.#api().getColumnState();
    const shown = state.flatMap(({ colId, width }) =>
      this.#page.columns.filter((one) => one.id === colId).map(({ listId }) => ({ colId, listId, width })),
    );
    const widths = shown.filter((one) => sized.includes(one.colId)).map((one) => [one.listId, one.width]);
    const order = shown.map((one) => one.listId);
    this.#layout =
      sized.length > 0
        ? { ...this.#layout, widths: { ...this.#layout.widths, ...Object.fromEntries(widths) } }
        : withOrder(this.#layout, order);
    storage()?.setItem(this.#key, JSON.stringify(this.#layout));
  }

  #heading(column: GridColumn): HTMLElement {
    const { words } = this.#page;
    const name = element('span', { onclick: () => this.#sortNext(column) }, column.head);
    const notes = headText(column, words).slice(column.head.length);
    name.append(element('span', { className: 'visually-hidden' }, notes));
    const heading = element('span', { className: 'grid-heading', title: headText(column, words) }, name);
    const label = fill(words.columnMenu, { name: column.head });
    const onclick = (): void => this.#openMenu(column, heading.closest('[role=columnheader]') ?? heading);
    heading.append(
      element('button', { type: 'button', tabIndex: -1, ariaLabel: label, ariaHasPopup: 'menu', onclick }),
    );
    heading.setAttribute('data-audience', column.audience);
    return heading;
  }

  #sortNext({ listId }: GridColumn): void {
    const sort = new URLSearchParams(location.search).get('tri');
    visit(viewWith({ tri: sort === listId ? [`-${listId}`] : sort === `-${listId}` ? [] : [listId] }));
  }

  #openMenu(column: GridColumn, heading: HTMLElement): void {
    const { words } = this.#page;
    const { id, listId, settings } = column;
    const columns = this.columns;
    const rank = columns.findIndex((one) => one.id === id);
    const move = (step: number) => (): void => {
      // The tick boxes come first.
      this.#api().moveColumns([id], rank + 1 + step);
      this.remember();
      this.#api().setFocusedHeader(id);
    };
    const resize = (step: number) => (): void => {
      const width = this.#api().getColumn(id)?.getActualWidth() ?? 0;
      this.#api().setColumnWidths([{ key: id, newWidth: width + step }]);
      this.remember([id]);
    };
    const others = columns.flatMap((one) => (one.id === id ? [] : one.listId));
    const items: (MenuItem | false)[] = [
      { label: words.sortUp, run: () => visit(viewWith({ tri: [listId] })) },
      { label: words.sortDown, run: () => visit(viewWith({ tri: [`-${listId}`] })) },
      settings !== null && {
        label: column.takesChoices ? words.editChoices : words.rename,
        run: () => this.#openForm(settings),
      },
      rank > 1 && { label: words.moveLeft, run: move(-1) },
      rank > 0 && rank < columns.length - 1 && { label: words.moveRight, run: move(1) },
      { label: words.widen, run: resize(60) },
      { label: words.narrow, run: resize(-60) },
      rank > 0 && { label: words.hide, run: () => visit(viewWith({ colonne: others })) },
    ];
    openMenu(
      heading,
      fill(words.columnMenu, { name: column.head }),
      items.filter((one) => one !== false),
    );
  }

  #openForm(path: string): void {
    const { words, addresses } = this.#page;
    const address = `${path}?${new URLSearchParams({ retour: addresses.view })}`;
    void openForm({ address, closeLabel: words.cancel, failure: words.failed, done: visit });
  }
}

function sortOf({ listId }: GridColumn): 'asc' | 'desc' | null {
  const sort = new URLSearchParams(location.search).get('tri');
  return sort === listId ? 'asc' : sort === `-${listId}` ? 'desc' : null;
}

/** A browser may refuse it. The layout then lasts as long as the page. */
function storage(): Storage | null {
  try {
    return localStorage;
  } catch {
    return null;
  }
}
