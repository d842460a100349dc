// Writes the main contact from the table's cells, in the table's transaction.

import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Revocation } from '#people/writes.ts';
import type { Reader } from '../core/territory.queries.ts';
import type { ChangedCell } from '../fields/change.rules.ts';
import type { FieldEdit } from '../fields/queries.ts';
import { endAddresses, type FormerAddress } from './access.writes.ts';
import { writeContact } from './actions.ts';
import { contactKeys, isContactKey } from './cells.rules.ts';
import { type ContactValues, firstNameAfter } from './fields.rules.ts';
import { type Contact, readContacts } from './queries.ts';

type Writer = Reader & Revocation & { readonly db: Tx };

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
    const isEmpty = (after.name ?? after.email ?? after.phone) === null;
    if (isEmpty && before) {
      await sql`update register.contact set deletion_id = ${newId(at)}, deleted_at = ${at} where id = ${before.id}`.execute(
        tx,
      );
    } else if (!isEmpty && (before || !(await restoreDeleted(tx, actorId, after))))
      await writeContact(tx, { ...after, id: before?.id ?? newId(at), actorId }, before === undefined);
    if (before && (isEmpty || (before.email && before.email !== after.email)))
      former.push({ actorId, contactId: before.id, name: before.name, email: before.email });
    const about = [before?.email, after.email].filter(Boolean).join(' ');
    written.push(...possible.map((cell) => ({ ...cell, about })));
  }
  await endAddresses(tx, former, writer);
  return written;
}
