import { sql } from 'kysely';
import { ownedActor, type Reader, territoryOf } from '../core/territory.queries.ts';

export async function importedFiles(ctx: Reader): Promise<{ name: string; sha256: string }[]> {
  const { rows } = await sql<{ name: string; sha256: string }>`
    select name, sha256 from register.kept_import_file where organisation_id = ${territoryOf(ctx)} order by at, id`.execute(
    ctx.db,
  );
  return rows;
}

export const sourceColumns = ['slug', 'title', 'publisher', 'url', 'published', 'licence'];

/** The sources of the territory's values, links, figures and facts. */
export async function citedSources(ctx: Reader): Promise<(string | null)[][]> {
  const cited = ['field_value', 'actor_figure', 'company_fact', 'relation'].map(
    (table) =>
      sql`select source_id from ${sql.id('register', table)} where ${ownedActor(ctx, table === 'relation' ? 'from_id' : 'actor_id')}`,
  );
  const { rows } = await sql<
    Record<string, string | null>
  >`select slug, title, publisher, url, published::text, licence
    from register.source where id in (${sql.join(cited, sql` union `)}) order by slug`.execute(ctx.db);
  return rows.map((row) => sourceColumns.map((name) => row[name] ?? null));
}
