// Links as seen from the organisation that they start at. A partnership starts at both of its ends.
import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { thoseActors } from '../core/cache.queries.ts';
import type { Kind, RelationType } from '../core/vocabulary.rules.ts';

export interface OutgoingLink {
  readonly id: string;
  readonly type: RelationType;
  readonly fromId: string;
  readonly toId: string;
  /** Of the other end, like the fields below. */
  readonly slug: string;
  readonly name: string;
  readonly kind: Kind;
  readonly isPublic: boolean;
}

/** Those that go to a listed organisation, team-only ones included, by its name. */
export async function outgoingLinks(
  db: ReadDb,
  actorIds: readonly string[] | 'all',
  type?: RelationType,
): Promise<OutgoingLink[]> {
  const those = thoseActors(actorIds === 'all' ? undefined : actorIds);
  const { rows } = await sql<OutgoingLink>`
    select r.id, r.type, r.from_id as "fromId", r.to_id as "toId", o.slug, o.name, o.kind, o.visibility = 'public' as "isPublic"
    from (select id, type, from_id, to_id from register.standing_relation where ${those('from_id')}
      union all select id, type, to_id, from_id from register.standing_relation where type = 'partner_of' and ${those('to_id')}) as r
    join lateral (select * from register.actor where id = r.to_id limit 1) as o on o.state = 'listed'
    where ${type ? sql`r.type = ${type}` : sql`true`} order by o.sort_name collate "C", o.slug`.execute(db);
  return rows;
}
