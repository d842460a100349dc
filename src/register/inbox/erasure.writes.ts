import { sql } from 'kysely';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import type { Tx } from '#kit/db/database.ts';
import { mentionsAny } from '#kit/db/mentions.ts';

/** A decision that names the person is deleted, and can then not be undone. */
export async function eraseDecisions(tx: Tx, { terms }: ErasedPerson): Promise<void> {
  await sql`delete from register.inbox_decision
    where ${mentionsAny(sql`concat(reason, ' ', array_to_string(names, ' '))`, terms)}`.execute(tx);
}
