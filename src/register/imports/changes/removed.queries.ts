// What the team corrected or withdrew, which a file that repeats it must not bring back. Undoing an import is no correction.
import { sql } from 'kysely';
import { among, idArray } from '#kit/db/parameters.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { indicatorType } from '#register/actors/figures/data/figures.queries.ts';
import { type ContentColumns, contentOf } from '#register/actors/model/figure.rules.ts';
import type { RemovedFact, RemovedFigure } from './removed.rules.ts';

const removedFigure = sql`f.id in (select figure_id from register.figure_withdrawal where import_id is null
    union select replaces from register.actor_figure where replaces is not null)
  and (f.import_id is null or f.import_id in (select id from register.import where state = 'applied'))`;

const isNotUndone = sql`(f.import_id is null or f.import_id in (select id from register.company_fact_import where state = 'applied'))`;
const removedFact = sql`f.id in (select fact_id from register.company_fact_withdrawal where import_id is null) and ${isNotUndone}`;

/** The removed figures of these actors, with the headcounts and turnovers that were entered as facts. Some may stand again. */
export async function removedFigures(ctx: Reader, actorIds: readonly string[]): Promise<RemovedFigure[]> {
  if (actorIds.length === 0) return [];
  const theirs = sql`f.actor_id = any(array(
    select unnest(${idArray(actorIds)}) union all select id from register.actor where ${among('survivor_id', actorIds)}))`;
  const { rows } = await sql<ContentColumns & Omit<RemovedFigure, 'content'>>`
    select coalesce(a.survivor_id, a.id) as actor, coalesce(${indicatorType}, i.code) as subject,
      left(f.period, 4) as year, f.number::text as number, f.amount_cents, f.words, f.unknown_reason
    from register.actor_figure as f join register.actor as a on a.id = f.actor_id
    join register.indicator as i on i.id = f.indicator_id
    where ${theirs} and ${removedFigure}
    union all
    select coalesce(a.survivor_id, a.id), f.type, f.date, f.number::text, f.euro_cents, null, null
    from register.company_fact as f join register.actor as a on a.id = f.actor_id
    where ${theirs} and ${removedFact} and f.type in ('headcount', 'turnover')
      and coalesce(f.euro_cents, f.number) is not null`.execute(ctx.db);
  return rows.map((row) => ({
    actor: row.actor,
    subject: row.subject,
    year: row.year,
    content: contentOf(row),
  }));
}

/** The removed facts of these actors, with the headcounts and turnovers that were entered as figures. Some may stand again. */
export async function removedFacts(ctx: Reader, ids: readonly string[]): Promise<RemovedFact[]> {
  const actors = sql`(${among('a.id', ids)} or ${among('a.survivor_id', ids)})`;
  const type = indicatorType;
  const { rows } = await sql<RemovedFact>`
    select coalesce(a.survivor_id, a.id) as actor, f.import_id is not null as "wasImported", f.import_id as "importId",
      f.type, f.date, f.until, f.kind, f.cents,
      f.currency, f.euro_cents as "euroCents", f.number, f.country, f.city, f.separate, f.confidential, f.note,
      (select coalesce(jsonb_agg(jsonb_build_object('name', p.name, 'slug', null) order by p.position), '[]')
        from register.company_fact_party as p where p.fact_id = f.id) as parties
    from register.company_fact as f join register.actor as a on a.id = f.actor_id
    where ${actors} and (select w.import_id is null from register.company_fact_withdrawal as w where fact_id = f.id) and ${isNotUndone}
    union all
    select coalesce(a.survivor_id, a.id), f.import_id is not null, null, ${type}, left(f.period, 4), null, null, f.amount_cents,
      case when f.amount_cents is not null then 'EUR' end, f.amount_cents, round(f.number)::int, null, null, false, false, null, '[]'
    from register.actor_figure as f join register.actor as a on a.id = f.actor_id
    join register.indicator as i on i.id = f.indicator_id
    where ${actors} and ${removedFigure} and ${type} is not null
      and (f.amount_cents is not null or f.number between 0 and 1e9)`.execute(ctx.db);
  return rows;
}
