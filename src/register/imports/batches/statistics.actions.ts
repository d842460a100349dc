// The database gathers statistics a minute after a write at best. Until then it expects the tables' earlier sizes, and picks
// quadratic joins for the pages that follow an import.
import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';

/** With fewer rows, any plan is fast. */
const manyRows = 500;

/** Analyses the register's tables that this transaction has grown by a tenth, which is autovacuum's own threshold. */
export async function analyzeFilledTables(tx: Tx, importedRows: number): Promise<void> {
  if (importedRows < manyRows) return;
  const { rows } = await sql<{ name: string }>`
    select relname as name from pg_class
    where relnamespace = 'register'::regnamespace and relkind = 'r' and relname <> 'actor'
      and pg_stat_get_xact_tuples_inserted(oid) > greatest(${manyRows}, 0.1 * reltuples)`.execute(tx);
  // A small sample is enough, since maintenance analyses these tables again after the commit.
  await sql`set local default_statistics_target = 10`.execute(tx);
  for (const { name } of rows) await sql`analyze (skip_locked) ${sql.id('register', name)}`.execute(tx);
  await sql`set local default_statistics_target to default`.execute(tx);
}

/** Without statistics, the database expects one actor per territory. */
export async function analyzeActors(tx: Tx): Promise<void> {
  const { rows } = await sql`select from register.actor offset ${manyRows - 1} limit 1`.execute(tx);
  if (rows.length > 0) await sql`analyze register.actor (territory_id, state, survivor_id)`.execute(tx);
}
