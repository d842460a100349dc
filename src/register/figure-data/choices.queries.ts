import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import type { FigureChoices } from './choices.rules.ts';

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
      where o.figure_choices is not null and (choice.value = 'confidential' or choice.key = any(o.published_groups))
        and (${among('a.id', ids)} or ${among('a.survivor_id', ids)}) group by 1, 2
    ) as one group by id`.execute(db);
  return new Map(rows.map((row) => [row.id, row.choices]));
}
