// The former main contact stays a contact. Its row of `contact_undo` holds only its successor's id.
import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { among, rowsAsJson } from '#kit/db/parameters.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';

interface Move {
  readonly from: string;
  readonly to: string;
}

/** A third contact that became the main one meanwhile stays so. */
async function moveMain(tx: Tx, moves: readonly Move[]): Promise<void> {
  if (moves.length === 0) return;
  const [from, to] = [moves.map((one) => one.from), moves.map((one) => one.to)];
  await sql`update register.contact set main = false where ${among('id', from)}`.execute(tx);
  await sql`update register.contact as c set main = true where ${among('c.id', to)}
    and not exists (select from register.contact where actor_id = c.actor_id and main and deleted_at is null)`.execute(
    tx,
  );
}

export async function changeMainContacts(
  tx: Tx,
  importId: string,
  contacts: readonly NonNullable<RowRemark['contact']>[],
): Promise<void> {
  const successors = contacts.filter(({ succeeds }) => succeeds);
  if (successors.length === 0) return;
  const { rows } = await sql<Move>`insert into register.contact_undo (import_id, contact_id, earlier)
    select ${importId}::uuid, former.id, jsonb_build_object('successor', c.id)
    from jsonb_to_recordset(${rowsAsJson(successors)}::jsonb) as given (succeeds uuid, email text)
    join register.contact as former on former.id = given.succeeds
    join register.contact as c on c.actor_id = former.actor_id and c.email = given.email and c.deleted_at is null
    on conflict do nothing returning contact_id as "from", earlier ->> 'successor' as "to"`.execute(tx);
  await moveMain(tx, rows);
}

export async function restoreMainContacts(tx: Tx, importId: string): Promise<void> {
  const { rows } = await sql<Move>`with undone as (
      delete from register.contact_undo where import_id = ${importId}::uuid and earlier ->> 'successor' is not null
      returning earlier ->> 'successor' as "from", contact_id as "to")
    select * from undone where (select deleted_at from register.contact where id = "to") is null`.execute(tx);
  await moveMain(tx, rows);
}
