import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { choiceColours } from '#kit/base/colours.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { plainText } from '#kit/base/text.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Fault, Form } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { owned, ownedActor, type Reader } from '#register/actors/core/territory.queries.ts';
import { createColumn } from '#register/actors/fields/create.actions.ts';
import { choiceColour } from '#register/actors/fields/describe.rules.ts';
import type { OwnChoice, OwnColumn } from '#register/actors/fields/field.rules.ts';
import {
  choiceNameMax,
  choicesMax,
  type NameFault,
  nameFault,
  typedChoices,
  withChoices,
} from '#register/actors/fields/names.rules.ts';
import { actorFields, ownColumns } from '#register/actors/fields/queries.ts';
import type { FieldAuthor } from '#register/actors/fields/values.actions.ts';
import { headingKey } from '#register/actors/model/import-fields.rules.ts';
import { type FieldType, fieldTypes } from '#register/actors/model/shipped-fields.rules.ts';
import { columnCells } from './queries.ts';
import { hasChoices, retype } from './retype.rules.ts';

export type ColumnCode =
  | NameFault
  | 'TYPE_REQUIRED'
  | 'CHOICES_REQUIRED'
  | 'CHOICE_INVALID'
  | 'CHOICE_TWICE'
  | 'TOO_MANY_CHOICES'
  | 'CHANGED_MEANWHILE'
  | 'RESTORED_NAME_TAKEN';
type Outcome = Result<string, Fault<ColumnCode | 'ALREADY_DONE'>>;

export interface ColumnRequest {
  readonly ctx: Ctx;
  readonly viewer: Viewer;
  readonly once: string;
}

/** The journal is public: its entry has the column's key, never its name, choices or values. */
function change(
  { ctx, viewer, once }: ColumnRequest,
  event: string,
  work: (tx: Tx, reader: Reader, author: FieldAuthor) => Promise<Outcome>,
): Promise<Outcome> {
  const [{ acting }, territory] = [viewer, found(ctx.territory)];
  if (acting === null || !may(viewer, registerPermissions, 'register.configure', territory.id))
    throw new Stop('NOT_FOUND');
  return runAction<string, Fault<ColumnCode | 'ALREADY_DONE'>>(ctx, {
    allowed: those(registerPermissions, 'register.configure'),
    once,
    events: (key) => ({ event, subject: `register/columns/${territory.id}`, data: { key } }),
    work: async (tx) => {
      await holdValues(tx);
      return work(tx, { db: tx, territory }, { acting, at: ctx.now() });
    },
  });
}

async function columnOf(reader: Reader, key: string): Promise<OwnColumn> {
  return found((await ownColumns(reader)).find((column) => column.key === key));
}

/** Caches are told of the actors whose value now reads differently. */
async function store(tx: Tx, reader: Reader, column: OwnColumn, at: Date): Promise<Outcome> {
  const { label } = column;
  await sql`update register.own_column set name_fr = ${label.fr}, name_en = ${label.en || label.fr}, name_key = ${headingKey(label.fr)},
      type = ${column.type}, choices = ${JSON.stringify(column.choices)}::jsonb, public = ${column.public},
      hidden = ${column.hidden ?? false},
      removed_at = ${column.removed ? at : null}
    where id = ${column.id}`.execute(tx);
  await sql`select register.note_actors(array(select actor_id from register.own_value
    where field = ${column.key} and ${ownedActor(reader, 'actor_id')}))`.execute(tx);
  return ok(column.key);
}

function choiceFaults(choices: readonly OwnChoice[]): Fault<ColumnCode>[] {
  const names = choices.filter((choice) => !choice.removed).map((choice) => choice.name);
  const fault = (code: ColumnCode): Fault<ColumnCode>[] => [{ field: 'choices', code }];
  if (names.length === 0) return fault('CHOICES_REQUIRED');
  if (names.length > choicesMax) return fault('TOO_MANY_CHOICES');
  if (names.some((name) => name.length > choiceNameMax || /[;|\n]/.test(name)))
    return fault('CHOICE_INVALID');
  return new Set(names.map(plainText)).size < names.length ? fault('CHOICE_TWICE') : [];
}

export function addColumn(request: ColumnRequest, form: Form): Promise<Outcome> {
  return change(request, 'column.added', async (tx, reader, author) => {
    const label = { fr: form.text('nameFr'), en: form.text('nameEn') };
    const type = fieldTypes.find((one) => one === form.text('type'));
    const choices = type && hasChoices(type) ? typedChoices(form.text('choices')) : [];
    const faults = type && hasChoices(type) ? choiceFaults(withChoices([], choices)) : [];
    if (!type) faults.push({ field: 'type', code: 'TYPE_REQUIRED' });
    const made = await createColumn(
      tx,
      reader,
      { label, type: type ?? 'text', choices, public: form.text('public') !== '' },
      author,
    );
    if (!made.ok) return refuse(...made.refusals.map((code) => ({ field: 'nameFr', code })), ...faults);
    return faults.length > 0 ? refuse(...faults) : made;
  });
}

/** Renames a column and its choices, colours and adds choices, and removes those whose name was emptied. What is not sent stays. */
export function editColumn(request: ColumnRequest, key: string, form: Form): Promise<Outcome> {
  return change(request, 'column.edited', async (tx, reader, { at }) => {
    const column = await columnOf(reader, key);
    const label =
      'nameFr' in form.values ? { fr: form.text('nameFr'), en: form.text('nameEn') } : column.label;
    const renamed = column.choices.map((held) => {
      const colour = choiceColours.find((one) => one === form.text(`${held.code}_colour`));
      const choice = colour && colour !== choiceColour(held) ? { ...held, colour } : held;
      const name = form.text(choice.code);
      return choice.removed || !(choice.code in form.values)
        ? choice
        : { ...choice, name: name || choice.name, removed: name === '' };
    });
    const choices = hasChoices(column.type)
      ? withChoices(renamed, typedChoices(form.text('choices')))
      : column.choices;
    const code = nameFault(
      label,
      (await actorFields(reader)).filter((field) => field.key !== key),
      column.label,
    );
    const faults = [
      ...(code ? [{ field: 'nameFr', code }] : []),
      ...(hasChoices(column.type) ? choiceFaults(choices) : []),
    ];
    return faults.length > 0 ? refuse(...faults) : store(tx, reader, { ...column, label, choices }, at);
  });
}

export function setPublic(request: ColumnRequest, key: string, isPublic: boolean): Promise<Outcome> {
  return change(
    request,
    isPublic ? 'column.published' : 'column.made_private',
    async (tx, reader, { at }) => {
      const column = await columnOf(reader, key);
      return store(
        tx,
        reader,
        { ...column, public: isPublic, hidden: column.hidden === true && !isPublic },
        at,
      );
    },
  );
}

/** The table shows the own columns with these keys, and hides the others. */
export function chooseShownColumns(request: ColumnRequest, keys: readonly string[]): Promise<Outcome> {
  return change(request, 'columns.chosen', async (tx, reader) => {
    const isHidden = sql`(key <> all(${keys}::text[]))`;
    const { rows } = await sql<{ key: string }>`update register.own_column set hidden = ${isHidden}
      where ${owned(reader)} and removed_at is null and hidden <> ${isHidden} returning key`.execute(tx);
    if (rows.length === 0) return refuse({ field: null, code: 'ALREADY_DONE' });
    return ok(rows.map(({ key }) => key).join(' '));
  });
}

/** A removed column keeps its values. It comes back private, so that restoring publishes nothing. */
export function setRemoved(request: ColumnRequest, key: string, removed: boolean): Promise<Outcome> {
  return change(request, removed ? 'column.removed' : 'column.restored', async (tx, reader, { at }) => {
    const column = await columnOf(reader, key);
    if (column.removed === removed) return refuse({ field: null, code: 'ALREADY_DONE' });
    // A built-in field of the same name came with a later release, and cannot be renamed.
    if (
      !removed &&
      nameFault(
        column.label,
        (await actorFields(reader)).filter((field) => field.own),
      )
    )
      return refuse({ field: null, code: 'RESTORED_NAME_TAKEN' });
    return store(tx, reader, { ...column, removed, public: false }, at);
  });
}

/** `announced`: how many values the page said would be lost. */
export function retypeColumn(
  request: ColumnRequest,
  key: string,
  type: FieldType,
  announced: number,
): Promise<Outcome> {
  return change(request, 'column.retyped', async (tx, reader, { at }) => {
    const before = await columnOf(reader, key);
    if (before.type === type) return refuse({ field: null, code: 'ALREADY_DONE' });
    const { column, cells, lost } = retype(before, type, await columnCells(reader, before));
    if (lost.length !== announced) return refuse({ field: null, code: 'CHANGED_MEANWHILE' });
    const stored = await store(tx, reader, column, at);
    // Each value keeps its author and date, which also decide between merged profiles.
    const rows = JSON.stringify(cells.map(({ actorId, value }) => ({ actor_id: actorId, value })));
    await sql`with given as (select * from jsonb_to_recordset(${rows}::jsonb) as one (actor_id uuid, value jsonb)),
      emptied as (delete from register.own_value as v using given where v.actor_id = given.actor_id and v.field = ${key} and given.value is null)
      update register.own_value as v set value = given.value from given
      where v.actor_id = given.actor_id and v.field = ${key} and given.value is not null`.execute(tx);
    await sql`select register.note_actors(${cells.map((cell) => cell.actorId)}::uuid[])`.execute(tx);
    return stored;
  });
}

export function moveColumn(request: ColumnRequest, key: string, step: -1 | 1): Promise<Outcome> {
  return change(request, 'column.moved', async (tx, reader) => {
    const shown = (await ownColumns(reader)).filter((column) => !column.removed);
    const column = found(shown.find((one) => one.key === key));
    const other = shown[shown.indexOf(column) + step];
    if (!other) return refuse({ field: null, code: 'ALREADY_DONE' });
    await sql`update register.own_column as c set position = other.position from register.own_column as other
      where c.id in (${column.id}, ${other.id}) and other.id in (${column.id}, ${other.id}) and other.id <> c.id`.execute(
      tx,
    );
    return ok(key);
  });
}
