import { sql } from 'kysely';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import type { Tx } from '#kit/db/database.ts';
import { mentionsPerson } from '#kit/db/mentions.ts';

/** An answer kept for a retry may hold a record that names the person. */
export async function eraseKeptAnswers(tx: Tx, person: ErasedPerson): Promise<void> {
  await sql`delete from people.api_request where ${mentionsPerson(sql`body`, person)}`.execute(tx);
}
