// The rows that the grid holds, and their exchanges with the server.
import type { GridAnswer, GridBlock, GridQuestion, GridRow, TypedRow } from './grid.rules.ts';
import type { GridWords } from './grid-words.rules.ts';

/** Cells pasted together from another program, which are read in one way. */
export interface Paste {
  readonly answers: Record<string, string>;
  questions: readonly GridQuestion[];
}

export interface Entry {
  readonly text: string;
  readonly paste?: Paste | undefined;
  /** Why it was not saved; null while it is being sent. */
  fault: string | null;
}

export interface SheetRow {
  readonly localId: string;
  /** Null for a new row. */
  saved: GridRow | null;
  /** What was typed and is not saved, by column. */
  readonly entries: Map<string, Entry>;
}

export interface Edit {
  readonly row: SheetRow;
  readonly column: string;
  readonly text: string;
  readonly paste?: Paste | undefined;
}

export interface SheetListener {
  changed(rows: readonly SheetRow[]): void;
  say(message: string, canUndo?: boolean): void;
  answered(answer: GridAnswer): void;
}

export function textAt(row: SheetRow, column: string): string {
  return row.entries.get(column)?.text ?? row.saved?.cells[column] ?? '';
}

export async function fetchBlock(address: string, offset: number): Promise<GridBlock<GridWords>> {
  const url = new URL(address, location.href);
  url.searchParams.set('debut', String(offset));
  return (await checked(fetch(url))).json();
}

class Refused extends Error {}

async function checked(request: Promise<Response>): Promise<Response> {
  const response = await request;
  if (response.redirected) throw new Refused('signedOut');
  if (!response.ok) throw new Refused(response.status === 413 ? 'tooLarge' : 'failed');
  return response;
}

function randomKey(): string {
  return crypto.getRandomValues(new Uint32Array(4)).join('-');
}

export class Sheet {
  rows: SheetRow[] = [];
  /** The addresses that undo this page's changes, the latest last. */
  readonly undos: string[] = [];
  readonly #addresses: { readonly rows: string; readonly save: string };
  readonly #words: GridWords;
  readonly #listener: SheetListener;
  /** Where the next block starts; null once the last one is here. */
  #offset: number | null = 0;
  /** Edited rows may have left the filter or moved, so the next block starts that much earlier. */
  #edited = 0;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(root: HTMLElement, first: GridBlock<GridWords>, listener: SheetListener) {
    this.#addresses = { rows: root.dataset['grid'] ?? '', save: root.dataset['save'] ?? '' };
    this.#words = first.words;
    this.#listener = listener;
    this.#append(first, 0);
  }

  get isComplete(): boolean {
    return this.#offset === null;
  }

  /** Inserts empty rows. */
  insert(index: number, count: number): void {
    const rows = Array.from({ length: count }, () => this.#newRow(null));
    this.rows = this.rows.toSpliced(index, 0, ...rows);
  }

  /** Reads blocks until there are that many rows, or no more. False if the server did not answer. */
  load(count: number): Promise<boolean> {
    return this.#inTurn(async () => {
      const before = this.rows.length;
      while (this.#offset !== null && this.rows.length < count) {
        const offset = Math.max(0, this.#offset - this.#edited);
        this.#append(await fetchBlock(this.#addresses.rows, offset), offset);
      }
      if (this.rows.length > before) this.#listener.changed([]);
    });
  }

  /** Shows the edits at once, and saves them: one batch for each paste, and one for what was typed. */
  save(edits: readonly Edit[]): void {
    for (const paste of new Set(edits.map((one) => one.paste)))
      this.#saveBatch(
        edits.filter((one) => one.paste === paste),
        paste,
      );
  }

  #saveBatch(edits: readonly Edit[], paste: Paste | undefined): void {
    const sent = new Map<SheetRow, Map<string, Entry>>();
    for (const { row, column, text } of edits) {
      if (text === '' && row.saved === null) row.entries.delete(column);
      // A pasted date that looks unchanged may still be another day, and tells how to read the others.
      else if (row.entries.has(column) || text !== textAt(row, column) || (paste && /\d[/.,-]\d/.test(text)))
        row.entries.set(column, { text, paste, fault: null });
      const entry = row.entries.get(column);
      if (entry) sent.set(row, (sent.get(row) ?? new Map()).set(column, entry));
    }
    this.#keepEmptyRow();
    this.#listener.changed(edits.map((one) => one.row));
    if (sent.size === 0) return;
    this.#listener.say(this.#words.saving);
    void this.#inTurn(
      () => this.#send(sent, paste),
      (fault) => {
        for (const entries of sent.values()) for (const entry of entries.values()) entry.fault = fault;
        this.#listener.changed([...sent.keys()]);
      },
    );
  }

  unsaved(): (Edit & Entry)[] {
    return this.rows.flatMap((row) => [...row.entries].map(([column, entry]) => ({ ...entry, row, column })));
  }

  discard(): void {
    const rows = this.rows.filter((row) => row.entries.size > 0);
    for (const row of rows) row.entries.clear();
    this.rows = this.rows.filter((row) => row.saved !== null);
    this.#keepEmptyRow();
    this.#listener.changed(rows);
  }

  undo(): void {
    void this.#inTurn(async () => {
      const address = this.undos.at(-1);
      if (!address) return this.#listener.say(this.#words.nothingToUndo);
      const answer = await this.#post(address, {});
      this.undos.pop();
      const latest = new Map(answer.rows.map(({ row }) => [row?.id, row]));
      const removed = new Set(answer.removed);
      this.rows = this.rows.filter((row) => !removed.has(row.saved?.id ?? ''));
      const touched = this.rows.filter((row) => row.saved && latest.has(row.saved.id));
      for (const row of touched) this.#merge(row, latest.get(row.saved?.id) ?? null);
      this.#edited += answer.rows.length + removed.size;
      this.#listener.changed(touched);
      this.#listener.answered(answer);
    });
  }

  async #send(sent: Map<SheetRow, Map<string, Entry>>, paste: Paste | undefined): Promise<void> {
    // A new row is sent whole, since it is added only once it has a name and a type.
    for (const row of sent.keys()) if (row.saved === null) sent.set(row, new Map(row.entries));
    const rows = [...sent].map(
      ([{ saved }, entries]): TypedRow => ({
        id: saved?.id ?? null,
        cells: [...entries].map(([column, { text }]) => ({ column, text, seen: saved?.cells[column] })),
      }),
    );
    const origin =
      paste ?? [...sent.values()].flatMap((one) => [...one.values()]).find((one) => one.paste)?.paste;
    const fields = { rows: JSON.stringify(rows), ...(origin && { asks: 'yes', ...origin.answers }) };
    const answer = await this.#post(this.#addresses.save, fields);
    if (origin) origin.questions = answer.questions ?? [];
    for (const [index, [row, entries]] of [...sent].entries()) {
      const { row: latest = null, faults = {} } = answer.rows[index] ?? {};
      this.#merge(row, latest);
      for (const [column, entry] of entries)
        if (latest && !(column in faults) && row.entries.get(column) === entry) row.entries.delete(column);
        else entry.fault = null;
      for (const [column, fault] of Object.entries(faults))
        row.entries.set(column, { text: textAt(row, column), paste: row.entries.get(column)?.paste, fault });
    }
    this.#edited += sent.size;
    if (answer.undo) this.undos.push(answer.undo);
    this.#listener.changed([...sent.keys()]);
    this.#listener.answered(answer);
  }

  /** Only the cells concerned come back, so another cell never changes under the person who is editing it. */
  #merge(row: SheetRow, latest: GridRow | null): void {
    if (latest) row.saved = { ...latest, cells: { ...row.saved?.cells, ...latest.cells } };
  }

  async #post(address: string, fields: Readonly<Record<string, string>>): Promise<GridAnswer> {
    const body = new FormData();
    for (const [name, value] of Object.entries({ ...fields, once: randomKey() })) body.set(name, value);
    return (await checked(fetch(address, { method: 'POST', body }))).json();
  }

  /** One request at a time, so that each starts from what the last one saved. */
  #inTurn(work: () => Promise<void>, onFault?: (fault: string) => void): Promise<boolean> {
    const turn = this.#queue.then(work).then(
      () => true,
      (error: unknown) => {
        const fault = this.#words[error instanceof Refused ? (error.message as keyof GridWords) : 'failed'];
        onFault?.(fault);
        this.#listener.say(fault);
        return false;
      },
    );
    this.#queue = turn;
    return turn;
  }

  #append({ rows, total }: GridBlock<GridWords>, offset: number): void {
    const known = new Set(this.rows.map((row) => row.saved?.id));
    this.rows = this.rows.concat(rows.filter((row) => !known.has(row.id)).map((row) => this.#newRow(row)));
    this.#offset = rows.length > 0 && offset + rows.length < total ? offset + rows.length : null;
    this.#edited = 0;
    this.#keepEmptyRow();
  }

  #keepEmptyRow(): void {
    const last = this.rows.at(-1);
    if (this.isComplete && (!last || last.saved || last.entries.size > 0)) this.insert(this.rows.length, 1);
  }

  #newRow(saved: GridRow | null): SheetRow {
    return { localId: randomKey(), saved, entries: new Map() };
  }
}
