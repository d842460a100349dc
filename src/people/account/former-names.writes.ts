import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';

/** Renames somebody, and keeps the former name for the documents already issued. */
export async function renamePerson(tx: Tx, id: string, name: string, at: Date): Promise<void> {
  await sql`
    insert into people.former_name (person_id, name, ended_at)
    select id, name, ${at}::timestamptz from people.person where id = ${id} and name <> ${name}
    on conflict do nothing`.execute(tx);
  await sql`update people.person set name = ${name} where id = ${id}`.execute(tx);
}
