import { type RawBuilder, sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import type { FigureChoices, OwnFigureGroup } from './choices.rules.ts';
import { indicatorType } from './figures.queries.ts';

/** By the id of the profile that stands for them. Of merged companies that disagree, the one that hides a group wins. */
export async function readFigureChoices(
  db: ReadDb,
  actorIds: readonly string[],
): Promise<Map<string, FigureChoices>> {
  if (actorIds.length === 0) return new Map();
  const ids = [...new Set(actorIds)];
  const { rows } = await sql<{ id: string; choices: FigureChoices }>`
    select id, jsonb_object_agg(key, state) as choices from (
      select coalesce(a.survivor_id, a.id) as id, choice.key,
        case when bool_or(choice.value = 'confidential') then 'confidential' else 'public' end as state
      from people.organisation as o join register.actor as a on a.id = o.id, jsonb_each_text(o.figure_choices) as choice
      where o.figure_choices is not null and (${among('a.id', ids)} or ${among('a.survivor_id', ids)}) group by 1, 2
    ) as one group by id`.execute(db);
  return new Map(rows.map((row) => [row.id, row.choices]));
}

/** Whether the company behind this actor's id keeps this group confidential. */
export function isHiddenByCompany(actorColumn: string, group: OwnFigureGroup): RawBuilder<boolean> {
  return sql`register.survivor(${sql.ref(actorColumn)}) in (
    select register.survivor(id) from people.organisation where figure_choices ->> ${group}::text = 'confidential')`;
}

/** The ids of those of these indicator figures that are in a group which their company keeps confidential. */
export async function figuresHiddenByCompany(
  db: ReadDb,
  figures: readonly { readonly id: string; readonly actor_id: string }[],
): Promise<string[]> {
  const choices = await readFigureChoices(
    db,
    figures.map((one) => one.actor_id),
  );
  const ids = figures.filter((one) => choices.has(one.actor_id)).map((one) => one.id);
  if (ids.length === 0) return [];
  const { rows } = await sql<{ id: string }>`select f.id from register.actor_figure as f
    join register.actor as a on a.id = f.actor_id join register.indicator as i on i.id = f.indicator_id
    where ${among('f.id', ids)} and (f.measure = 'money' and ${isHiddenByCompany('a.id', 'accounts')}
      or ${indicatorType('a.territory_id')} = 'headcount' and ${isHiddenByCompany('a.id', 'headcount')})`.execute(
    db,
  );
  return rows.map((row) => row.id);
}
