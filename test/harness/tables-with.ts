import { sql } from 'kysely';
import type { World } from './world.ts';

/** The tables in which one of these texts stands, the journal included. */
export async function tablesWith(world: World, ...texts: readonly string[]): Promise<string[]> {
  const { database } = world.parts;
  const tables = await sql<{ name: string }>`select schemaname || '.' || tablename as name from pg_tables
    where schemaname not in ('pg_catalog', 'information_schema')`.execute(database);
  const pattern = texts.map((text) => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|');
  const searches = tables.rows.map(
    ({ name }) =>
      sql`select ${sql.lit(name)} as name from ${sql.table(name)} as t where t::text ~ ${pattern}::text`,
  );
  const { rows } = await sql<{ name: string }>`${sql.join(searches, sql` union `)} order by 1`.execute(
    database,
  );
  return rows.map((row) => row.name);
}
