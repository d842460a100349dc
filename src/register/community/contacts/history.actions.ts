// The lines that contacts and notes add to the history of changes, and their undo.

import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { type Revocation, recordAddresses } from '#people/writes.ts';
import type { ChangedCell } from '#register/actors/fields/change.rules.ts';
import { storeOwnChange } from '#register/actors/fields/history.actions.ts';
import { endAddresses, type FormerAddress } from './access.writes.ts';
import { noteJson, undoNoteSaves } from './note-history.actions.ts';

export type RecordKind = 'contact' | 'note';

const savedJson = {
  // Without a first name, the text is that of the changes stored before contacts had one, which can then still be undone.
  contact: sql`(jsonb_build_object('name', name, 'job_title', job_title, 'email', email, 'phone', phone, 'main', main)
    || jsonb_strip_nulls(jsonb_build_object('first_name', first_name)))::text`,
  note: noteJson('r'),
} as const;

/** What a form can change of a contact or a note, as JSON. Null if it does not exist, or is in the bin. */
async function storedValues(tx: Tx, kind: RecordKind, id: string): Promise<string | null> {
  const { rows } = await sql<{
    text: string;
  }>`select ${savedJson[kind]} as text from ${sql.id('register', kind)} as r
    where id = ${id} and deleted_at is null`.execute(tx);
  return rows[0]?.text ?? null;
}

interface Saving {
  readonly kind: RecordKind;
  readonly id: string;
  readonly actorId: string;
  /** For a contact that becomes the main one: the one that was. */
  readonly replaced?: readonly string[];
}

/** Runs `write`, and keeps what it changed. Answers the change's id; null when nothing changed. */
export async function withHistory(
  tx: Tx,
  ctx: Ctx,
  { kind, id, actorId, replaced }: Saving,
  write: () => Promise<unknown>,
): Promise<string | null> {
  const before = await storedValues(tx, kind, id);
  await write();
  const value = await storedValues(tx, kind, id);
  const key = `${kind}${before === null ? 'Added' : 'Edited'}`;
  return storeOwnChange(
    tx,
    ctx,
    before === value && !replaced?.length ? [] : [{ actorId, key, recordId: id, before, value, replaced }],
  );
}

/** Puts rows in the bin, and answers those that were not there yet. */
export async function moveToBin(
  tx: Tx,
  kind: RecordKind,
  ids: readonly string[],
  { deletionId, at, data }: Revocation & { readonly deletionId: string },
): Promise<ChangedCell[]> {
  const { rows } = await sql<{ recordId: string; actorId: string }>`
    update ${sql.id('register', kind)} set deletion_id = ${deletionId}, deleted_at = ${at}
    where id = any(${ids}::uuid[]) and deleted_at is null returning id as "recordId", actor_id as "actorId"`.execute(
    tx,
  );
  if (kind === 'contact') {
    const former = await sql<FormerAddress>`
      select id as "contactId", actor_id as "actorId", email from register.contact where id = any(${ids}::uuid[])`.execute(
      tx,
    );
    await endAddresses(tx, former.rows, { at, data });
  }
  return rows.map((row) => ({ ...row, key: `${kind}Deleted`, before: null, value: deletionId }));
}

/** Answers the ids restored. A main contact that was chosen meanwhile stays the main one. */
export async function takeFromBin(tx: Tx, ids: readonly string[]): Promise<string[]> {
  const chosen = sql`id = any(${ids}::uuid[]) and deleted_at is not null`;
  const contacts = await sql<{
    id: string;
  }>`update register.contact as r set deletion_id = null, deleted_at = null,
    main = main and not exists (select from register.contact
      where actor_id = r.actor_id and main and (deleted_at is null or (${chosen} and id > r.id)))
    where ${chosen} returning id`.execute(tx);
  const notes = await sql<{ id: string }>`
    update register.note set deletion_id = null, deleted_at = null where ${chosen} returning id`.execute(tx);
  return [...contacts.rows, ...notes.rows].map((row) => row.id);
}

/** Undoes the cells that are about contacts and notes, and answers them, apart from those that changed again since. */
export async function undoRecords(
  tx: Tx,
  cells: readonly ChangedCell[],
  { at, data }: Revocation,
): Promise<ChangedCell[]> {
  const deleted = cells.filter((cell) => /^(contact|note)Deleted$/.test(cell.key));
  const restored = await undoDeletion(tx, deleted);
  const notes = cells.filter((cell) => /^note(Added|Edited)$/.test(cell.key));
  if (notes.length > 0) return undoNoteSaves(tx, notes, at);
  const [saved] = cells.filter((cell) => /^contact(Added|Edited)$/.test(cell.key));
  return saved && (await undoSave(tx, saved, { at, data }))
    ? [saved]
    : deleted.filter((cell) => restored.has(cell.recordId ?? ''));
}

/** A contact whose address was entered again since stays in the bin. */
async function undoDeletion(tx: Tx, [cell]: readonly ChangedCell[]): Promise<Set<string>> {
  if (!cell) return new Set();
  const { rows } = await sql<{ id: string }>`select id from register.note where deletion_id = ${cell.value}
    union all select id from register.contact as r where deletion_id = ${cell.value} and not exists (
      select from register.contact where actor_id = r.actor_id and email = r.email and deleted_at is null)`.execute(
    tx,
  );
  return new Set(
    await takeFromBin(
      tx,
      rows.map((row) => row.id),
    ),
  );
}

/** An added contact goes to the bin; an edited one gets its earlier values. */
async function undoSave(
  tx: Tx,
  { recordId: id = '', before, value, replaced = [] }: ChangedCell,
  { at, data }: Revocation,
): Promise<boolean> {
  if ((await storedValues(tx, 'contact', id)) !== value) return false;
  const earlier = sql`jsonb_populate_record(null::register.contact, ${before}::text::jsonb) as earlier`;
  const others = sql`select from register.contact where actor_id = r.actor_id and id <> r.id and deleted_at is null`;
  if (before === null) await moveToBin(tx, 'contact', [id], { deletionId: newId(at), at, data });
  else {
    const {
      rows: [restored],
    } =
      await sql<FormerAddress>`update register.contact as r set name = earlier.name, first_name = earlier.first_name, job_title = earlier.job_title,
        email = earlier.email, phone = earlier.phone, main = earlier.main and not exists (${others} and main)
      from ${earlier} where r.id = ${id} and not exists (${others} and email = earlier.email)
      returning r.actor_id as "actorId", r.email`.execute(tx);
    if (!restored) return false;
    const { email, name } = JSON.parse(String(value)) as { name: string | null; email: string | null };
    await recordAddresses(tx, [{ id, before: { id, name, email } }], { at, data });
    if (email && email !== restored.email)
      await endAddresses(tx, [{ ...restored, contactId: id, email }], { at, data });
  }
  await sql`update register.contact as r set main = true
    where id = any(${replaced}::uuid[]) and deleted_at is null and not exists (${others} and main)`.execute(
    tx,
  );
  return true;
}
