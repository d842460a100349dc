// Anybody may have noted a figure while it was public, so it protects no other in a total.
import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { indicatorType, kindOf } from './figures.queries.ts';
import type { TotalledType } from './figures.rules.ts';

const figureWasPublic = sql`(select bool_and(v.confidential) and bool_or(coalesce(v.at_entry, v.at = f.entered_at))
  from register.figure_visibility as v where v.figure_id = f.id) is not true`;

/** The ids of these profiles' facts and figures that were public before they were hidden. A fact is hidden by a copy that replaces it. */
export async function enteredAsPublic(db: ReadDb, actorIds: readonly string[]): Promise<Set<string>> {
  const { rows } = await sql<{ id: string }>`
    select f.id from register.actor_figure as f where ${among('f.actor_id', actorIds)} and ${figureWasPublic}
    union all select f.id from register.company_fact as f join register.company_fact as was on was.id = f.replaces
    where ${among('f.actor_id', actorIds)} and not was.confidential
      and (f.date, f.cents, f.number) is not distinct from (was.date, was.cents, was.number)`.execute(db);
  return new Set(rows.map((row) => row.id));
}

/**
 * By type, those of these companies that had a public value for this year, even if it was since hidden, corrected or withdrawn. A round
 * that is still public does not count, since it tells nothing of the company's other rounds.
 */
export async function oncePublic(
  db: ReadDb,
  actorIds: readonly string[],
  year: number,
): Promise<Map<TotalledType, Set<string>>> {
  if (actorIds.length === 0) return new Map();
  const actors = sql`(${among('a.id', actorIds)} or ${among('a.survivor_id', actorIds)})`;
  // `seen` has the public facts, and their corrections, which may have another date.
  const { rows } = await sql<{ id: string; type: TotalledType }>`with recursive seen (id) as (
      select f.id from register.actor as a join register.company_fact as f on f.actor_id = a.id
      where ${actors} and not f.confidential and coalesce(f.cents, f.number) is not null
      union select f.id from seen join register.company_fact as f on f.replaces = seen.id)
    select coalesce(a.survivor_id, a.id) as id, f.type
    from seen join register.company_fact as f using (id) join register.actor as a on a.id = f.actor_id
    where left(f.date, 4) = ${String(year)} and (f.type in ('headcount', 'turnover') or f.type = 'round' and (
      f.confidential or ${kindOf('f')} = 'year_total'
      or exists (select from register.company_fact_withdrawal where fact_id = f.id)
        and not exists (select from register.company_fact where replaces = f.id)))
    union
    select coalesce(a.survivor_id, a.id), ${indicatorType}
    from register.actor as a join register.actor_figure as f on f.actor_id = a.id join register.indicator as i on i.id = f.indicator_id
    where ${actors} and left(f.period, 4) = ${String(year)} and coalesce(f.amount_cents, f.number) is not null
      and ${indicatorType} is not null
      and ${figureWasPublic}`.execute(db);
  return new Map(
    [...Map.groupBy(rows, (row) => row.type)].map(([type, own]) => [type, new Set(own.map((row) => row.id))]),
  );
}
