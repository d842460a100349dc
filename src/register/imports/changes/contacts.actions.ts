// The private contacts that a list of organisations gives, one a row.

import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { inBatches } from '#kit/formats/csv-stream.ts';
import type { Revocation } from '#people/writes.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { type ContactChange, undoContacts, upsertContacts } from '#register/community/contacts/actions.ts';
import type { Writer } from '#register/team-table/table/change.actions.ts';
import { batchLimits } from '../batches/limits.rules.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import { changeMainContacts, restoreMainContacts } from '../versions/main-contact.actions.ts';

export type GivenContact = NonNullable<RowRemark['contact']> & { readonly actorId: string };

export function contactsOfRow({ actor, remarks }: PlannedRow): GivenContact[] {
  return remarks.flatMap(({ contact }) => (contact && actor !== null ? { ...contact, actorId: actor } : []));
}

const undoKeys = ['id', 'before', 'name', 'firstName', 'jobTitle', 'email', 'phone'];

/**
 * Writes a list's contacts, those of one actor in one batch. The import's first rows go, so that deleting a contact leaves no copy:
 * see also `withoutContact`.
 */
export async function writeContacts(
  writer: Writer,
  importId: string,
  batches: Iterable<readonly GivenContact[]>,
  advance: (count: number) => void,
): Promise<void> {
  for (const given of batches) {
    const undoData = JSON.stringify(await upsertContacts(writer, given, 'import'), undoKeys);
    await sql`insert into register.contact_undo (import_id, contact_id, earlier)
      select ${importId}::uuid, id, before from jsonb_to_recordset(${undoData}::jsonb) as one (id uuid, before jsonb)`.execute(
      writer.db,
    );
    await changeMainContacts(writer.db, importId, given);
    advance(given.length);
  }
  await sql`update register.import set seen = jsonb_set(seen, '{sheets}', '[]') where id = ${importId}::uuid`.execute(
    writer.db,
  );
}

export async function undoImportedContacts(
  tx: Tx,
  importId: string,
  { at, data }: Revocation,
): Promise<void> {
  await restoreMainContacts(tx, importId);
  const { rows: all } = await sql<{ id: string }>`select contact_id as id from register.contact_undo
    where import_id = ${importId}::uuid`.execute(tx);
  for (const ids of inBatches(
    all.map(({ id }) => id),
    batchLimits.rows,
  )) {
    const { rows } = await sql<ContactChange>`delete from register.contact_undo
      where import_id = ${importId}::uuid and ${among('contact_id', ids)}
      returning contact_id as id, earlier as before`.execute(tx);
    await undoContacts(tx, rows, { at, data });
  }
}
