import { type RawBuilder, sql } from 'kysely';
import { among } from '#kit/db/parameters.ts';
import { readIds } from '#kit/db/read-ids.ts';
import { readAhead } from '#kit/formats/csv-stream.ts';
import { readRelations, relationIds } from '#register/actors/actors/actor.queries.ts';
import type { ActorRelation } from '#register/actors/core/actor.rules.ts';
import { owned, ownedActor, type Reader, territoryOf } from '#register/actors/core/territory.queries.ts';
import { listedFor } from '#register/actors/core/visibility.queries.ts';
import { hasRowsIn } from '#register/actors/figures/figures.queries.ts';

type Cells = (string | null)[];

export async function importedFiles(ctx: Reader): Promise<{ name: string; sha256: string }[]> {
  const { rows } = await sql<{ name: string; sha256: string }>`
    select name, sha256 from register.kept_import_file where organisation_id = ${territoryOf(ctx)} order by at, id`.execute(
    ctx.db,
  );
  return rows;
}

export const sourceColumns = ['slug', 'title', 'publisher', 'url', 'published', 'licence'];

/** The sources of the territory's values, links, sites, figures and facts. */
export async function* citedSources(ctx: Reader): AsyncGenerator<Cells[]> {
  const cited = ['field_value', 'actor_figure', 'company_fact', 'actor_site', 'relation'].map(
    (table) =>
      sql`select source_id from ${sql.id('register', table)} where ${ownedActor(ctx, table === 'relation' ? 'from_id' : 'actor_id')}`,
  );
  const ids = sql`select id from register.source where id in (${sql.join(cited, sql` union `)}) order by slug`;
  yield* readAhead(await readIds(ctx.db, ids), async (some) => {
    const { rows } = await sql<Record<string, string | null>>`
      select slug, title, publisher, url, published::text, licence
      from register.source where ${among('id', some)} order by slug`.execute(ctx.db);
    return rows.map((row) => sourceColumns.map((name) => row[name] ?? null));
  });
}

function isArchived(ctx: Reader, alias: string): RawBuilder<boolean> {
  return sql`(${sql.ref(`${alias}.archive_reason`)} is not null and ${owned(ctx, alias)})`;
}

/** The links of the territory's archived actors, with each other or with a listed actor. */
export async function* archivedRelations(ctx: Reader): AsyncGenerator<ActorRelation[]> {
  const [from, to] = [isArchived(ctx, 'f'), isArchived(ctx, 't')];
  const condition = sql<boolean>`(${from} and (${to} or ${listedFor(ctx, 't')}) or ${to} and ${listedFor(ctx, 'f')})`;
  const relations = sql`register.standing_relation as r
    join register.actor as f on f.id = r.from_id join register.actor as t on t.id = r.to_id`;
  const ids = await relationIds(ctx, condition, relations);
  yield* readAhead(ids, (some) => readRelations(ctx, among('r.id', some), relations));
}

/** The archived actors that have had a figure or a fact, by name. */
export function archivedWithFacts(ctx: Reader): Promise<string[]> {
  return readIds(
    ctx.db,
    sql`select a.id from register.actor as a where ${isArchived(ctx, 'a')} and ${hasRowsIn('actor_figure', 'company_fact')}
      order by a.sort_name collate "C", a.slug collate "C"`,
  );
}

export const siteColumns = [
  'actor',
  'actor_name',
  'archived',
  'siret',
  'label',
  'commune',
  'commune_code',
  'role',
  'from_date',
  'until_date',
  'mark',
  'source',
  'source_publisher',
  'source_url',
];

/** The sites of the territory's listed and archived actors. */
export async function* territorySites(ctx: Reader): AsyncGenerator<Cells[]> {
  const ids = sql`select a.id from register.actor as a where a.id in (select actor_id from register.standing_site)
    and (a.state = 'listed' or a.archive_reason is not null) and ${owned(ctx, 'a')} order by a.sort_name collate "C", a.slug`;
  yield* readAhead(await readIds(ctx.db, ids), (some) => readSites(ctx, some));
}

async function readSites(ctx: Reader, actorIds: readonly string[]): Promise<Cells[]> {
  const { rows } = await sql<Record<string, string | null>>`
    select a.slug as actor, a.name as actor_name, (a.state <> 'listed')::text as archived, p.siret, p.label, p.commune,
      p.commune_code, p.role, p.from_date, p.until_date, p.mark, s.title as source, s.publisher as source_publisher, s.url as source_url
    from register.actor as a join register.standing_site as p on p.actor_id = a.id
    join register.source as s on s.id = p.source_id
    where ${among('a.id', actorIds)}
    order by a.sort_name collate "C", a.slug, p.role nulls last, p.from_date nulls last, p.id`.execute(
    ctx.db,
  );
  return rows.map((row) => siteColumns.map((name) => row[name] ?? null));
}
