import { type RawBuilder, sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { isId } from '#kit/base/ids.ts';
import { memoize } from '#kit/base/memoize.ts';
import { present } from '#kit/base/result.ts';
import { prepared } from '#kit/db/connection.ts';
import { idList } from '#kit/db/parameters.ts';
import type { CellValue } from '#kit/fields/field.ts';
import type { SourceJson } from '#register/actors/actors/actor.queries.ts';
import { otherLinks } from '#register/actors/actors/links.queries.ts';
import type { Those } from '#register/actors/core/cache.queries.ts';
import { cachedRows } from '#register/actors/core/cache.queries.ts';
import { owned, type Reader, territoriesCached } from '#register/actors/core/territory.queries.ts';
import { listedFor, visibleTo } from '#register/actors/core/visibility.queries.ts';
import type { Visibility } from '#register/actors/core/visibility.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { actorFields } from '#register/actors/fields/queries.ts';
import { type ActorColumns, storedColumns } from '#register/actors/model/actor-fields.rules.ts';
import { type ActorFilters, countFilters, facets } from '#register/actors/model/filters.rules.ts';
import { type NeedsRow, needsAsJson } from '#register/actors/needs/queries.ts';
import { matchedActors } from '#register/actors/search/filters.queries.ts';
import type { Selection } from '#register/actors/search/index/select-actors.rules.ts';

/** It holds private values: show only what a `Field` reads from `own`. */
export interface ActorRow extends ActorColumns, NeedsRow {
  readonly id: string;
  readonly slug: string;
  readonly territoryId: string;
  readonly territory: string;
  readonly archived: boolean;
  readonly visibility: Visibility;
  readonly source: SourceJson;
  readonly sirenSource: SourceJson | null;
  readonly position: string | null;
  readonly inclusion: readonly string[] | null;
  readonly otherLinks: readonly string[] | null;
  readonly own: Readonly<Record<string, CellValue>> | null;
  /** Whether some territory has its own columns, kinds or sectors. */
  readonly hasOwnFields: boolean;
}

type RareValues = Pick<ActorRow, 'id' | 'position' | 'inclusion' | 'otherLinks'>;

type MainRow = Omit<ActorRow, 'source' | 'sirenSource' | 'territory' | 'hasOwnFields'> & {
  readonly mayHaveMore: boolean;
};

interface Read {
  readonly actors: readonly MainRow[] | null;
  readonly sources: Readonly<Record<string, SourceJson>>;
  readonly territories: Readonly<Record<string, string>>;
  readonly hasOwnFields: boolean;
}

const columns =
  sql.raw(`a.id, a.rank, a.slug, a.territory_id as "territoryId", a.archive_reason is not null as archived, a.visibility,
    ${storedColumns.map((name) => `a.${name}`).join(', ')}, null as position, null as inclusion, null as "otherLinks",
    case when exists (select from register.own_value) then (
      select jsonb_object_agg(field, value) from register.standing_own_value where actor_id = a.id) end as own,
    exists (
      select from register.field_value where actor_id = a.id and field in ('position', 'inclusion')
      union all select from register.correction where actor_id = a.id
      union all select from register.actor where survivor_id = a.id) as "mayHaveMore"`);

const select = sql`select ${columns},
    case when exists (select from register.need) then (select ${needsAsJson} from register.standing_need as n where n.actor_id = a.id) end as needs
  from register.actor as a where (a.state = 'listed' or a.archive_reason is not null)`;

/** By rank. What many rows share is sent once. */
async function readRows({ db }: Reader, which: RawBuilder<unknown>): Promise<ActorRow[]> {
  const { rows: answer } =
    await sql<Read>`${prepared} with cut as materialized (${select} and ${which} order by a.rank)
    select (select json_agg(cut) from cut) as actors,
      (select json_object_agg(id, s) from register.source as s
        where id = any(array(select distinct unnest(array[source_id, siren_source_id]) from cut))) as sources,
      (select json_object_agg(id, slug) from people.organisation where id = any(array(select "territoryId" from cut))) as territories,
      exists (select from register.own_column union all select from register.own_kind union all select from register.subdomain)
        as "hasOwnFields"`.execute(db);
  const { actors, sources, territories, hasOwnFields } = present(
    answer[0],
    'a select without a table has one row',
  );
  const rows = (actors ?? []).map((row) =>
    Object.assign(row, {
      source: present(sources[row.source_id], 'an actor has a source'),
      sirenSource: sources[row.siren_source_id ?? ''] ?? null,
      territory: territories[row.territoryId] ?? '',
      hasOwnFields,
    }),
  );
  const ids = rows.flatMap((row) => (row.mayHaveMore ? row.id : []));
  if (ids.length === 0) return rows;
  // The views of values are costly even to open, so they have their own statement.
  const more = await sql<RareValues>`select a.id, ${otherLinks} as "otherLinks",
      (select latitude || ', ' || longitude from register.actor_position where actor_id = a.id) as position,
      (select jsonb_agg(distinct content) from register.standing_value where actor_id = a.id and field = 'inclusion') as inclusion
    from unnest(${idList(ids)}) as a (id)`.execute(db);
  const byId = new Map(more.rows.map((row) => [row.id, row]));
  return rows.map((row) => ({ ...row, ...byId.get(row.id) }));
}

/** The listed or archived actors with these ranks, in that order. */
export function actorsAt(ctx: Reader, ranks: readonly number[]): Promise<ActorRow[]> {
  return readRows(ctx, sql`a.rank = any(${ranks}::int[])`);
}

export function listedActorsAmong(ctx: Reader, those: Those): Promise<ActorRow[]> {
  return readRows(ctx, sql`${owned(ctx, 'a')} and a.state = 'listed' and ${those('a.id')}`);
}

export async function ranksOfIds({ db }: Reader, ids: Iterable<string>): Promise<Set<number>> {
  const { rows } = await sql<{ ranks: number[] | null }>`select json_agg(rank) as ranks from register.actor
    where id = any(string_to_array(${[...ids].join()}, ',')::uuid[])`.execute(db);
  return new Set(rows[0]?.ranks);
}

/** The listed or archived actor with this id or slug, in any territory. A merged one leads to the profile that was kept. */
export async function actorNamed(ctx: Reader, name: string): Promise<ActorRow | null> {
  const which = isId(name) ? sql`id = ${name}` : sql`slug = ${name}`;
  const [row] = await readRows(
    ctx,
    sql`a.id = (select coalesce(survivor_id, id) from register.actor where ${which})`,
  );
  return row ?? null;
}

export const territoryFields: (ctx: Reader, territoryId: string) => Promise<Field[]> = cached({
  dependsOn: ['register'],
  limit: territoriesCached,
  load: ({ db }: Reader, id: string) => actorFields({ db, territory: { id, slug: '', main: false } }),
});

function sortedRanks({ ranks, total }: Selection): Uint32Array {
  return Uint32Array.from(ranks('name', new Map(), 0, total)).sort();
}

const rankRows = cachedRows(
  async (ctx, those) => {
    const { rows } = await sql<{ id: string; rank: number }>`select id, rank from register.actor
      where ${listedFor(ctx)} and ${owned(ctx)} and ${those('id')}`.execute(ctx.db);
    return rows;
  },
  { hasTeamCopy: true },
);

const allRanks = memoize((rows: readonly { readonly rank: number }[]) =>
  Uint32Array.from(rows, (row) => row.rank).sort(),
);

/** The ranks of the listed actors that pass the directory's filters, in ascending order. */
export async function matchingRanks(ctx: Reader, filters: ActorFilters): Promise<Uint32Array> {
  // After a start, the search index takes seconds to load.
  if (countFilters(filters) === 0) return allRanks(await rankRows(ctx));
  const selection = await matchedActors(ctx, filters);
  // The directory ignores a town where nobody is listed, and says so. A program expects an empty list.
  const isEmpty = facets.some((facet) => {
    const ignored = selection.ignored.filter((one) => one.facet === facet);
    return ignored.length > 0 && ignored.length === filters[facet].length;
  });
  return isEmpty ? new Uint32Array(0) : sortedRanks(selection);
}

/** The ranks of the archived actors, or of the listed ones, that have these values, in ascending order. */
export async function ranksWhere(
  ctx: Reader,
  archived: boolean,
  {
    siren,
    visibility,
  }: { readonly siren?: string | undefined; readonly visibility?: Visibility | undefined },
): Promise<Uint32Array> {
  const { rows } = await sql<{ rank: number }>`select rank from register.actor
    where ${owned(ctx)} and ${archived ? sql`archive_reason is not null` : sql`state = 'listed'`}
      and ${visibleTo(ctx)} and ${visibility === undefined ? sql`true` : sql`visibility = ${visibility}`}
      and ${siren === undefined ? sql`true` : sql`siren = ${siren}`} order by rank`.execute(ctx.db);
  return Uint32Array.from(rows, (row) => row.rank);
}
