// An organisation's former names find it, and are shown to its team only.
import { type RawBuilder, sql } from 'kysely';
import type { Reader } from '../core/territory.queries.ts';

/** SQL: the former names of the actor with this id, as an array. */
export function formerNamesOf(idColumn: string): RawBuilder<string[]> {
  return sql`array(select name from register.former_name where actor_id = ${sql.ref(idColumn)} order by name)`;
}

/** By slug, for those of these actors that have some. */
export async function formerNames({ db }: Reader, slugs: readonly string[]): Promise<Map<string, string[]>> {
  if (slugs.length === 0) return new Map();
  const { rows } = await sql<{ slug: string; names: string[] }>`
    select a.slug, ${formerNamesOf('a.id')} as names from register.actor as a where a.slug = any(${slugs}::text[])`.execute(
    db,
  );
  return new Map(rows.filter((row) => row.names.length > 0).map((row) => [row.slug, row.names]));
}
