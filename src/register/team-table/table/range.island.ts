// A range of cells, with copy, paste and delete. AG Grid has these in its paid edition only.
import type { GridApi } from 'ag-grid-community';
import { clipboardText, readClipboard } from './clipboard.rules.ts';
import type { GridColumn } from './grid.rules.ts';
import { fill, type GridWords } from './grid-words.rules.ts';
import { canEdit, type Paste, type Sheet, type SheetRow, textAt } from './sheet.island.ts';

interface Place {
  readonly row: number;
  readonly column: number;
}

type Block = readonly (readonly string[])[];

interface Parts {
  readonly api: GridApi<SheetRow>;
  readonly box: HTMLElement;
  readonly sheet: Sheet;
  /** In the order shown. */
  columns(): readonly GridColumn[];
  readonly words: GridWords;
  say(message: string): void;
}

/** Marks cells that were copied from the table, whose dates and numbers are written as its language writes them. */
const ownCopy = 'application/x-totem-cells';

/** The cells of a spreadsheet's HTML copy, in which a quotation mark is never a delimiter. Null without a table. */
function htmlBlock(html = ''): string[][] | null {
  // The page's policy forbids inline styles, even in a document that is only parsed.
  const bare = html.replace(
    /<style[^>]*>[^<]*(?:<(?!\/style)[^<]*)*<\/style>|\sstyle=(?:"[^"]*"|'[^']*')/gi,
    '',
  );
  const table = new DOMParser()
    .parseFromString(bare.replace(/\s*\n\s*/g, ' '), 'text/html')
    .querySelector('table');
  if (!table || table.querySelector('[rowspan]:not([rowspan="1"])')) return null;
  for (const lineBreak of table.querySelectorAll('br')) lineBreak.replaceWith('\n');
  return [...table.rows].map((row) =>
    [...row.cells].flatMap((cell) => [cell.textContent.trim(), ...Array<string>(cell.colSpan - 1).fill('')]),
  );
}

function isSamePlace(a: Place | null, b: Place | null): boolean {
  return a?.row === b?.row && a?.column === b?.column;
}

export class CellRange {
  readonly #parts: Parts;
  #anchor: Place | null = null;
  #corner: Place | null = null;
  /** Where the focus was when the range last followed it. */
  #focused: Place | null = null;
  #isExtending = false;
  #isDescribed = false;

  constructor(parts: Parts, signal: AbortSignal) {
    this.#parts = parts;
    const { api, box } = parts;
    box.addEventListener('keydown', (event) => this.#press(event), true);
    box.addEventListener('pointerdown', (event) => this.#point(event), true);
    box.addEventListener('mouseover', (event) => this.#drag(event));
    api.addEventListener('cellFocused', () => this.#followFocus());
    for (const name of ['copy', 'cut'] as const)
      document.addEventListener(name, (event) => this.#copy(event), { signal });
    document.addEventListener('paste', (event) => void this.#paste(event), { signal });
  }

  /** False for a lone cell, which the focus shows already. */
  has(row: number, column: string): boolean {
    const { top, left, height, width } = this.#bounds();
    const y = row - top;
    const x = this.#indexOf(column) - left;
    return height * width > 1 && y >= 0 && y < height && x >= 0 && x < width;
  }

  #indexOf(column: string | undefined): number {
    return this.#parts.columns().findIndex((one) => one.id === column);
  }

  #bounds(): { top: number; left: number; height: number; width: number } {
    const [a, b] = [this.#anchor, this.#corner];
    if (!a || !b) return { top: 0, left: 0, height: 0, width: 0 };
    return {
      top: Math.min(a.row, b.row),
      left: Math.min(a.column, b.column),
      height: Math.abs(a.row - b.row) + 1,
      width: Math.abs(a.column - b.column) + 1,
    };
  }

  #placeOf(row: number | undefined, id: string | undefined): Place | null {
    const column = this.#indexOf(id);
    return row === undefined || column < 0 ? null : { row, column };
  }

  #moveTo(place: Place | null, extend: boolean): void {
    this.#corner = place;
    if (!extend || !this.#anchor) this.#anchor = place;
    this.#parts.api.refreshCells();
    this.#describe();
  }

  /** Forgets the range, when other rows or columns take its place. */
  clear(): void {
    this.#focused = null;
    this.#moveTo(null, false);
  }

  /** Says the range's size and corners, so that nobody clears it unawares. */
  #describe(): void {
    const { sheet, columns, words, say } = this.#parts;
    const { top, left, height, width } = this.#bounds();
    const rows = sheet.rows.slice(top, top + height).filter((row) => !row.heads);
    const [first, last] = [rows[0], rows.at(-1)];
    const wasRange = this.#isDescribed;
    this.#isDescribed = rows.length * width > 1;
    if (wasRange && !this.#isDescribed) say(words.hint);
    if (!first || !last || !this.#isDescribed) return;
    const corner = (row: SheetRow, column: number): string =>
      `${textAt(row, 'name') || words.newRow}, ${columns()[column]?.head}`;
    const corners = { from: corner(first, left), to: corner(last, left + width - 1) };
    say(fill(words.range, { cells: rows.length * width, rows: rows.length, columns: width, ...corners }));
  }

  /**
   * The grid sends `cellFocused` from a timer, and a busy browser handles the next key first.
   * Every handler therefore calls this before it reads the range.
   */
  #followFocus(): void {
    const cell = this.#parts.api.getFocusedCell();
    const place = this.#placeOf(cell?.rowIndex, cell?.column.getColId());
    if (isSamePlace(place, this.#focused)) return;
    this.#focused = place;
    this.#moveTo(place, this.#isExtending);
  }

  #placeUnder({ target }: MouseEvent): Place | null {
    const cell = target instanceof Element ? target.closest('.ag-cell') : null;
    const row = cell?.closest('.ag-row')?.getAttribute('row-index');
    return this.#placeOf(row ? Number(row) : undefined, cell?.getAttribute('col-id') ?? undefined);
  }

  #point(event: PointerEvent): void {
    this.#followFocus();
    this.#isExtending = event.shiftKey;
    // A click on the focused cell moves no focus, but still resets the range.
    const place = this.#placeUnder(event);
    if (place && isSamePlace(place, this.#focused)) this.#moveTo(place, event.shiftKey);
  }

  #drag(event: MouseEvent): void {
    const place = this.#placeUnder(event);
    if (!place || event.buttons !== 1 || !this.#isOnCell()) return;
    this.#followFocus();
    this.#moveTo(place, true);
  }

  #isOnCell(): boolean {
    const { box, api } = this.#parts;
    return (
      box.contains(document.activeElement?.closest('.ag-cell') ?? null) && api.getEditingCells().length === 0
    );
  }

  #press(event: KeyboardEvent): void {
    const { key } = event;
    this.#followFocus();
    this.#isExtending = event.shiftKey && /^(Arrow|Page|Home|End)/.test(key);
    if (!this.#isOnCell()) return;
    const isTyping = /^(?:\S|Enter|F2)$/.test(key) && !event.ctrlKey && !event.metaKey && !event.altKey;
    if (
      isTyping &&
      document.activeElement?.ariaReadOnly === 'true' &&
      document.activeElement.matches('.grid-read-only')
    )
      this.#parts.say(this.#parts.words.cannotEdit);
    if (key === 'Delete' || key === 'Backspace') this.#fill('');
    else if (key === 'z' && (event.ctrlKey || event.metaKey)) this.#parts.sheet.undo();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  /** Without the rows that head groups. */
  #rowsIn(top: number, end?: number): SheetRow[] {
    return this.#parts.sheet.rows.slice(top, end).filter((row) => !row.heads);
  }

  #write(top: number, left: number, block: Block, paste?: Paste): void {
    const { sheet, say, words } = this.#parts;
    const [rows, columns] = [this.#rowsIn(top), this.#parts.columns()];
    const edits = block.flatMap((line, y) =>
      line.flatMap((text, x) => {
        const [row, column] = [rows[y], columns[left + x]];
        return row && column && canEdit(row, column) ? [{ row, column: column.id, text, paste }] : [];
      }),
    );
    this.#isDescribed = false;
    if (edits.length === 0) say(words.cannotEdit);
    else if (edits.every(({ row, column, text }) => text + textAt(row, column) === ''))
      say(words.alreadyEmpty);
    sheet.save(edits);
  }

  #fill(text: string, paste?: Paste): void {
    const { top, left, height, width } = this.#bounds();
    if (height > 0)
      this.#write(
        top,
        left,
        Array(this.#rowsIn(top, top + height).length).fill(Array(width).fill(text)),
        paste,
      );
  }

  #copy(event: ClipboardEvent): void {
    const { columns, say, words } = this.#parts;
    this.#followFocus();
    const { top, left, height, width } = this.#bounds();
    if (height === 0 || !this.#isOnCell()) return;
    const ids = columns()
      .slice(left, left + width)
      .map((one) => one.id);
    const block = this.#rowsIn(top, top + height).map((row) => ids.map((id) => textAt(row, id)));
    event.clipboardData?.setData('text/plain', clipboardText(block));
    event.clipboardData?.setData(ownCopy, document.documentElement.lang);
    event.preventDefault();
    if (event.type === 'cut') this.#fill('');
    else say(words.copied);
  }

  async #paste(event: ClipboardEvent): Promise<void> {
    const { api, sheet, say, words } = this.#parts;
    const columns = this.#parts.columns();
    this.#followFocus();
    const { top, left, height } = this.#bounds();
    const text = event.clipboardData?.getData('text/plain');
    if (!text || height === 0 || !this.#isOnCell()) return;
    event.preventDefault();
    const block =
      (/(?:^|[\t\n])"/.test(text) && htmlBlock(event.clipboardData?.getData('text/html'))) ||
      readClipboard(text);
    const isOwn = event.clipboardData?.getData(ownCopy) === document.documentElement.lang;
    const paste = isOwn ? undefined : { answers: {}, questions: [] };
    const [first = []] = block;
    if (block.length === 1 && first.length === 1) return this.#fill(first[0] ?? '', paste);
    if (block.some((line) => line.slice(columns.length - left).some((cell) => cell !== '')))
      return say(words.tooWide);
    const isNew = this.#rowsIn(top)[0]?.saved === null;
    if (!isNew && !(await sheet.load(top + block.length + sheet.page.groups.length))) return;
    // From a new row, every line is a new row: no organisation below is overwritten.
    const below = this.#rowsIn(top);
    const next = isNew ? below.find((row) => row.saved !== null) : undefined;
    const missing = block.length - (next ? below.indexOf(next) : below.length);
    if (missing > 0 && !sheet.page.canAddRows) return say(words.tooLong);
    if (missing > 0) sheet.insert(next ? sheet.rows.indexOf(next) : sheet.rows.length, missing);
    const bottom = sheet.rows.indexOf(this.#rowsIn(top)[block.length - 1] as SheetRow);
    this.#anchor = { row: top, column: left };
    this.#corner = { row: bottom, column: Math.min(left + first.length, columns.length) - 1 };
    this.#write(top, left, block, paste);
    api.refreshCells();
  }
}
