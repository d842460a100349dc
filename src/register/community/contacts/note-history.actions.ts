// How the history of changes stores a note, and undoes the saving of one or of many.
import { type RawBuilder, sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import type { ChangedCell } from '#register/actors/fields/change.rules.ts';

/**
 * What a form can change of the note with this alias, as JSON. A plain note has no key of a follow-up, so that it still equals
 * what earlier releases stored in the history.
 */
export function noteJson(alias: string): RawBuilder<string> {
  const note = sql.id(alias);
  return sql`(jsonb_build_object('noted_on', ${note}.noted_on, 'body', ${note}.body, 'contact_id', ${note}.contact_id)
    || jsonb_strip_nulls(jsonb_build_object('due_on', ${note}.due_on, 'owner_id', ${note}.owner_id, 'done_on', ${note}.done_on)))::text`;
}

/** Answers the cells undone: not those whose note changed again since. An added note goes to the bin. */
export async function undoNoteSaves(tx: Tx, cells: readonly ChangedCell[], at: Date): Promise<ChangedCell[]> {
  if (cells.length === 0) return [];
  const saved = sql`jsonb_to_recordset(${rowsAsJson(cells)}::jsonb) as cell ("recordId" uuid, before text, value text)`;
  const isAsLeft = sql`r.id = cell."recordId" and r.deleted_at is null and ${noteJson('r')} = cell.value`;
  const added = await sql<{ id: string }>`
    update register.note as r set deletion_id = ${newId(at)}, deleted_at = ${at}
    from ${saved} where cell.before is null and ${isAsLeft} returning r.id`.execute(tx);
  const edited = await sql<{ id: string }>`
    update register.note as r set noted_on = earlier.noted_on, body = earlier.body,
      contact_id = (select id from register.contact where id = earlier.contact_id),
      due_on = earlier.due_on, owner_id = earlier.owner_id, done_on = earlier.done_on
    from ${saved}, jsonb_populate_record(null::register.note, cell.before::jsonb) as earlier
    where cell.before is not null and ${isAsLeft} returning r.id`.execute(tx);
  const undone = new Set([...added.rows, ...edited.rows].map((row) => row.id));
  return cells.filter((cell) => undone.has(cell.recordId ?? ''));
}
