import { type RawBuilder, sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';

/** An SQL value: the links of the last accepted correction that gave some, for this actor or a duplicate merged into it. */
export function shownLinks(actorId: RawBuilder<unknown>): RawBuilder<string[]> {
  return sql`coalesce((
    select case jsonb_typeof(f.after) when 'string' then string_to_array(f.after #>> '{}', ' ') else '{}' end
    from register.correction as k
    join register.correction_field as f on f.correction_id = k.id and f.field = 'links'
    join register.correction_answer as n on n.correction_id = k.id and n.field = 'links' and n.answer = 'accepted'
    where k.actor_id = any(array(select id from register.actor where survivor_id = ${actorId} and register.holder(id) = ${actorId}) || ${actorId})
      and not exists (select from register.correction_undone where correction_id = k.id)
    order by n.at desc, k.rank desc limit 1), '{}')`;
}

export async function readShownLinks(db: ReadDb, actorId: string): Promise<string[]> {
  const { rows } = await sql<{
    links: string[];
  }>`select ${shownLinks(sql`${actorId}::uuid`)} as links`.execute(db);
  return rows[0]?.links ?? [];
}
