import { sql } from 'kysely';
import type { ActorName } from '../core/actor.rules.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { listedFor, namesPublicActor } from '../core/visibility.queries.ts';

/** The territory's places, and its other actors at which somebody is located. */
export async function listBuildings(ctx: Reader): Promise<ActorName[]> {
  const { rows } = await sql<ActorName>`
    select slug, name from register.actor where ${owned(ctx)} and ${listedFor(ctx)}
      and (kind = 'place' or id in (
        select to_id from register.standing_relation where type = 'located_in' and ${namesPublicActor('from_id')}))
    order by sort_name collate "C", slug`.execute(ctx.db);
  return rows;
}
