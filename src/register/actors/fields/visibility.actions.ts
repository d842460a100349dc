import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import type { FieldEdit } from './queries.ts';

/**
 * Makes actors public or team-only. Profiles merged into one follow it, so that separating them later publishes nothing. The actors
 * linked to it are marked as changed, since their cached links and reasons for being listed depend on it.
 */
export async function storeVisibility(tx: Tx, edits: readonly FieldEdit[], at: Date): Promise<void> {
  for (const [visibility, some] of Map.groupBy(edits, (edit) => edit.value)) {
    const ids = sql`${some.map((edit) => edit.actorId)}::uuid[]`;
    await sql`update register.actor set visibility = ${visibility}, public_since = ${visibility === 'public' ? at : null}
      where (id = any(${ids}) or survivor_id = any(${ids})) and visibility <> ${visibility}`.execute(tx);
    await sql`select register.note_actors(array(
      select to_id from register.standing_relation where from_id = any(${ids})
      union select from_id from register.standing_relation where to_id = any(${ids})))`.execute(tx);
  }
}
