import { type RawBuilder, sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { Kind, RelationType } from '#register/actors/core/vocabulary.rules.ts';
import type { NewTarget } from '#register/actors/model/import-plan.rules.ts';
import { nameKey } from '#sirene/public.ts';

/** By the key of each name, the kinds of the listed laboratories, schools, incubators and clusters. It only serves to recognise a column. */
export async function listedTargetKinds(ctx: Reader): Promise<Map<string, Kind>> {
  const { rows } = await sql<{
    name: string;
    kind: Kind;
  }>`select unnest(name || other_names) as name, kind from register.actor
    where ${owned(ctx)} and state = 'listed' and kind in ('academic', 'accelerator', 'cluster') limit 5000`.execute(
    ctx.db,
  );
  return new Map(rows.map(({ name, kind }) => [nameKey(name), kind]));
}

/** A query for the ids of the organisations that an import created for its links: it named them, and none of its rows is about them. */
export function createdTargets(importId: string): RawBuilder<{ id: string }> {
  return sql`select id from (select distinct to_id as id from register.relation where import_id = ${importId}::uuid) as target
    where (select true from (select import_id, field from register.field_value where actor_id = target.id offset 0) as v
        where v.import_id = ${importId}::uuid and v.field = 'name' limit 1)
      and (select true from (select import_id from register.import_row where actor_id = target.id offset 0) as r
        where r.import_id = ${importId}::uuid limit 1) is null`;
}

export interface LinkCount {
  readonly type: RelationType;
  /** Null for the links to listed organisations. */
  readonly target: NewTarget | null;
  readonly count: number;
}

export async function countImportedLinks(db: ReadDb, importId: string): Promise<LinkCount[]> {
  const { rows } =
    await sql<LinkCount>`select link ->> 'type' as type, link -> 'target' as target, count(*)::int
    from register.import_row, jsonb_array_elements(links) as link where import_id = ${importId}::uuid
    group by 1, 2 order by 1`.execute(db);
  return rows;
}
