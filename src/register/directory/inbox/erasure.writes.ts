import { sql } from 'kysely';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import type { Tx } from '#kit/db/database.ts';
import { mentionsPerson } from '#kit/db/mentions.ts';
import { namesakeProfiles } from '#register/actors/core/namesakes.writes.ts';

/** A decision that names the person is deleted, and can then not be undone. */
export async function eraseDecisions(tx: Tx, person: ErasedPerson): Promise<void> {
  const isNamesakes = sql`exists (select from (${namesakeProfiles(person)}) as profile
    where strpos(concat(subject, receipt), profile.id::text) > 0)`;
  await sql`delete from register.inbox_decision
    where ${mentionsPerson(sql`concat(reason, ' ', array_to_string(names, ' '))`, person, isNamesakes)}`.execute(
    tx,
  );
}
