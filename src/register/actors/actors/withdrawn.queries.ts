import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { visibilityKey } from '../core/visibility.rules.ts';

/**
 * Those of these withdrawn actors that stay team-only when they are listed again. The next file decides only for one that was hidden
 * by nothing but the answers of undone imports: each row that created it, or whose link did, was team-only.
 */
export async function stayingTeamOnly(db: ReadDb, actorIds: readonly string[]): Promise<Set<string>> {
  if (actorIds.length === 0) return new Set();
  // With `offset 0` the rows are found by actor, whatever PostgreSQL expects of a table that was just filled.
  const { rows } = await sql<{ id: string }>`
    select a.id from register.actor as a where ${among('a.id', actorIds)} and a.visibility = 'team' and (
      exists (select from register.actor_change where actor_id = a.id
        and cells @> ${JSON.stringify([{ key: visibilityKey }])}::jsonb offset 0)
      or (select bool_and(r.remarks @> '[{"code": "TEAM_ONLY"}]') from (
        select import_id, remarks from register.import_row where actor_id = a.id and outcome = 'created'
        union all
        select linking.import_id, linking.remarks
        from (select field, import_id, line from register.field_value where actor_id = a.id offset 0) as v,
          lateral (select * from register.import_row where import_id = v.import_id and line = v.line offset 0) as linking
        where v.field = 'name' and linking.actor_id <> a.id
      ) as r where (select applied_at from register.import where id = r.import_id) is not null) is not true)`.execute(
    db,
  );
  return new Set(rows.map(({ id }) => id));
}
