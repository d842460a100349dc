import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';

/** The names that these people had at that moment, for those who were renamed since. */
export async function formerNames(
  db: ReadDb,
  ids: readonly string[],
  at: Date,
): Promise<Map<string, string>> {
  if (ids.length === 0) return new Map();
  const { rows } = await sql<{ id: string; name: string }>`
    select distinct on (person_id) person_id as id, name from people.former_name
    where person_id in (${sql.join(ids)}) and ended_at >= ${at}
    order by person_id, ended_at`.execute(db);
  return new Map(rows.map((row) => [row.id, row.name]));
}
