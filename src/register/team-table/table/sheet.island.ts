// The rows that the grid holds, and their exchanges with the server.

import { parsePage } from './element.island.ts';
import type {
  GridAnswer,
  GridBlock,
  GridColumn,
  GridPage,
  GridQuestion,
  GridRow,
  TypedRow,
} from './grid.rules.ts';
import { listSeparator } from './grid.rules.ts';
import type { GridWords } from './grid-words.rules.ts';
import { RowSections, randomKey, type Section } from './sections.rules.ts';

/** Cells pasted together from another program, which are read in one way. */
export interface Paste {
  readonly answers: Record<string, string>;
  questions: readonly GridQuestion[];
}

export interface Entry {
  readonly text: string;
  readonly paste?: Paste | undefined;
  readonly isTyped?: boolean | undefined;
  /** For an entry of an earlier visit: what the cell showed then. */
  readonly seen?: string | undefined;
  readonly isRefused?: boolean;
  /** Why it was not saved; null while it is being sent. */
  fault: string | null;
}

export interface SheetRow {
  readonly localId: string;
  /** Null for a new row. */
  saved: GridRow | null;
  /** What was typed and is not saved, by column. */
  readonly entries: Map<string, Entry>;
  /** Set on the row that heads a group, which has no cells of its own. */
  readonly heads?: Section<SheetRow>;
}

export interface Edit {
  readonly row: SheetRow;
  readonly column: string;
  readonly text: string;
  readonly paste?: Paste | undefined;
  readonly isTyped?: boolean | undefined;
}

export interface SheetListener {
  changed(rows: readonly SheetRow[]): void;
  say(message: string, canUndo?: boolean): void;
  answered(answer: GridAnswer): void;
  /** After `answered`, when one cell alone was sent. */
  cellSaved(row: SheetRow, column: string): void;
  choicesAdded(): void;
}

export function textAt(row: SheetRow, column: string): string {
  return row.entries.get(column)?.text ?? row.saved?.cells[column] ?? '';
}

export function canEdit(row: SheetRow | undefined, column: GridColumn): boolean {
  return (
    row !== undefined && !row.heads && column.isEditable && (row.saved?.editable?.includes(column.id) ?? true)
  );
}

export function labelsOf(column: GridColumn, text: string): string[] {
  return text === '' ? [] : column.isMultiple ? text.split(listSeparator) : [text];
}

function newRow(saved: GridRow | null): SheetRow {
  return { localId: saved ? `row ${saved.key}` : randomKey(), saved, entries: new Map() };
}

async function fetchBlock(address: string, offset: number): Promise<GridBlock> {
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

/** A block still brings new rows after a long paste. */
const slackMax = 200;

export class Sheet {
  /** What the grid shows: the rows that head groups, and the rows of the open groups. */
  rows: SheetRow[] = [];
  /** The addresses that undo this page's changes, the latest last. */
  readonly undos: string[] = [];
  #page: GridPage<GridWords>;
  #sections: RowSections<SheetRow>;
  readonly #listener: SheetListener;
  /** Edited rows may have left the filter or moved, so the next block starts that much earlier. */
  #edited = 0;
  /** Why a new choice was refused. It says more than the fault of the cell that is saved next. */
  #choiceRefusal: string | null = null;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(page: GridPage<GridWords>, folded: readonly string[], listener: SheetListener) {
    this.#page = page;
    this.#listener = listener;
    this.#sections = new RowSections(page, folded, newRow);
    this.#arrange();
  }

  get page(): GridPage<GridWords> {
    return this.#page;
  }

  get #words(): GridWords {
    return this.#page.words;
  }

  get isComplete(): boolean {
    return this.#sections.nextOffset === null;
  }

  /** How many `rows` there will be once all are read, with the empty one that then comes last. */
  get rowCount(): number {
    if (this.isComplete) return this.rows.length;
    const last = this.#sections.all.at(-1)?.rows.at(-1);
    const hasEmptyRow = last?.saved === null && last.entries.size === 0;
    return this.#sections.rowCount + (this.#page.canAddRows && !hasEmptyRow ? 1 : 0);
  }

  /** Those of folded groups too. */
  get loaded(): SheetRow[] {
    return this.#sections.all.flatMap((section) => section.rows);
  }

  /** Starts again from another page's first rows. */
  reset(page: GridPage<GridWords>, folded: readonly string[]): void {
    this.#page = page;
    this.#sections = new RowSections(page, folded, newRow);
    this.#edited = 0;
    this.#arrange();
  }

  /** Takes the newer cells and sums of the same view, and leaves each row where it is. */
  update(page: GridPage<GridWords>, { withCells = true } = {}): void {
    this.#page = page;
    this.#sections.updateGroups(page.groups);
    this.#takeCells(withCells ? [...page.rows, ...(page.open ? [page.open] : [])] : []);
  }

  /** The same for the rows that came after the page. */
  readAgain(): void {
    void this.#inTurn(async () => {
      for (let offset = this.#page.rows.length; offset < this.#sections.lastLoaded;) {
        const { rows } = await fetchBlock(this.#page.addresses.rows, offset);
        if (rows.length === 0) return;
        this.#takeCells(rows);
        offset += rows.length;
      }
    });
  }

  #takeCells(rows: readonly GridRow[]): void {
    const latest = new Map(rows.map((row) => [row.id, row]));
    const touched = this.loaded.filter((row) => row.saved && latest.has(row.saved.id));
    for (const row of touched) this.#merge(row, latest.get(row.saved?.id ?? '') ?? null);
    this.#listener.changed([...touched, ...this.rows.filter((row) => row.heads)]);
  }

  /** Folds or unfolds a group, and answers the keys of the folded ones. */
  toggle(section: Section<SheetRow>): string[] {
    section.isFolded = !section.isFolded;
    this.#arrange();
    this.#listener.changed(this.rows.filter((row) => row.heads));
    return this.#sections.all.flatMap(({ group, isFolded }) => (group && isFolded ? [group.key] : []));
  }

  /** Inserts empty rows before the one at this place. */
  insert(index: number, count: number): SheetRow[] {
    const rows = Array.from({ length: count }, () => newRow(null));
    this.#sections.insert(
      rows,
      this.rows.slice(index).find((row) => !row.heads),
    );
    this.#arrange();
    return rows;
  }

  /** Reads blocks until there are that many rows, or no more. False if the server did not answer. */
  load(count: number): Promise<boolean> {
    return this.#inTurn(async () => {
      const [sections, before] = [this.#sections, this.rows];
      while (sections.nextOffset !== null && this.rows.length < count) {
        const offset = Math.max(0, sections.nextOffset - Math.min(this.#edited, slackMax));
        const block = await fetchBlock(this.#page.addresses.rows, offset);
        if (sections !== this.#sections) return;
        sections.append(block, offset);
        this.#edited = 0;
        this.#arrange();
      }
      if (this.rows !== before) this.#listener.changed([]);
    });
  }

  /** Adds to an own column the choices that this text names and that it lacks, through the column's form. */
  addChoices(column: GridColumn, text: string): void {
    const names = labelsOf(column, text).filter((name) => !column.choices?.some((one) => one.label === name));
    const { settings } = column;
    if (!column.takesChoices || settings === null || names.length === 0) return;
    void this.#inTurn(async () => {
      const form = parsePage(await (await checked(fetch(settings))).text());
      const _version = form.querySelector('[name=_version]')?.getAttribute('value') ?? '';
      const body = new URLSearchParams({ choices: names.join('\n'), once: randomKey(), _version });
      const answer = await fetch(settings, { method: 'POST', body, redirect: 'manual' });
      if (![409, 422].includes(answer.status)) return this.#listener.choicesAdded();
      this.#choiceRefusal =
        parsePage(await answer.text()).querySelector('.error-summary li')?.textContent ?? null;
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
    for (const { row, column, text, isTyped } of edits) {
      if (text === '' && row.saved === null) row.entries.delete(column);
      // A pasted date that looks unchanged may still be another day, and tells how to read the others.
      else if (row.entries.has(column) || text !== textAt(row, column) || (paste && /\d[/.,-]\d/.test(text)))
        row.entries.set(column, { text, paste, isTyped, seen: row.entries.get(column)?.seen, fault: null });
      const entry = row.entries.get(column);
      if (entry) sent.set(row, (sent.get(row) ?? new Map()).set(column, entry));
    }
    this.#arrange();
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
    return this.loaded.flatMap((row) =>
      [...row.entries].map(([column, entry]) => ({ ...entry, row, column })),
    );
  }

  discard(): void {
    const rows = this.loaded.filter((row) => row.entries.size > 0);
    for (const row of rows) row.entries.clear();
    this.#sections.keep((row) => row.saved !== null);
    this.#arrange();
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
      this.#sections.keep((row) => !removed.has(row.saved?.id ?? ''));
      this.#arrange();
      const touched = this.loaded.filter((row) => row.saved && latest.has(row.saved.id));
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
        cells: [...entries].map(([column, { text, isTyped, seen }]) => ({
          column,
          text,
          isTyped: isTyped ?? false,
          seen: seen ?? saved?.cells[column],
        })),
      }),
    );
    const origin =
      paste ?? [...sent.values()].flatMap((one) => [...one.values()]).find((one) => one.paste)?.paste;
    const fields = { rows: JSON.stringify(rows), ...(origin && { isPasted: 'yes', ...origin.answers }) };
    const answer = await this.#post(this.#page.addresses.save, fields);
    if (origin) origin.questions = answer.questions ?? [];
    for (const [index, [row, entries]] of [...sent].entries()) {
      const { row: latest = null, faults = {} } = answer.rows[index] ?? {};
      this.#merge(row, latest);
      for (const [column, entry] of entries)
        if (latest && !(column in faults) && row.entries.get(column) === entry) row.entries.delete(column);
        else entry.fault = null;
      for (const [column, fault] of Object.entries(faults))
        row.entries.set(column, {
          ...row.entries.get(column),
          text: textAt(row, column),
          // The refusal of a changed cell shows its new value. A question about a paste does not.
          seen: answer.questions?.length ? row.entries.get(column)?.seen : undefined,
          isRefused: true,
          fault: this.#choiceRefusal ?? fault,
        });
    }
    this.#choiceRefusal = null;
    this.#edited += sent.size;
    if (answer.undo) this.undos.push(answer.undo);
    this.#listener.changed([...sent.keys()]);
    this.#listener.answered(answer);
    const [only, ...others] = [...sent].flatMap(([row, cells]) =>
      [...cells.keys()].map((id) => ({ row, id })),
    );
    if (only && others.length === 0 && !only.row.entries.has(only.id))
      this.#listener.cellSaved(only.row, only.id);
  }

  /** Only the cells concerned come back, so another cell never changes under the person who is editing it. */
  #merge(row: SheetRow, latest: GridRow | null): void {
    if (!latest) return;
    const kept = row.saved?.confidential?.filter((column) => !(column in latest.cells)) ?? [];
    const confidential = [...kept, ...(latest.confidential ?? [])];
    row.saved = { ...latest, ...row.saved, cells: { ...row.saved?.cells, ...latest.cells }, confidential };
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

  /** Makes `rows` a new array only if it differs, since the grid then draws again. */
  #arrange(): void {
    const last = this.#sections.all.at(-1)?.rows.at(-1);
    if (this.#page.canAddRows && this.isComplete && (!last || last.saved || last.entries.size > 0))
      this.#sections.insert([newRow(null)], undefined);
    const before = new Map(this.rows.map((row) => [row.heads, row]));
    const rows = this.#sections.shown.flatMap((section) => {
      const { group, isFolded } = section;
      if (!group) return section.rows;
      const head = before.get(section) ?? { ...newRow(null), localId: `group ${group.key}`, heads: section };
      return isFolded ? [head] : [head, ...section.rows];
    });
    if (rows.length !== this.rows.length || rows.some((row, at) => row !== this.rows[at])) this.rows = rows;
  }
}
