import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import type { Subscriber } from './rules.ts';
import {
  inStatedBatches,
  mergedStatements,
  type PersonStatement,
  type StatedPerson,
} from './statements.rules.ts';
import { statementColumns } from './tables.ts';

/** Each of these people with their statements, in order. */
export function statedPeople(tx: Tx, people: readonly Subscriber[]): AsyncIterable<StatedPerson> {
  return inStatedBatches(people, (ids) =>
    sql<PersonStatement>`select ${sql.raw(statementColumns)} from register.subscriber_statement
      where subscriber_id = any(${ids}::uuid[]) order by rank`.execute(tx),
  );
}

/** After each person's earlier statements. */
export async function addStatements(tx: Tx, statements: readonly PersonStatement[]): Promise<void> {
  if (statements.length === 0) return;
  const rows = statements.map((one, position) => ({ ...one, position }));
  await sql`insert into register.subscriber_statement (subscriber_id, rank, import_id, said)
    select id, row_number() over (partition by id order by position)
        + coalesce((select max(rank) from register.subscriber_statement where subscriber_id = given.id), 0), "importId", said
    from jsonb_to_recordset(${rowsAsJson(rows)}::jsonb) as given (id uuid, position int, "importId" uuid, said jsonb)`.execute(
    tx,
  );
}

/** What is entered about somebody needs a statement only while an import of them can be undone. */
export async function addEntered(tx: Tx, statements: readonly PersonStatement[]): Promise<void> {
  const { rows } = await sql<{
    id: string;
  }>`select distinct subscriber_id as id from register.subscriber_statement
    where subscriber_id = any(${statements.map((one) => one.id)}::uuid[])`.execute(tx);
  const imported = new Set(rows.map((row) => row.id));
  await addStatements(
    tx,
    statements.filter((one) => imported.has(one.id)),
  );
}

/** For two rows that become the one with this id. Call it before the other is deleted. */
export async function mergeStatements(
  tx: Tx,
  id: string,
  kept: Subscriber,
  other: Subscriber,
): Promise<void> {
  const people: StatedPerson[] = [];
  for await (const one of statedPeople(tx, [kept, other])) people.push(one);
  const [first, second] = people;
  if (!first || !second) return;
  await sql`delete from register.subscriber_statement where subscriber_id = ${id}`.execute(tx);
  await addStatements(
    tx,
    mergedStatements(first, second).map((one) => ({ ...one, id })),
  );
}
