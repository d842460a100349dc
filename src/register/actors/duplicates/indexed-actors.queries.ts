import { sql } from 'kysely';
import type { Those } from '../core/cache.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import type { IndexedActor } from './pair-index.rules.ts';

type Text = string | null;
type ActorCells = [id: string, name: string, siren: Text, website: Text, communeCode: Text, country: Text];

interface OtherValue {
  readonly id: string;
  readonly isSiren: boolean;
  readonly text: string;
}

/** The listed ones among those, with every name and SIREN that stands. */
export async function indexedActors(ctx: Reader, those: Those): Promise<IndexedActor[]> {
  const isListed = sql`a.state = 'listed' and ${owned(ctx, 'a')} and ${those('a.id')}`;
  // One JSON value is parsed several times faster than as many rows.
  const { rows } = await sql<{ actors: ActorCells[] | null }>`
    select json_agg(array[id::text, name, siren, website, commune_code, country]) as actors
    from register.actor as a where ${isListed}`.execute(ctx.db);
  // Looked up for each actor: in a join, the database may sort the list of ids again for each value.
  const others = await sql<OtherValue>`select distinct a.id, other.* from register.actor as a, lateral (
      select v.field = 'siren' as "isSiren", v.content #>> '{}' as text from register.standing_value as v
      where v.actor_id = a.id and v.field in ('name', 'other_names', 'siren') and jsonb_typeof(v.content) = 'string'
        and v.content #>> '{}' <> case v.field when 'siren' then a.siren else a.name end offset 0
    ) as other where ${isListed} order by text`.execute(ctx.db);
  const byActor = Map.groupBy(others.rows, (one) => one.id);
  const textsOf = (id: string, isSiren: boolean): string[] =>
    byActor.get(id)?.flatMap((one) => (one.isSiren === isSiren ? one.text : [])) ?? [];
  return (rows[0]?.actors ?? []).map(([id, name, siren, website, communeCode, country]) => ({
    id,
    name,
    names: textsOf(id, false),
    sirens: siren === null ? [] : [siren, ...textsOf(id, true)].sort(),
    website,
    communeCode,
    country,
  }));
}
