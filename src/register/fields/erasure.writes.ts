import { sql } from 'kysely';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import type { Tx } from '#kit/db/database.ts';
import { mentionsAny } from '#kit/db/mentions.ts';

/** The team can edit a current value that names the person, but not the history or a removed column. */
export async function eraseEarlierValues(tx: Tx, { terms }: ErasedPerson): Promise<void> {
  await sql`delete from register.change where exists (
    select from jsonb_array_elements(cells) as cell
    where ${mentionsAny(sql`concat(cell -> 'before', cell -> 'value', cell -> 'about')`, terms)})`.execute(
    tx,
  );
  await sql`delete from register.own_value as v using register.actor as a, register.own_column as c
    where a.id = v.actor_id and c.territory_id = a.territory_id and c.key = v.field and c.removed_at is not null
      and ${mentionsAny(sql`v.value`, terms)}`.execute(tx);
}
