// The private contacts that a list of organisations gives, one a row.
import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { undoContacts, upsertContacts } from '../../contacts/actions.ts';
import type { Writer } from '../../table/change.actions.ts';
import type { PlannedRow } from '../plan-import.rules.ts';

/** Writes the rows' contacts. Returns those rows, with what undoes each. */
export async function writeContacts(writer: Writer, rows: readonly PlannedRow[]): Promise<PlannedRow[]> {
  const written: PlannedRow[] = [];
  for (const row of rows) {
    const remark = row.remarks.find(({ contact }) => contact);
    if (!remark?.contact || row.actor === null) continue;
    const undo = await upsertContacts(writer, [{ ...remark.contact, actorId: row.actor }]);
    written.push({ ...row, remarks: row.remarks.map((one) => (one === remark ? { ...one, undo } : one)) });
  }
  return written;
}

export async function undoImportedContacts(tx: Tx, importId: string): Promise<void> {
  const { rows } = await sql<{ undo: Parameters<typeof undoContacts>[1] }>`select remark -> 'undo' as undo
    from register.import_row, jsonb_array_elements(remarks) as remark
    where import_id = ${importId}::uuid and remark -> 'undo' is not null order by line desc`.execute(tx);
  await undoContacts(
    tx,
    rows.flatMap((row) => row.undo),
  );
}
