import { type RawBuilder, sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { listedFor } from '../core/visibility.queries.ts';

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

/** The actors that ever sent links. It is computed once in a statement. */
const senders: RawBuilder<unknown> = sql`select coalesce(sender.survivor_id, sender.id) from register.correction_field as f
  join register.correction as k on k.id = f.correction_id join register.actor as sender on sender.id = k.actor_id
  where f.field = 'links'`;

/** `shownLinks` of the actor `a`, for a statement that reads many: those that never sent any cost next to nothing. */
export const otherLinks: RawBuilder<string[]> =
  sql`case when a.id in (${senders}) then ${shownLinks(sql`a.id`)} else '{}' end`;

interface ActorLinks {
  readonly slug: string;
  readonly name: string;
  readonly links: readonly string[];
}

/** The territory's listed actors that show links, among those that this reader sees. */
export async function actorsWithLinks(ctx: Reader): Promise<ActorLinks[]> {
  const { rows } = await sql<ActorLinks>`select a.slug, a.name, ${shownLinks(sql`a.id`)} as links
    from register.actor as a where a.id in (${senders}) and ${owned(ctx, 'a')} and ${listedFor(ctx, 'a')}
    order by a.slug`.execute(ctx.db);
  return rows.filter((row) => row.links.length > 0);
}
