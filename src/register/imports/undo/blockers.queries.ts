// The later work that must be undone before an import of organisations can be.

import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { isInferredLayer } from '#register/actors/core/inferred-layer.queries.ts';
import { mergeBlockers } from '#register/actors/duplicates/merges.queries.ts';
import { localJobsCode } from '#register/actors/figures/measured-figures.rules.ts';
import { createdTargets } from '../links/queries.ts';
import { correctedField, versionsField } from '../versions/replaced.rules.ts';

export interface LaterImport {
  readonly id: string;
  readonly number: string;
  /** Null for another team's import, which this one cannot open. */
  readonly fileName: string | null;
  /** How many of the first import's new actors it added to. */
  readonly actorCount: number;
}

export interface BlockedActor {
  readonly code: 'VALUE_CHOSEN' | 'LATER_IMPORT' | 'RELATION_ADDED' | 'MERGED' | 'UNIT_LINKED';
  readonly slug: string;
  readonly name: string;
}

export interface UndoBlockers {
  /** The newest first, which is the order to undo them in. */
  readonly imports: readonly LaterImport[];
  /** The first ones, once for each reason. */
  readonly actors: readonly BlockedActor[];
  readonly moreActors: number;
}

const actorsMax = 30;

/**
 * The profiles that were absorbed since an import, and must be separated to undo it: it created either side, or it edited the absorbed
 * one's cells, which only a profile of its own can get back. Any other merge stays. The last merge comes first.
 */
export async function laterMerges(db: ReadDb, importId: string): Promise<{ id: string; slug: string }[]> {
  const { rows } = await sql<{ id: string; slug: string }>`select a.id, a.slug from register.import as i
    join register.merge as m on m.at >= i.applied_at
      and not exists (select from register.merge_undo as u where u.merge_id = m.id)
    join register.actor as a on a.id = m.absorbed_id
    where i.id = ${importId}::uuid and (
      exists (select from (select * from register.import_row where actor_id in (m.absorbed_id, m.survivor_id) offset 0) as r
        where r.import_id = i.id and (r.outcome = 'created' or (r.actor_id = m.absorbed_id and r.remarks @> '[{"code": "CELL_EDITED"}]')))
      or array[m.absorbed_id, m.survivor_id] && array(${createdTargets(importId)})) order by m.rank desc`.execute(
    db,
  );
  return rows;
}

/**
 * What keeps an import from being undone, or null: a value of it that the team chose to show; values or facts that something else brought to
 * an actor it created; a link of such an actor; a later merge that cannot be undone with it; a legal unit that a person matched;
 * a later version of its list.
 * A town that it lacked, or a number of local jobs, does not: the import's own task asks for them.
 * A unit that was matched automatically is undone with the import.
 */
export async function undoBlockers(db: ReadDb, importId: string): Promise<UndoBlockers | null> {
  const inseparable: string[] = [];
  for (const { id } of await laterMerges(db, importId))
    if ((await mergeBlockers(db, id)).length > 0) inseparable.push(id);
  // Values, figures and links are not joined to `created`: just after an import, PostgreSQL expects few rows on both sides, and would
  // compare each with each.
  const { rows } = await sql<UndoBlockers>`
    with created as (
      select distinct actor_id from register.import_row
      where import_id = ${importId}::uuid and outcome = 'created' and actor_id is not null
      union all ${createdTargets(importId)}
    ), blocker as (
    select distinct 'VALUE_CHOSEN' as code, a.slug, a.name, null::uuid as import_id
      from register.standing_choice as c
      join register.field_value as v on v.id = c.value_id and v.import_id = ${importId}::uuid
      join register.actor as a on a.id = c.actor_id
    union all
    select distinct 'LATER_IMPORT', a.slug, a.name, v.import_id
      from register.standing_value as v join register.actor as a on a.id = v.actor_id
      where v.actor_id = any(array(select actor_id from created)) and v.import_id is distinct from ${importId}::uuid
        and v.bearer_id = v.actor_id and (v.import_id is not null or (a.archive_reason is null and (v.field <> 'commune' or (select true
          from (select field, import_id from register.field_value where actor_id = v.actor_id offset 0) as own
          where own.field = 'commune' and own.import_id = ${importId}::uuid limit 1))))
        and not exists (select from register.unit_decision as d where d.value_id = v.id) and not ${isInferredLayer('v')}
    union all
    select distinct 'LATER_IMPORT', a.slug, a.name, f.import_id
      from register.standing_figure as f join register.actor as a on a.id = f.actor_id
      where f.import_id is distinct from ${importId}::uuid and (f.import_id is not null or (a.archive_reason is null
        and f.indicator_id not in (select id from register.indicator where code = ${localJobsCode}))) and (select true
        from (select import_id, outcome from register.import_row
          where actor_id = (select actor_id from register.actor_figure where id = f.id) offset 0) as r
        where r.import_id = ${importId}::uuid and r.outcome = 'created' limit 1)
    union all
    select distinct 'LATER_IMPORT', a.slug, a.name, i.id
      from register.standing_company_fact as f join register.actor as a on a.id = f.actor_id
      join register.import as i on i.id = f.import_id
      where i.id <> ${importId}::uuid and (select true
        from (select import_id, outcome from register.import_row where actor_id = f.actor_id offset 0) as r
        where r.import_id = ${importId}::uuid and r.outcome = 'created' limit 1)
    union all
    select 'RELATION_ADDED', slug, name, null from register.actor where id = any(array(
      select unnest(array[from_id, to_id]) from register.relation
      where id = any(array(select id from register.standing_relation where import_id is distinct from ${importId}::uuid))
      intersect select actor_id from created))
    union all
    select 'MERGED', slug, name, null::uuid from register.actor where ${among('id', inseparable)}
    union all
    select distinct 'UNIT_LINKED', a.slug, a.name, null::uuid
      from created join register.unit_link as l on l.actor_id = created.actor_id and l.method in ('candidate', 'typed', 'online')
      join register.actor as a on a.id = created.actor_id
    ), by_actor as (
      select distinct code, slug, name from blocker where import_id is null
    ), by_import as (
      select i.id, i.number::text as number, b.actors as "actorCount",
        case when i.organisation_id = (select organisation_id from register.import where id = ${importId}::uuid)
          then i.file_name end as "fileName"
      from (select import_id, count(distinct slug)::int as actors from (select import_id, slug from blocker
        union all
        select id, null from register.import as later where state = 'applied' and strpos((
          select concat(choices -> 'answers' ->> ${versionsField}::text, ' ', choices -> 'answers' ->> ${correctedField}::text)
          from register.import_choice where import_id = later.id order by rank desc limit 1), ${importId}::text) > 0
      ) as one group by 1) as b
      join register.import as i on i.id = b.import_id
    )
    select
      (select coalesce(json_agg(one order by number::bigint desc), '[]') from by_import as one) as imports,
      (select coalesce(json_agg(one order by code, name), '[]')
        from (select * from by_actor order by code, name limit ${actorsMax}) as one) as actors,
      (select greatest(count(*) - ${actorsMax}, 0)::int from by_actor) as "moreActors"`.execute(db);
  const [blockers] = rows;
  return blockers && blockers.imports.length + blockers.actors.length > 0 ? blockers : null;
}
