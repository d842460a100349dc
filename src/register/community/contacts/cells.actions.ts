// Writes the main contact from the table's cells, in the table's transaction.

import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { type Revocation, recordAddresses, type WrittenPerson } from '#people/writes.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { ChangedCell } from '#register/actors/fields/change.rules.ts';
import type { FieldEdit } from '#register/actors/fields/queries.ts';
import { endAddresses, type FormerAddress } from './access.writes.ts';
import { writeContact } from './actions.ts';
import { contactKeys, isContactKey } from './cells.rules.ts';
import { type ContactValues, firstNameAfter } from './fields.rules.ts';
import { type Contact, readContacts } from './queries.ts';
import { inheritedDetails, recentContactCells } from './successor.actions.ts';

type Writer = Reader & Revocation & { readonly db: Tx; readonly isUndo?: boolean };

async function contactsByActor(ctx: Reader, edits: readonly FieldEdit[]): Promise<Map<string, Contact[]>> {
  const ids = [...new Set(edits.map((one) => one.actorId))];
  return Map.groupBy(ids.length === 0 ? [] : await readContacts(ctx, ids), (one) => one.actorId);
}

/** The edits that give the main contact the address of another contact of the same organisation. */
export async function takenAddresses<Edit extends FieldEdit>(
  ctx: Reader,
  edits: readonly Edit[],
): Promise<Edit[]> {
  const addresses = edits.filter(({ key, value }) => key === 'contact_email' && value !== null);
  const held = await contactsByActor(ctx, addresses);
  return addresses.filter(({ actorId, value }) =>
    held.get(actorId)?.some((one) => !one.main && one.email === value),
  );
}

/** Takes the main contact with these very details out of the bin, with its notes. */
async function restoreDeleted(
  tx: Tx,
  actorId: string,
  { name, email, phone }: ContactValues,
): Promise<boolean> {
  const { rows } = await sql`update register.contact set deleted_at = null, deletion_id = null where id = (
    select id from register.contact where actor_id = ${actorId} and main and deleted_at is not null
      and (name, email, phone) is not distinct from (${name}::text, ${email}::text, ${phone}::text)
    order by deleted_at desc limit 1) returning id`.execute(tx);
  return rows.length > 0;
}

/** By organisation, the main contact that was deleted in the last hour: emptying its cells and typing them again may be a correction. */
async function justDeleted(
  { db, at }: Writer,
  actorIds: readonly string[],
): Promise<Map<string, WrittenPerson['before']>> {
  if (actorIds.length === 0) return new Map();
  const { rows } = await sql<Pick<Contact, 'id' | 'actorId' | 'name' | 'email'>>`
    select id, actor_id as "actorId", name, email from register.contact
    where ${among('actor_id', actorIds)} and main and deleted_at > ${at}::timestamptz - interval '1 hour'
    order by deleted_at, id`.execute(db);
  return new Map(rows.map((row) => [row.actorId, row]));
}

const nobody: ContactValues = {
  name: null,
  firstName: null,
  jobTitle: null,
  email: null,
  phone: null,
  main: true,
};

/** An organisation without a main contact gets one. One whose three cells are emptied goes to the bin. */
export async function writeContactCells(
  writer: Writer,
  cells: readonly ChangedCell[],
): Promise<ChangedCell[]> {
  const { db: tx, at } = writer;
  const held = await contactsByActor(writer, cells);
  const written: ChangedCell[] = [];
  const former: FormerAddress[] = [];
  const people: WrittenPerson[] = [];
  const withoutMain = cells.map((one) => one.actorId).filter((id) => !held.get(id)?.some((one) => one.main));
  const deleted = await justDeleted(writer, withoutMain);
  const renamed = new Set(
    cells.flatMap(({ key, actorId }) =>
      key === 'contact' && held.has(actorId) && !writer.isUndo ? actorId : [],
    ),
  );
  const recent = await recentContactCells(tx, [...renamed], at);
  for (const [actorId, own] of Map.groupBy(cells, (one) => one.actorId)) {
    const contacts = held.get(actorId) ?? [];
    const before = contacts.find((one) => one.main);
    const after = { ...(before ?? nobody) };
    // An undo may bring back an address that another contact has taken since.
    const possible = own.filter(
      ({ value }) => !contacts.some((one) => !one.main && value && one.email === value),
    );
    for (const { key, value } of possible)
      if (isContactKey(key)) after[contactKeys[key]] = value?.toString() ?? null;
    after.firstName = firstNameAfter(before ?? nobody, after.name);
    const cleared =
      before && renamed.has(actorId) ? inheritedDetails(before, after, recent.get(actorId)) : undefined;
    const restored = own.find((cell) => cell.cleared)?.cleared;
    for (const key of ['phone', 'jobTitle'] as const)
      after[key] = cleared?.[key] ? null : (after[key] ?? restored?.[key] ?? null);
    const isEmpty = (after.name ?? after.email ?? after.phone) === null;
    if (isEmpty && before) {
      await sql`update register.contact set deletion_id = ${newId(at)}, deleted_at = ${at} where id = ${before.id}`.execute(
        tx,
      );
    } else if (!isEmpty && (before || !(await restoreDeleted(tx, actorId, after)))) {
      const id = before?.id ?? newId(at);
      await writeContact(tx, { ...after, id, actorId }, before === undefined);
      people.push({ id, before: before ?? deleted.get(actorId) ?? null });
    }
    if (before && (isEmpty || (before.email && before.email !== after.email)))
      former.push({ actorId, contactId: before.id, email: before.email });
    // The predecessor's address may have been replaced first, and their erasure must find what is cleared.
    const earlier = cleared && recent.get(actorId)?.findLast(({ key }) => key === 'contact_email')?.before;
    const about = [earlier, before?.email, after.email].filter(Boolean).join(' ');
    written.push(...possible.map((cell) => ({ ...cell, about, ...(cell.key === 'contact' && { cleared }) })));
  }
  await recordAddresses(tx, people, writer);
  await endAddresses(tx, former, writer);
  return written;
}
