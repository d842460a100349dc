import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Subscriber } from './rules.ts';
import { inStatedBatches, type PersonStatement, type StatedPerson } from './statements.rules.ts';
import { statementColumns } from './tables.ts';

/** Each of these people with their statements, in order. */
export function withStatements(
  { db }: Pick<Ctx, 'db'>,
  people: readonly Subscriber[],
): AsyncIterable<StatedPerson> {
  return inStatedBatches(people, (ids) =>
    sql<PersonStatement>`select ${sql.raw(statementColumns)} from register.subscriber_statement
      where subscriber_id = any(${ids}::uuid[]) order by rank`.execute(db),
  );
}

/** How many people each of these imports gave. */
export async function countImported(
  { db }: Pick<Ctx, 'db'>,
  importIds: readonly string[],
): Promise<number[]> {
  const { rows } = await sql<{
    count: number;
  }>`select count(*)::int as count from register.subscriber_statement
    where import_id = any(${importIds}::uuid[]) group by import_id`.execute(db);
  return rows.map((row) => row.count);
}
