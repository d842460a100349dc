import { sql } from 'kysely';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import type { Tx } from '#kit/db/database.ts';
import { mentionsPerson } from '#kit/db/mentions.ts';
import { namesakeProfiles } from '../core/namesakes.writes.ts';

/** The team can edit a current value that names the person, but not the history or a removed column. */
export async function eraseEarlierValues(tx: Tx, person: ErasedPerson): Promise<void> {
  const profiles = namesakeProfiles(person);
  const text = sql`concat_ws(' ', cell -> 'before', cell -> 'value', cell -> 'about')`;
  const isNamesakes = sql`cell ->> 'actorId' in (select id::text from (${profiles}) as profile)`;
  await sql`delete from register.change where exists (
    select from jsonb_array_elements(cells) as cell
    where ${mentionsPerson(text, person, isNamesakes)})`.execute(tx);
  await sql`delete from register.own_value as v using register.actor as a, register.own_column as c
    where a.id = v.actor_id and c.territory_id = a.territory_id and c.key = v.field and c.removed_at is not null
      and ${mentionsPerson(sql`v.value`, person, sql`a.id in (${profiles})`)}`.execute(tx);
}
