import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { type CellPlace, type Counts, placeKey } from '#register/actors/fields/change.rules.ts';
import type { ChangedCell } from './change.rules.ts';

export interface Change {
  readonly id: string;
  readonly at: Date;
  readonly mandateId: string;
  readonly counts: Counts;
  /** The first few. */
  readonly cells: readonly ChangedCell[];
  readonly cellCount: number;
  /** The columns of its cells, three at most. */
  readonly keys: readonly string[];
  readonly undoneAt: Date | null;
  readonly undoneBy: string | null;
  /** The first few. */
  readonly skipped: readonly CellPlace[];
  readonly skippedCount: number;
}

/** The territory's last hundred changes, the latest first; or the one with this id. */
export async function readChanges(ctx: Reader, id?: string): Promise<Change[]> {
  if (id !== undefined && !isId(id)) return [];
  const parts = sql`(select * from register.change as p where p.id = change.id or p.part_of = change.id) as part`;
  const { rows } = await sql<Change>`
    select id, at, mandate_id as "mandateId", counts, undone_at as "undoneAt", undone_by as "undoneBy",
      jsonb_path_query_array(cells, '$[0 to 2]') as cells, whole.*,
      array(select distinct cell ->> 'key' from ${parts}, jsonb_array_elements(part.cells) as cell limit 3) as keys
    from (select * from register.change where ${owned(ctx)} and part_of is null
      ${id === undefined ? sql`` : sql`and id = ${id}::uuid`} order by rank desc limit 100) as change, lateral (
      select sum(jsonb_array_length(part.cells))::int as "cellCount", sum(jsonb_array_length(part.skipped))::int as "skippedCount",
        jsonb_path_query_array(jsonb_path_query_array(
          jsonb_agg(jsonb_path_query_array(part.skipped, '$[0 to 19]') order by part.rank), '$[*][*]'), '$[0 to 19]') as skipped
      from ${parts}) as whole
    order by rank desc`.execute(ctx.db);
  return rows;
}

/** By id. One that asked to leave is not named. */
export async function namesOf(ctx: Reader, changes: readonly Change[]): Promise<Map<string, string>> {
  const ids = changes.flatMap((one) => [...one.cells, ...one.skipped]).map((one) => one.actorId);
  const { rows } = await sql<{ id: string; name: string }>`select id, name from register.actor
    where id = any(${ids}::uuid[]) and (state = 'listed' or id not in (select actor_id from register.actor_left))
    union all select id, coalesce(organisation, name) from register.membership
    where id = any(${ids}::uuid[]) and coalesce(organisation, name) is not null`.execute(ctx.db);
  return new Map(rows.map((row) => [row.id, row.name]));
}

/** The mandate that last wrote each of these cells, by `placeKey`: in the table, in a form or by an import. */
export async function lastAuthors(ctx: Reader, places: readonly CellPlace[]): Promise<Map<string, string>> {
  if (places.length === 0) return new Map();
  const ids = sql`any(${places.map((one) => one.actorId)}::uuid[])`;
  const { rows } = await sql<CellPlace & { mandateId: string | null }>`
    select distinct on (actor_id, field) actor_id as "actorId", field as key, mandate_id as "mandateId" from (
      select actor_id, field, mandate_id, entered_at as at, rank from register.field_value where actor_id = ${ids}
      union all select actor_id, field, mandate_id, at, 0 from register.value_choice where actor_id = ${ids}
      union all select v.actor_id, v.field, w.mandate_id, w.at, 0 from register.value_withdrawal as w
        join register.field_value as v on v.id = w.value_id where v.actor_id = ${ids}
      union all select actor_id, field, mandate_id, at, 0 from register.own_value where actor_id = ${ids}
      union all select actor_id, 'headcount_' || date, mandate_id, entered_at, rank from register.company_fact
        where type = 'headcount' and actor_id = ${ids}
      -- An emptied cell leaves no value.
      union all select cell."actorId", cell.key, coalesce(undone_by, mandate_id), coalesce(undone_at, at), -1
        from (select * from register.change where ${owned(ctx)} order by rank desc limit 100) as latest,
          jsonb_to_recordset(cells) as cell ("actorId" uuid, key text) where cell."actorId" = ${ids}
    ) as written order by actor_id, field, at desc, rank desc`.execute(ctx.db);
  return new Map(rows.flatMap((row) => (row.mandateId ? [[placeKey(row), row.mandateId]] : [])));
}
