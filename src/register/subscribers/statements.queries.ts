import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { inBatches } from '#kit/formats/csv-stream.ts';
import type { Subscriber } from './rules.ts';
import type { StatedPerson, Statement } from './statements.rules.ts';

const batchSize = 1000;

/** Each of these people with their statements, in order. They are read in batches, since every file adds one for each person. */
export async function* withStatements(
  { db }: Pick<Ctx, 'db'>,
  people: readonly Subscriber[],
): AsyncGenerator<StatedPerson, void, undefined> {
  for (const batch of inBatches(people, batchSize)) {
    const { rows } = await sql<Statement & { id: string }>`
      select subscriber_id as id, import_id as "importId", said from register.subscriber_statement
      where subscriber_id = any(${batch.map((one) => one.id)}::uuid[]) order by rank`.execute(db);
    const byPerson = Map.groupBy(rows, (row) => row.id);
    for (const row of batch) yield { row, statements: byPerson.get(row.id) ?? [] };
  }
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
