import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { enterAgain, showValues } from '#register/actors/actors/values.actions.ts';
import type { DecidedBy } from '#register/actors/matching/decisions.actions.ts';

/**
 * Of the actors that an undone import had created, those that were archived or asked to leave keep what identifies them: later
 * lists must still recognise them, and the team may restore them. Call it once the import's values are withdrawn.
 */
export async function keepIdentities(
  tx: Tx,
  importId: string,
  created: readonly string[],
  { mandateId, at }: DecidedBy,
): Promise<void> {
  const { rows } = await sql<{ id: string }>`
    select v.id from register.actor as a, lateral (select * from register.field_value where actor_id = a.id offset 0) as v
    where ${among('a.id', created)} and (a.archive_reason is not null or a.id in (select actor_id from register.actor_left))
      and v.import_id = ${importId}::uuid and v.field in ('name', 'other_names', 'kind', 'siren', 'website', 'commune')
      and (select import_id from register.value_withdrawal where value_id = v.id) = ${importId}::uuid`.execute(
    tx,
  );
  if (rows.length === 0) return;
  const ids = rows.map(({ id }) => id);
  await showValues(tx, [...new Set(await enterAgain(tx, ids, mandateId, at))]);
}
