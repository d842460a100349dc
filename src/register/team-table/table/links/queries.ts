import { sql } from 'kysely';
import { memoize } from '#kit/base/memoize.ts';
import { actorIndex } from '#register/actors/actors/finder.queries.ts';
import type { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import type { ActorName } from '#register/actors/core/actor.rules.ts';
import { cachedByActor } from '#register/actors/core/cache.queries.ts';
import { linkTables } from '#register/actors/core/changes.queries.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { StoredActor } from '#register/actors/fields/field.rules.ts';
import { type OutgoingLink, outgoingLinks } from '#register/actors/links/ends.queries.ts';
import { listedRanks } from '../values/listed-ranks.queries.ts';
import { linkItem, linkKeyType } from './rules.ts';

function cellsOf(links: readonly OutgoingLink[]): StoredActor['values'] {
  const byKey = Map.groupBy(links, ({ type }) => `link_${type}`);
  return Object.fromEntries([...byKey].map(([key, some]) => [key, [...new Set(some.map(linkItem))].sort()]));
}

export async function withLinkCells({ db }: Reader, actors: readonly StoredActor[]): Promise<StoredActor[]> {
  const links = Map.groupBy(
    await outgoingLinks(
      db,
      actors.map(({ id }) => id),
    ),
    ({ fromId }) => fromId,
  );
  return actors.map((actor) => {
    const own = links.get(actor.id);
    return own ? { ...actor, values: { ...actor.values, ...cellsOf(own) } } : actor;
  });
}

/** The organisations that have a link in this column, with only that value. */
export async function linkValues(ctx: Reader, key: string): Promise<StoredActor[]> {
  const { byId } = await listedRanks(ctx);
  const links = Map.groupBy(await outgoingLinks(ctx.db, 'all', linkKeyType(key)), ({ fromId }) => fromId);
  return [...links].flatMap(([id, own]) => {
    const rank = byId.get(id);
    return rank === undefined ? [] : { id, slug: '', rank, values: cellsOf(own) };
  });
}

/** A selection is written in several batches of one transaction, where nothing is cached. */
export const indexOfChange = memoize((writer: Reader): Promise<ActorIndex> => actorIndex(writer));

interface ColumnTarget extends ActorName {
  readonly id: string;
  readonly key: string;
  readonly isListed: boolean;
}

async function readColumnTargets(ctx: Reader): Promise<ColumnTarget[]> {
  const { rows } =
    await sql<ColumnTarget>`select id, 'link_' || type as key, slug, name, state = 'listed' as "isListed" from (
      select a.id, a.slug, a.name, a.state, r.type, row_number() over (partition by r.type order by r.count desc, a.slug) as place
      from (select type, to_id, count(*) from register.standing_relation group by 1, 2) as r
      join lateral (select * from register.actor where id = r.to_id limit 1) as a on ${owned(ctx, 'a')}) as target
    where place <= 200 order by slug, type`.execute(ctx.db);
  return rows;
}

/** The most linked organisations of each column, team-only ones included: the choices of its filter. */
export const columnTargets = cachedByActor({
  reloadOn: linkTables,
  load: readColumnTargets,
  update: async (before, changed, ctx) =>
    before.some(({ id }) => changed.has(id)) ? readColumnTargets(ctx) : before,
});
