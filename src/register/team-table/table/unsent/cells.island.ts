// Copies into the browser the cells that the server has not taken, and shows them again when the table is next opened.
import {
  type Copy,
  randomId,
  readCopies,
  removeCopy,
  signedInAuthor,
  writeCopy,
} from '#kit/forms/unsent/storage.island.ts';
import type { TypedCell } from '../grid.rules.ts';
import type { Paste, Sheet, SheetRow } from '../sheet.island.ts';

interface KeptRow {
  /** Null for a new row. */
  readonly id: string | null;
  /** Its place in the table, which says how many rows to read. */
  readonly rank: number;
  readonly cells: readonly (TypedCell & { readonly isPasted: boolean })[];
}

interface KeptCells {
  readonly address: string;
  readonly rows: readonly KeptRow[];
}

export class UnsentCells {
  readonly #sheet: Sheet;
  readonly #author = signedInAuthor();
  #id = randomId();
  /** From other visits. A row stays in its copy until the table shows it. */
  #earlier: Copy<KeptCells>[] = [];

  constructor(sheet: Sheet) {
    this.#sheet = sheet;
  }

  get #address(): string {
    return this.#sheet.page.addresses.save.replace(/^\/en\/|\?.*/g, '/');
  }

  /** Call it when the table starts with new rows. Answers how many of them to read. */
  open(): number {
    this.#id = randomId();
    this.#earlier = readCopies<KeptCells>('cells').filter(
      ({ author, content }) => author === this.#author && content.address === this.#address,
    );
    const rows = this.#earlier.flatMap(({ content }) => content.rows);
    return rows.reduce((count, { id, rank }) => (id ? Math.max(count, rank + 1) : count), 0);
  }

  /** Call it after each change. Answers the rows that got cells back. */
  update(): SheetRow[] {
    const restored: SheetRow[] = [];
    this.#earlier = this.#earlier.flatMap((copy) => {
      const rows = this.#restore(copy.content.rows, restored);
      if (rows.length < copy.content.rows.length) this.#write(copy.id, rows);
      return rows.length > 0 ? [{ ...copy, content: { ...copy.content, rows } }] : [];
    });
    this.#write(this.#id, this.#sheet.loaded.flatMap(keptRow));
    return restored;
  }

  /** Answers the rows that must wait: they are not in view, or another text is unsaved in the same cell. */
  #restore(rows: readonly KeptRow[], restored: SheetRow[]): KeptRow[] {
    const sheet = this.#sheet;
    const byId = new Map(sheet.loaded.map((row) => [row.saved?.id, row]));
    const added = sheet.insert(0, rows.filter(({ id }) => id === null).length);
    const paste: Paste = { answers: {}, questions: [] };
    const fault = sheet.page.words.recovered;
    const waiting: KeptRow[] = [];
    for (const kept of rows) {
      const row = kept.id === null ? added.shift() : byId.get(kept.id);
      if (!row || kept.cells.some(({ column }) => row.entries.has(column))) {
        waiting.push(kept);
        continue;
      }
      for (const { column, isPasted, ...cell } of kept.cells)
        if (row.saved?.cells[column] !== cell.text)
          row.entries.set(column, { ...cell, fault, paste: isPasted ? paste : undefined });
      restored.push(row);
    }
    return waiting;
  }

  #write(id: string, rows: readonly KeptRow[]): void {
    const author = this.#author;
    if (rows.length === 0) removeCopy({ id, author });
    else writeCopy<KeptCells>({ id, author, kind: 'cells', content: { address: this.#address, rows } });
  }
}

/** A cell that the server refused is left out, unless it waits for an answer about its paste. */
function keptRow({ saved, entries }: SheetRow, rank: number): KeptRow[] {
  const cells = [...entries]
    .filter(([, { isRefused, paste }]) => !saved || !isRefused || paste?.questions.length)
    .map(([column, { text, isTyped, seen, paste }]) => ({
      column,
      text,
      isTyped,
      seen: seen ?? saved?.cells[column],
      isPasted: paste !== undefined,
    }));
  return cells.length > 0 ? [{ id: saved?.id ?? null, rank, cells }] : [];
}
