// The journal is public: its entries name neither a contact nor an organisation.

import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { plainText } from '#kit/base/text.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { among, rowsAsJson } from '#kit/db/parameters.ts';
import type { Changes, FaultAt } from '#kit/fields/record.ts';
import { columnsOf, insertRow, updateRow } from '#kit/fields/sql.ts';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { compareNames, contactRetentionYears, undoDays } from '#people/public.ts';
import { type Revocation, recordAddresses } from '#people/writes.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { discardUploadsWith, removeDiscardedUploads } from '#register/actors/core/uploads.writes.ts';
import { markUndone, storeOwnChange } from '#register/actors/fields/history.actions.ts';
import { endAddresses, type FormerAddress } from './access.writes.ts';
import type { ContactValues } from './fields.rules.ts';
import { changedContact, contactFields, firstNameAfter } from './fields.rules.ts';
import { moveToBin, takeFromBin, withHistory } from './history.actions.ts';
import { clearFormerMain, storedMain } from './main-contact.writes.ts';
import { type Contact, type Note, readContacts } from './queries.ts';
import { consentUnder, inheritsPhone } from './successor.writes.ts';

const deletedDays = 30;

export type Refusal = Objection<'ADDRESS_TAKEN' | 'NOT_IN_BIN' | 'ALREADY_DONE'>;
type ContactRefusal = Refusal | FaultAt | Objection<'CONTACT_EMPTY'>;
type Done = Promise<Result<null, Refusal>>;
type Row = ContactValues & Pick<Contact, 'id' | 'actorId'>;

function change<Other = never>(
  ctx: Ctx,
  event: string,
  once: string,
  work: (tx: Tx) => Promise<Refusal | readonly NoInfer<Other>[] | null>,
): Promise<Result<null, Refusal | Other>> {
  return runAction<null, Refusal | Other>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once,
    events: { event, subject: 'register/contacts' },
    constraints: { contact_address_once: { field: null, code: 'ADDRESS_TAKEN' } },
    work: async (tx) => {
      await holdValues(tx);
      const refused = await work(tx);
      if (refused === null) return ok(null);
      return 'code' in refused ? refuse(refused) : refuse(...refused);
    },
  });
}

export async function writeContact(tx: Tx, row: Row, isNew: boolean, edited = true): Promise<void> {
  const { id, actorId } = row;
  if (row.main) await clearFormerMain(tx, id, actorId);
  const columns = { ...columnsOf(contactFields, row), edited };
  await (isNew
    ? insertRow(tx, 'register.contact', { id, actor_id: actorId, ...columns })
    : updateRow(tx, 'register.contact', id, {
        ...columns,
        main: storedMain(row.main, actorId),
        founder_name: consentUnder(row.name),
      }));
}

export interface SavedRecord {
  readonly id: string;
  /** Its line in the history; null when nothing changed. */
  readonly changeId: string | null;
  readonly isPhoneCleared?: boolean;
}

/** Adds a contact to an actor, or edits the one with this id. A form sends the predecessor's phone number back, so it is cleared. */
export async function saveContact(
  ctx: Ctx,
  { id: editedId, actorId }: { readonly id: string | null; readonly actorId: string },
  changes: Changes<ContactValues>,
  once: string,
  origin: 'form' | 'api' = 'form',
): Promise<Result<SavedRecord, ContactRefusal>> {
  const id = editedId ?? newId(ctx.now());
  let changeId: string | null = null;
  let isPhoneCleared = false;
  const done = await change<ContactRefusal>(ctx, 'contact.saved', once, async (tx) => {
    const held = await readContacts({ db: tx, territory: ctx.territory }, [actorId]);
    const before = editedId === null ? null : found(held.find((one) => one.id === id));
    const changed = changedContact(before, changes);
    if (!changed.ok) return changed.refusals;
    const same = held.filter((one) => one.email !== null && one.email === changed.value.email);
    if (same.length > 0 && !same.some((one) => one.id === id))
      return { field: 'email', code: 'ADDRESS_TAKEN' };
    const replaced = held
      .filter((one) => changed.value.main && one.main && one.id !== id)
      .map((one) => one.id);
    isPhoneCleared = origin === 'form' && inheritsPhone(before, changed.value);
    const phone = isPhoneCleared ? null : changed.value.phone;
    changeId = await withHistory(tx, ctx, { kind: 'contact', id, actorId, replaced }, () =>
      writeContact(tx, { ...changed.value, phone, id, actorId }, before === null),
    );
    await recordAddresses(tx, [{ id, before }], { at: ctx.now(), data: ctx.data });
    if (before?.email && before.email !== changed.value.email)
      await endAddresses(tx, [{ actorId, contactId: id, email: before.email }], {
        at: ctx.now(),
        data: ctx.data,
      });
    return null;
  });
  return done.ok ? ok({ id, changeId, isPhoneCleared }) : done;
}

interface WrittenNote extends Pick<Note, 'actorId' | 'notedOn' | 'body' | 'contactId' | 'mandateId'> {
  /** Null for a new one. */
  readonly id: string | null;
  /** Without it, the stored follow-up is kept. */
  readonly followUp?: Pick<Note, 'dueOn' | 'ownerId' | 'doneOn'>;
}

export async function saveNote(
  ctx: Ctx,
  note: WrittenNote,
  once: string,
): Promise<Result<SavedRecord, Refusal>> {
  const { actorId, notedOn, body, contactId, mandateId, followUp } = note;
  const id = note.id ?? newId(ctx.now());
  const { dueOn = null, ownerId = null, doneOn = null } = followUp ?? {};
  const planned = followUp
    ? sql`, due_on = excluded.due_on, owner_id = excluded.owner_id, done_on = excluded.done_on`
    : sql``;
  let changeId: string | null = null;
  const done = await change(ctx, 'note.saved', once, async (tx) => {
    changeId = await withHistory(tx, ctx, { kind: 'note', id, actorId }, () =>
      sql`insert into register.note (id, actor_id, noted_on, body, contact_id, mandate_id, due_on, owner_id, done_on)
      values (${id}, ${actorId}, ${notedOn}, ${body}, (select id from register.contact where id = ${contactId}), ${mandateId},
        ${dueOn}, ${ownerId}, ${doneOn})
      on conflict (id) do update
      set noted_on = excluded.noted_on, body = excluded.body, contact_id = excluded.contact_id ${planned}`.execute(
        tx,
      ),
    );
    return null;
  });
  return done.ok ? ok({ id, changeId }) : done;
}

/**
 * Hides rows that the caller has read in its own territory, and answers the deletion's id. A contact's notes are hidden with it, and
 * its survey links stop working.
 */
export async function deleteRows(
  ctx: Ctx,
  kind: 'contact' | 'note',
  ids: readonly string[],
  once: string,
): Promise<Result<string, Refusal>> {
  const deletionId = newId(ctx.now());
  const done = await change(ctx, `${kind}.deleted`, once, async (tx) => {
    const cells = await moveToBin(tx, kind, ids, { deletionId, at: ctx.now(), data: ctx.data });
    await storeOwnChange(tx, ctx, cells, deletionId);
    return null;
  });
  return done.ok ? ok(deletionId) : done;
}

/** Restores deleted contacts and notes of the caller's territory. A main contact that was chosen meanwhile stays the main one. */
export function restoreRows(ctx: Ctx, ids: readonly string[], once: string): Done {
  return change(ctx, 'contacts.restored', once, async (tx) => {
    const inBin = sql`select id, deletion_id from register.contact where deletion_id is not null
      union all select id, deletion_id from register.note where deletion_id is not null`;
    const { rows: whole } = await sql<{ id: string }>`select deletion_id as id from (${inBin}) as bin
      group by deletion_id having bool_and(bin.id = any(${ids}::uuid[]))`.execute(tx);
    await markUndone(
      tx,
      ctx,
      whole.map((row) => row.id),
    );
    return (await takeFromBin(tx, ids)).length > 0 ? null : { field: null, code: 'NOT_IN_BIN' };
  });
}

/** Removes deleted contacts and notes of the caller's territory for good. */
export function purgeRows(ctx: Ctx, ids: readonly string[], once: string): Done {
  return change(ctx, 'contacts.purged', once, async (tx) => {
    for (const table of ['note', 'contact'])
      await sql`delete from ${sql.id('register', table)} where id = any(${ids}::uuid[]) and deleted_at is not null`.execute(
        tx,
      );
    return null;
  });
}

/** Undo data. It holds personal data, so store it only where an erasure reaches it. */
export interface ContactChange {
  readonly id: string;
  /** Null for a contact that was added. */
  readonly before: ContactValues | null;
}

interface ContactEntry extends Omit<Row, 'id' | 'main' | 'firstName'>, Partial<Pick<Row, 'firstName'>> {
  /** The id of the contact whose address this one replaces. */
  readonly replaces?: string;
}

/**
 * Adds or updates contacts of the territory's actors in the caller's transaction, and answers what changed. A contact is found by
 * its address, or else by `replaces` or its name. A null keeps the stored value; an organisation's first contact becomes its main one.
 */
export async function upsertContacts(
  writer: Reader & Revocation & { readonly db: Tx },
  given: readonly ContactEntry[],
  origin: 'person' | 'import' = 'person',
): Promise<ContactChange[]> {
  const stored: Row[] = await readContacts(writer, [...new Set(given.map((one) => one.actorId))]);
  const byActor = Map.groupBy(stored, (one) => one.actorId);
  const changes = new Map<string, ContactChange>();
  // A new contact has an address of its own, and is the main one only if it is alone: they can be written together, last.
  const added = new Map<string, Row>();
  const former: FormerAddress[] = [];
  for (const one of given) {
    const held = byActor.get(one.actorId) ?? [];
    const email = one.email?.toLowerCase() ?? null;
    const isNamesake = (other: Row): boolean =>
      (email === null || other.email === null) && plainText(other.name ?? '') === plainText(one.name ?? '');
    const before =
      held.find((other) => email !== null && other.email === email) ??
      held.find((other) => other.id === one.replaces) ??
      held.find(isNamesake);
    const isSuccessor = compareNames(before?.name ?? null, one.name) === 'other';
    const kept = isSuccessor ? undefined : before;
    const row: Row = {
      id: before?.id ?? newId(writer.at),
      actorId: one.actorId,
      name: one.name ?? before?.name ?? null,
      firstName: one.firstName ?? (before ? firstNameAfter(before, one.name ?? before.name) : null),
      jobTitle: one.jobTitle ?? kept?.jobTitle ?? null,
      email: email ?? before?.email ?? null,
      phone: one.phone ?? kept?.phone ?? null,
      main: before?.main ?? held.length === 0,
    };
    const fields = ['name', 'firstName', 'jobTitle', 'email', 'phone'] as const;
    if ((row.name ?? row.email ?? row.phone) === null || fields.every((key) => row[key] === before?.[key]))
      continue;
    if (before === undefined || added.has(row.id)) added.set(row.id, row);
    else await writeContact(writer.db, row, false, origin === 'person');
    if (before?.email && before.email !== row.email)
      former.push({
        actorId: row.actorId,
        contactId: row.id,
        email: before.email,
        byImport: origin === 'import',
      });
    byActor.set(one.actorId, [...held.filter((other) => other !== before), row]);
    if (!changes.has(row.id)) changes.set(row.id, { id: row.id, before: before ?? null });
  }
  await insertContacts(writer.db, [...added.values()], origin === 'person');
  const written = [...changes.values()].map(({ id, before }) => ({
    id,
    before: before && { ...before, id },
  }));
  await recordAddresses(writer.db, written, writer);
  await endAddresses(writer.db, former, writer);
  return [...changes.values()];
}

async function insertContacts(tx: Tx, rows: readonly Row[], edited: boolean): Promise<void> {
  const atOnce = 2_000;
  for (let from = 0; from < rows.length; from += atOnce) {
    const some = rows
      .slice(from, from + atOnce)
      .map((row) => ({ id: row.id, actor_id: row.actorId, ...columnsOf(contactFields, row), edited }));
    const names = sql.join(Object.keys(some[0] ?? {}).map((name) => sql.id(name)));
    await sql`insert into register.contact (${names})
      select ${names} from jsonb_populate_recordset(null::register.contact, ${rowsAsJson(some)}::jsonb)`.execute(
      tx,
    );
  }
}

/** Undoes `upsertContacts`. A contact that was deleted or erased since does not come back. */
export async function undoContacts(
  tx: Tx,
  changes: readonly ContactChange[],
  { at, data }: Revocation,
): Promise<void> {
  const added = changes.flatMap(({ id, before }) => (before ? [] : id));
  const edited = changes.flatMap(({ id, before }) => (before ? { ...before, id } : []));
  if (added.length > 0) {
    const { rows } = await sql<FormerAddress>`
      delete from register.contact where ${among('id', added)} returning actor_id as "actorId", email`.execute(
      tx,
    );
    await endAddresses(tx, rows, { at, data });
  }
  if (edited.length === 0) return;
  const ids = edited.map((one) => one.id);
  const { rows } = await sql<
    Pick<Row, 'id' | 'actorId' | 'name' | 'email'> & { isReplaced: boolean }
  >`with restored as (
      update register.contact as c set name = one.name, job_title = one."jobTitle", email = one.email, phone = one.phone,
        first_name = one."firstName"
      from jsonb_to_recordset(${rowsAsJson(edited)}::jsonb)
        as one (id uuid, name text, "firstName" text, "jobTitle" text, email text, phone text)
      where c.id = one.id and ${among('c.id', ids)} returning c.id, c.email)
    select id, was.actor_id as "actorId", was.email, was.name, was.email is distinct from restored.email as "isReplaced"
    from restored join register.contact as was using (id)`.execute(tx);
  await recordAddresses(
    tx,
    rows.map((before) => ({ id: before.id, before })),
    { at, data },
  );
  const former = rows.flatMap(({ id, actorId, email, isReplaced }) =>
    email !== null && isReplaced ? { contactId: id, actorId, email, byImport: true } : [],
  );
  await endAddresses(tx, former, { at, data });
}

/** Removes the contacts and notes that were deleted a month ago, old requests for access, and the contacts, notes and mail history of organisations that left the directory long ago. */
export async function eraseExpiredContacts(ctx: Ctx): Promise<void> {
  const leftLongAgo = sql`register.survivor(actor_id) in (select id from register.actor where state <> 'listed'
    and withdrawn_at < ${ctx.now()}::timestamptz - make_interval(years => ${contactRetentionYears}))`;
  const expired = sql`deleted_at < ${ctx.now()}::timestamptz - make_interval(days => ${deletedDays}) or ${leftLongAgo}`;
  await runAction<number, never>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once: null,
    events: (count) =>
      count === 0 ? [] : { event: 'contacts.erased', subject: 'people/retention', data: { count } },
    work: async (tx) => {
      const mail = await sql`delete from register.sent_mail where ${leftLongAgo} returning id`.execute(tx);
      const requests = await sql`delete from register.access_request
        where at < ${ctx.now()}::timestamptz - make_interval(days => ${undoDays}) returning id`.execute(tx);
      const notes = await sql`delete from register.note where ${expired} returning id`.execute(tx);
      const contacts = await sql<{
        email: string | null;
      }>`delete from register.contact where ${expired} returning email`.execute(tx);
      await discardUploadsWith(
        tx,
        ctx,
        contacts.rows.flatMap(({ email }) => email ?? []),
      );
      return ok(mail.rows.length + requests.rows.length + notes.rows.length + contacts.rows.length);
    },
  });
  // Since the beginning, to finish any removal that a crash interrupted.
  await removeDiscardedUploads(ctx, new Date(0));
}
