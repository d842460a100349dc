// The one batch that edits cells: a typed cell, a paste, a value given to a selection.

import type { Repeated } from '#journal/action.ts';
import { type Lang, languages, type Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { withoutInvisibleMarks } from '#kit/base/text.ts';
import { type CellValue, type Notation, sameValue, valueList } from '#kit/fields/field.ts';
import type { Ask } from '#kit/imports/questions.ts';
import { ambiguityIn } from '#kit/tables/ambiguity.ts';
import { whoDecided } from '#register/actors/core/author.queries.ts';
import { visibilityKey } from '#register/actors/core/visibility.rules.ts';
import { placeKey } from '#register/actors/fields/change.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { editFaults } from '#register/actors/fields/queries.ts';
import { writeChanges } from '#register/actors/fields/values.actions.ts';
import { linkFaultWords } from '#register/actors/links/messages.ts';
import { takenAddresses } from '#register/community/contacts/cells.actions.ts';
import { contactRefusals } from '#register/community/contacts/messages.ts';
import { membershipFaults } from '#register/community/memberships/cells.actions.ts';
import { membershipKeyYear } from '#register/community/memberships/cells.rules.ts';
import { addActors, type NewRow, newRowFaults } from './add.actions.ts';
import { raisedEditFaults } from './amounts/queries.ts';
import { type Requester, runChange, type Saved, type Writer, writeCells } from './change.actions.ts';
import type { ChangedCell } from './change.rules.ts';
import { lastAuthors } from './changes.queries.ts';
import { cellText, fieldsByKey, isEditable } from './columns.rules.ts';
import type { TypedCell } from './grid.rules.ts';
import { indexOfChange } from './links/queries.ts';
import { linkedSlugs, linkKeyType, withLinkParser } from './links/rules.ts';
import { cellFaults } from './messages.ts';
import { batchNotation } from './paste.rules.ts';
import { readEditedRows, readTableFields } from './rows.queries.ts';

export interface BatchCell extends TypedCell {
  /** For a cell that holds several values. By default they are replaced. */
  readonly mode?: 'add' | 'remove' | undefined;
}

export interface Batch {
  /** A row without an id adds an organisation. */
  readonly rows: readonly { readonly id: string | null; readonly cells: readonly BatchCell[] }[];
  /** Of the texts, and of the faults. */
  readonly lang: Lang;
  readonly once: string;
  /** Given for a paste from another program. */
  readonly ask?: Ask | undefined;
}

export interface RowOutcome {
  /** Null when the row names no listed actor, or could not be added. */
  actor: Pick<StoredActor, 'id' | 'slug' | 'rank'> | null;
  /** What each cell that was sent shows now, by column. */
  readonly shown: Map<string, string>;
  readonly faults: Map<string, string>;
  /** Its contact was replaced, and the predecessor's details were cleared. */
  hasSuccessor?: boolean;
}

interface Edit extends ChangedCell {
  readonly field: Field;
  readonly row: RowOutcome;
}

/** Saves the cells that are right, and says for each row why the others were not. */
export function saveCells(
  requester: Requester,
  batch: Batch,
): Promise<Result<Saved<RowOutcome[]>, Repeated>> {
  return runChange(requester, batch.once, (writer) => writeBatch(writer, batch));
}

/** The same inside a change. */
export async function writeBatch(
  writer: Writer,
  batch: Omit<Batch, 'once'>,
): Promise<{ readonly cells: ChangedCell[]; readonly detail: RowOutcome[] }> {
  const { lang } = batch;
  const { rows, edits, conflicts, newRows } = await readBatch(writer, batch);
  await nameAuthors(writer, conflicts, lang);
  for (const [row, key, fault] of await newRowFaults(writer, newRows))
    if (!row.outcome.faults.has(key)) row.outcome.faults.set(key, fault[lang]);
  const accepted = newRows.filter(
    ({ outcome }) => !['name', 'kind', visibilityKey].some((key) => outcome.faults.has(key)),
  );
  const added = await addActors(writer, accepted);
  const possible = edits.flatMap((edit) => (edit.row.actor ? [{ ...edit, actorId: edit.row.actor.id }] : []));
  const faults = await storedFaults(writer, possible);
  for (const [{ row, key }, fault] of faults) row.faults.set(key, fault[lang]);
  const right = possible.filter((edit) => !faults.has(edit));
  for (const { row, field, value } of right) row.shown.set(field.key, field.show(value, lang));
  const cells = right.map(({ actorId, key, before, value }) => ({ actorId, key, before, value }));
  const written = await writeCells(writer, cells, writeChanges);
  const cleared = new Set(written.filter((cell) => cell.cleared).map((cell) => cell.actorId));
  for (const { row, actorId } of right) if (cleared.has(actorId)) row.hasSuccessor = true;
  return { cells: [...added, ...written], detail: rows };
}

/** The faults that depend on what else is stored. */
async function storedFaults(writer: Writer, edits: readonly Edit[]): Promise<Map<Edit, Said>> {
  const faults = new Map(
    [...(await editFaults(writer, edits))].map(([edit, fault]) => [edit, fault.message]),
  );
  for (const [edit, fault] of await raisedEditFaults(writer, edits)) faults.set(edit, fault);
  for (const edit of await takenAddresses(writer, edits)) faults.set(edit, contactRefusals.ADDRESS_TAKEN);
  for (const [edit, fault] of await membershipFaults(writer, edits)) faults.set(edit, fault);
  for (const edit of edits)
    if (linkKeyType(edit.key) && linkedSlugs(edit.value).includes(edit.row.actor?.slug ?? ''))
      faults.set(edit, linkFaultWords.OTHER_ITSELF);
  return faults;
}

interface ReadBatch {
  readonly rows: RowOutcome[];
  readonly edits: Edit[];
  /** Cells that somebody changed since they were seen. */
  readonly conflicts: Edit[];
  readonly newRows: (NewRow & { readonly outcome: RowOutcome })[];
}

async function readBatch(writer: Writer, { rows, lang, ask }: Omit<Batch, 'once'>): Promise<ReadBatch> {
  const keys = rows.flatMap((row) => row.cells.map((cell) => cell.column));
  const directory = keys.some(linkKeyType) ? await indexOfChange(writer) : null;
  const columns = (await readTableFields(writer, keys)).map((field) => withLinkParser(field, directory));
  const fields = fieldsByKey(columns, keys.filter(membershipKeyYear));
  const actors = await readEditedRows(
    writer,
    rows.flatMap((row) => row.id ?? []),
    keys,
  );
  const read: ReadBatch = { rows: [], edits: [], conflicts: [], newRows: [] };
  const met = new Set<string>();
  const parse = parserOf(rows, lang, ask);
  for (const [index, { id, cells }] of rows.entries()) {
    const actor = actors.get(id ?? '') ?? null;
    const row: RowOutcome = { actor, shown: new Map(), faults: new Map() };
    const values = new Map<string, CellValue>();
    read.rows.push(row);
    if (id === null) read.newRows.push({ values, outcome: row });
    for (const cell of cells) {
      const key = cell.column;
      const field = fields.get(key);
      const place = placeKey({ actorId: id ?? String(index), key });
      const isRepeated = met.has(place);
      met.add(place);
      const isOpen = field !== undefined && isEditable(field, actor);
      if (!isOpen || isRepeated || (id !== null && !actor)) {
        const fault = isRepeated ? 'REPEATED' : isOpen ? 'ROW_GONE' : 'COLUMN_GONE';
        row.faults.set(key, cellFaults[fault][lang]);
        continue;
      }
      if (id === null && key === visibilityKey && cell.text.trim() === '') continue;
      const before = actor && field.read(actor);
      const textIn = (one: Lang): string => (actor ? cellText(field, actor, one) : '');
      row.shown.set(key, textIn(lang));
      // What stands in for a missing value is no entry.
      if (before === null && cell.text !== '' && cell.text === textIn(lang)) continue;
      const wanted = wantedValue(field, before, cell, lang, parse);
      if (!wanted.ok) row.faults.set(key, wanted.refusals.join(' '));
      const value = wanted.ok ? wanted.value : before;
      const edit = { actorId: id ?? '', key, before, value, field, row };
      const isStale =
        actor &&
        cell.seen !== undefined &&
        !languages.some((one) => [field.show(before, one), textIn(one)].includes(cell.seen ?? ''));
      if (wanted.ok && sameValue(before, value)) continue;
      // Even a wrong entry is told of the other value, since the row takes it as seen from here on.
      if (isStale) read.conflicts.push(edit);
      else if (wanted.ok) read.edits.push(edit);
      if (wanted.ok) values.set(key, value);
    }
  }
  return read;
}

interface Parse {
  (field: Field, text: string): ReturnType<Field['parse']>;
  /** Whether a text that the cell shows already would be read as the cell means it. */
  keeps(field: Field, text: string): boolean;
}

/** A selection gives one text to all its rows: it is read once, not once a row. */
function parserOf(rows: Batch['rows'], lang: Lang, ask: Ask | undefined): Parse {
  const cells = rows.flatMap((row) => row.cells);
  const notationOf = batchNotation(cells, lang, ask ?? null);
  const shownBy = batchNotation(cells, lang, ask ? () => undefined : null);
  const read = (field: Field, text: string, notation: Notation | null): ReturnType<Parse> =>
    notation ? field.parse(text, notation) : refuse({ code: 'AMBIGUOUS', message: cellFaults.AMBIGUOUS });
  let last: { field: Field; text: string; read: ReturnType<Parse> } | null = null;
  const parse = (field: Field, text: string): ReturnType<Parse> => {
    if (last?.field !== field || last.text !== text)
      last = { field, text, read: read(field, text, notationOf(field, text)) };
    return last.read;
  };
  const keeps = (field: Field, text: string): boolean => shownBy(field, text)?.dateOrder !== 'month-first';
  return Object.assign(parse, { keeps });
}

function wantedValue(
  field: Field,
  before: CellValue,
  { text, mode, isTyped }: BatchCell,
  lang: Lang,
  parse: Parse,
): Result<CellValue, string> {
  // A value left as it was is not checked, so an odd imported one blocks nothing.
  if (!mode && before !== null && text === field.show(before, lang) && parse.keeps(field, text))
    return ok(before);
  const ambiguity = isTyped && ambiguityIn(field.type, text, lang);
  if (ambiguity) return refuse(ambiguity[lang]);
  const read = parse(field, text);
  if (!read.ok) return refuse(...read.refusals.map((one) => one.message[lang]));
  // Only an empty text clears a value: not « ? », « NC » or a formula's error, which `parse` reads as blank.
  const typed = read.value === null ? withoutInvisibleMarks(text).trim() : '';
  if (typed !== '') return refuse(cellFaults.NO_VALUE[lang](typed.slice(0, 100)));
  const [held, given] = [valueList(before), new Set(valueList(read.value))];
  const listed = mode === 'add' ? [...new Set([...held, ...given])] : held.filter((one) => !given.has(one));
  const value = mode && field.many ? listed : read.value;
  // As it will be read: a sector is left out where one of the territory's own under it is given.
  return ok(field.read({ id: '', slug: '', rank: 0, values: { [field.key]: value?.length ? value : null } }));
}

async function nameAuthors(writer: Writer, conflicts: readonly Edit[], lang: Lang): Promise<void> {
  const mandates = await lastAuthors(writer, conflicts);
  const people = await whoDecided(writer, [...mandates.values()], writer.territory?.id ?? '');
  for (const edit of conflicts) {
    const name = people.get(mandates.get(placeKey(edit)) ?? '')?.name ?? null;
    edit.row.faults.set(edit.key, cellFaults.CHANGED[lang](name, edit.field.show(edit.before, lang)));
  }
}
