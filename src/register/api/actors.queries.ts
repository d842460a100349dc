import { type RawBuilder, sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { isId } from '#kit/base/ids.ts';
import { memoize } from '#kit/base/memoize.ts';
import { prepared } from '#kit/db/connection.ts';
import type { SourceJson } from '../actors/actor.queries.ts';
import { owned, type Reader, territoriesCached } from '../core/territory.queries.ts';
import type { CellValue, Field } from '../fields/field.rules.ts';
import { actorFields } from '../fields/queries.ts';
import { type ActorColumns, storedColumns } from '../model/actor-fields.rules.ts';
import { type ActorFilters, countFilters, everyActor, facets } from '../model/filters.rules.ts';
import { matchedActors } from '../search/filters.queries.ts';
import { searchIndex } from '../search-index/queries.ts';
import type { SearchIndex } from '../search-index/search-index.rules.ts';
import { type Selection, selectActors } from '../search-index/select-actors.rules.ts';

/** It holds private values: show only what a `Field` reads from `own`. */
export interface ActorRow extends ActorColumns {
  readonly id: string;
  readonly slug: string;
  readonly territoryId: string;
  readonly territory: string;
  readonly archived: boolean;
  readonly source: SourceJson;
  readonly sirenSource: SourceJson | null;
  readonly position: string | null;
  readonly inclusion: readonly string[] | null;
  readonly own: Readonly<Record<string, CellValue>> | null;
  /** Whether some territory has its own columns, kinds or sectors. */
  readonly hasOwnFields: boolean;
}

// The views of values are costly, and are read only for an actor that may have such a value.
const select = sql`${prepared} select a.id, a.slug, a.territory_id as "territoryId", a.archive_reason is not null as archived,
    ${sql.raw(storedColumns.map((name) => `a.${name}`).join(', '))},
    (select slug from people.organisation where id = a.territory_id) as territory,
    (select to_json(s) from register.source as s where s.id = a.source_id) as source,
    (select to_json(s) from register.source as s where s.id = a.siren_source_id) as "sirenSource",
    case when rare.found then (
      select latitude || ', ' || longitude from register.actor_position where actor_id = a.id) end as position,
    case when rare.found then (
      select jsonb_agg(distinct content) from register.standing_value where actor_id = a.id and field = 'inclusion') end as inclusion,
    case when exists (select from register.own_value) then (
      select jsonb_object_agg(field, value) from register.standing_own_value where actor_id = a.id) end as own,
    exists (select from register.own_column union all select from register.own_kind union all select from register.subdomain)
      as "hasOwnFields"
  from register.actor as a left join lateral (
    select true as found from register.field_value where actor_id = a.id and field = 'position'
    union all select true from register.field_value where actor_id = a.id and field = 'inclusion'
    union all select true from register.actor where survivor_id = a.id limit 1) as rare on true`;

async function readRows({ db }: Reader, which: RawBuilder<unknown>): Promise<ActorRow[]> {
  const { rows } = await sql<ActorRow>`${select}
    where (a.state = 'listed' or a.archive_reason is not null) and ${which}`.execute(db);
  return rows;
}

/** The listed or archived actors with these ranks, in that order. */
export function actorsAt(ctx: Reader, ranks: readonly number[]): Promise<ActorRow[]> {
  return readRows(ctx, sql`a.rank = any(${ranks}::int[]) order by a.rank`);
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

const allRanks = memoize((index: SearchIndex, _version: number) =>
  sortedRanks(selectActors(index, everyActor, new Map())),
);

/** The ranks of the listed actors that pass the directory's filters, in ascending order. */
export async function matchingRanks(ctx: Reader, filters: ActorFilters): Promise<Uint32Array> {
  if (countFilters(filters) === 0) {
    const { index } = await searchIndex(ctx);
    return allRanks(index, index.version);
  }
  const selection = await matchedActors(ctx, filters);
  // The directory ignores a town where nobody is listed, and says so. A program expects an empty list.
  const isEmpty = facets.some((facet) => {
    const ignored = selection.ignored.filter((one) => one.facet === facet);
    return ignored.length > 0 && ignored.length === filters[facet].length;
  });
  return isEmpty ? new Uint32Array(0) : sortedRanks(selection);
}

/** The ranks of the archived actors, or of the listed ones with a SIREN, in ascending order. */
export async function ranksWhere(
  ctx: Reader,
  archived: boolean,
  siren: string | undefined,
): Promise<Uint32Array> {
  const { rows } = await sql<{ rank: number }>`select rank from register.actor
    where ${owned(ctx)} and ${archived ? sql`archive_reason is not null` : sql`state = 'listed'`}
      and ${siren === undefined ? sql`true` : sql`siren = ${siren}`} order by rank`.execute(ctx.db);
  return Uint32Array.from(rows, (row) => row.rank);
}
