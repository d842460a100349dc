// The one way to find an organisation from what a file or a form says about it.
import { sql } from 'kysely';
import { isInTransaction } from '#journal/public.ts';
import { memoize } from '#kit/base/memoize.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { batchActors, cachedByActor, thoseActors } from '../core/cache.queries.ts';
import { type ChangeMark, changeMark, changesSince } from '../core/changes.queries.ts';
import { cacheKey, owned, type Reader } from '../core/territory.queries.ts';
import { teamOnlyIds } from '../core/visibility.queries.ts';
import type { ActorClues, ContactOwners, FoundActor } from './known-actor.rules.ts';
import { knownActors, leavingTables, type NamedActor, readActorIndex } from './lookup.queries.ts';
import { ActorIndex } from './name-index.rules.ts';

const sharedIndex = cachedByActor({
  reloadOn: leavingTables,
  load: (ctx): Promise<ActorIndex> => readActorIndex(ctx),
  update: async (index, changed, ctx) => {
    index.replace(changed, await knownActors(ctx, thoseActors(changed)));
    return index;
  },
});

interface LastRead {
  /** Weak, so that the cache can free it. */
  readonly index: WeakRef<ActorIndex>;
  readonly mark: ChangeMark;
}

/** By territory: how a transaction, which cannot ask the cache, finds the shared index. */
const lastReads = memoize((_program: Ctx['live']) => new Map<string, LastRead>());

/**
 * Every actor of the territory. It is shared: to add to it, make it the base of a new `ActorIndex`. A transaction that passes its
 * whole `ctx` reads only the actors that changed since the last call outside one.
 */
export async function actorIndex(ctx: Reader): Promise<ActorIndex> {
  const reads = ctx.live && lastReads(ctx.live);
  if (isInTransaction(ctx)) return withChanges(ctx, reads?.get(cacheKey(ctx)));
  const mark = await changeMark(ctx);
  const index = await sharedIndex(ctx);
  if (mark) reads?.set(cacheKey(ctx), { index: new WeakRef(index), mark });
  return index;
}

async function withChanges(ctx: Reader, last: LastRead | undefined): Promise<ActorIndex> {
  const shared = last?.index.deref();
  const changes = last && shared && (await changesSince(ctx.db, last.mark));
  if (!changes || changes.actors.size > batchActors || leavingTables.some((one) => changes.tables.has(one)))
    return readActorIndex(ctx);
  const index = new ActorIndex([], shared);
  const ids = [...changes.actors.keys()];
  if (ids.length > 0) index.replace(ids, await knownActors(ctx, thoseActors(ids)));
  return index;
}

const indexInTransaction = new WeakMap<ReadDb, ActorIndex>();

/** The same in a transaction that holds the values' lock. In a batch, only the actors that it wrote are read again. */
export async function actorIndexUnderLock(ctx: Reader): Promise<ActorIndex> {
  const known = indexInTransaction.get(ctx.db);
  if (known) {
    const written = sql<{
      id: string;
    }>`select id from register.actor where changed_in = pg_current_xact_id()`;
    const ids = (await written.execute(ctx.db)).rows.map((row) => row.id);
    known.replace(ids, await knownActors(ctx, thoseActors(ids)));
  }
  const index = known ?? (await actorIndex(ctx));
  indexInTransaction.set(ctx.db, index);
  return index;
}

/** Of these addresses in lower case, or of all. */
export async function contactOwners(ctx: Reader, emails?: readonly string[]): Promise<ContactOwners> {
  const wanted = emails ? sql`c.email = any(${emails}::text[])` : sql`c.email is not null`;
  const { rows } = await sql<{ email: string; ids: string[] }>`
    select c.email, array_agg(distinct coalesce(a.survivor_id, a.id)::text) as ids
    from register.contact as c join register.actor as a on a.id = c.actor_id
    where ${wanted} and c.deleted_at is null and ${owned(ctx, 'a')} group by c.email`.execute(ctx.db);
  return new Map(rows.map(({ email, ids }) => [email, ids]));
}

export type ActorFinder = (clues: ActorClues) => FoundActor;

/** Reads the directory once, for many look-ups. It knows the private contacts, so it is for the team only. */
export async function actorFinder(ctx: Reader): Promise<ActorFinder> {
  const [index, contacts] = [await actorIndex(ctx), await contactOwners(ctx)];
  return (clues) => index.find(clues, contacts);
}

/** The same for somebody outside the territory's team, who never gets a team-only actor. */
export async function publicActorFinder(ctx: Reader): Promise<ActorFinder> {
  const [find, hidden] = [await actorFinder(ctx), await teamOnlyIds(ctx)];
  return (clues) => {
    const { actor, candidates } = find(clues);
    return {
      actor: actor && !hidden.has(actor.id) ? actor : null,
      candidates: candidates.filter((one) => !hidden.has(one.id)),
    };
  };
}

/** The slug of the one actor that has a name, for many look-ups. It may be team-only, or archived if no listed one has that name. */
export async function slugFinder(ctx: Reader): Promise<(name: string) => string | null> {
  const index = await actorIndex(ctx);
  return (name) => {
    const { actor, candidates } = index.find({ name });
    if (candidates.length > 0) return actor?.slug ?? null;
    const [only, other] = index.matching({ name }).filter(({ state }) => state !== 'withdrawn');
    return only && !other ? only.slug : null;
  };
}

/** The listed actors that a typed text may mean, by their names only. It includes team-only ones, so it is for the team. */
export async function namedActors(ctx: Reader, text: string): Promise<readonly NamedActor[]> {
  const { candidates } = (await actorIndex(ctx)).find({ name: text });
  return candidates.slice(0, 20).map(({ id, slug, name }) => ({ id, slug, name }));
}
