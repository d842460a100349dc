// The register's cached reads. None may depend on who reads: permissions are applied to what they return. They are loaded for a
// public reader, unless they set `hasTeamCopy`.

import { type RawBuilder, sql } from 'kysely';
import { isInTransaction, latestEntry } from '#journal/public.ts';
import { memoize } from '#kit/base/memoize.ts';
import { requireRoom } from '#kit/base/memory-room.ts';
import { pinnedRecentResults } from '#kit/base/recent-results.ts';
import { pause } from '#kit/base/sequence.ts';
import { runStepsWithPauses, sortInSteps } from '#kit/base/steps.ts';
import { type Cache, createCache, createPinnedCache } from '#kit/cache/cache.ts';
import { keepAlive } from '#kit/cache/in-use.ts';
import { shareValues } from '#kit/cache/share-values.ts';
import { compareTexts, exchangeRows, placeOf } from '#kit/cache/sorted-rows.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { among, preparedIfFew } from '#kit/db/parameters.ts';
import { registerChanges } from './changes.queries.ts';
import { cacheKey, owned, type Reader, territoriesCached, withoutPlaces } from './territory.queries.ts';
import { publicReader } from './visibility.queries.ts';

/** What an edit or a new link writes. Each row either marks its actors as changed, or changes nothing that was there before. */
const editTables = [
  'actor',
  'field_value',
  'value_withdrawal',
  'value_choice',
  'relation',
  'relation_withdrawal',
  'source',
  'change',
];

/** How many actors are read in one statement. When more than so many have changed, a value is loaded again, in batches. */
export const batchActors = 5000;

/** What is computed from more rows holds other requests up, even if every read is cached. */
const pausingRows = 25_000;

/** The ids of the actors that may have changed, in any territory and any state. */
interface Changed extends ReadonlySet<string> {
  /** Nothing was written but `editTables`: they were edited, linked, archived or restored. */
  readonly isEditOnly: boolean;
  /** Those that were written. */
  readonly tables: readonly string[];
}

interface ActorRead<Args extends readonly unknown[], Value> {
  /** A write to one of these tables, or a journal row on one of these subjects, concerns every actor. */
  readonly reloadOn?: readonly string[];
  readonly reloadAfter?: readonly string[];
  /** The reverse of `reloadOn`: so does a write to any other table than these. */
  readonly reloadUnless?: readonly string[];
  /** How many arguments are kept for each territory; 4 by default. */
  readonly limit?: number;
  /** With it, `limit` is the total size of those values. */
  readonly sizeOf?: (value: Value) => number;
  /** See `createPinnedCache`. */
  readonly isPinned?: boolean;
  /** A `teamReader` gets a value of its own, with the team-only actors. */
  readonly hasTeamCopy?: boolean | undefined;
  load(ctx: Reader, ...args: Args): Promise<Value>;
  update(before: Value, changed: Changed, ctx: Reader, ...args: Args): Promise<Value>;
}

/** A read of a territory's register that is loaded once, then updated from the actors that changed. */
export function cachedByActor<Args extends readonly unknown[], Value>(
  read: ActorRead<Args, Value>,
): (ctx: Reader, ...args: Args) => Promise<Value> {
  // A few arguments for each territory, such as yesterday and today.
  const cachesOf = memoize((_db: ReadDb) =>
    pinnedRecentResults<Cache<Value>>(territoriesCached * (read.hasTeamCopy ? 2 : 1)),
  );
  const reloads = (table: string): boolean =>
    read.reloadOn?.includes(table) === true || read.reloadUnless?.includes(table) === false;
  return async (asking, ...args) => {
    const reader = withoutPlaces(read.hasTeamCopy ? asking : publicReader(asking));
    if (isInTransaction(reader)) return read.load(reader, ...args);
    const [reloadedAt, { step, actors, tables, ...changes }] = await Promise.all([
      read.reloadAfter && latestEntry(reader, read.reloadAfter),
      registerChanges(reader),
    ]);
    // Without a team-only actor, the two values would be the same.
    const ctx = changes.hasTeamOnly ? reader : publicReader(reader);
    const load = (): Promise<Value> => read.load(ctx, ...args);
    const series = `${changes.series}${reloadedAt?.hash ?? ''}`;
    const cache = cachesOf(ctx.db)(cacheKey(ctx, ctx.seesTeamOnly === true), () =>
      (read.isPinned ? createPinnedCache : createCache)<Value>(read.limit ?? 4, read.sizeOf),
    );
    return cache.get(JSON.stringify(args), `${series} ${step}`, load, ({ value, version }) => {
      const [lastSeries, lastStep] = version.split(' ');
      const isNew = (at = 0): boolean => at > Number(lastStep);
      const written = [...tables].flatMap(([table, at]) => (isNew(at) ? table : []));
      if (lastSeries !== series || written.some(reloads)) return load();
      const changed = new Set<string>();
      for (const [id, at] of actors) if (isNew(at)) changed.add(id);
      if (changed.size > batchActors) return load();
      const isEditOnly = written.every((table) => editTables.includes(table));
      return read.update(value, Object.assign(changed, { isEditOnly, tables: written }), ctx, ...args);
    });
  };
}

/** A read that no edit of an actor and no link can change, such as the territory's own columns. Its tables must be sealed. */
export function keptDuringEdits<Value>(
  load: (ctx: Reader) => Promise<Value>,
): (ctx: Reader) => Promise<Value> {
  return cachedByActor({ reloadUnless: editTables, load, update: async (before) => before });
}

interface FewActorsRead<Args extends readonly unknown[], Value> {
  /** A query for their ids, listed or not. */
  actors(...args: NoInfer<Args>): RawBuilder<unknown>;
  /** The journal subjects outside the register that it depends on. */
  readonly reloadAfter?: readonly string[];
  load(ctx: Reader, ...args: Args): Promise<Value>;
}

/**
 * A read of a few actors, which is kept when others are edited or linked, unless its actors' facts name them. After any other write to
 * the register it is loaded again.
 */
export function cachedForActors<Args extends readonly unknown[], Value>(
  read: FewActorsRead<Args, Value>,
): (ctx: Reader, ...args: Args) => Promise<Value> {
  type Kept = { readonly ids: readonly string[]; readonly value: Value };
  const load = async (ctx: Reader, ...args: Args): Promise<Kept> => {
    const { rows } = await sql<{ id: string }>`
      with shown as (select array(select register.survivor(id) from (${read.actors(...args)}) as asked (id)) as ids)
      select unnest(ids) as id from shown
      union select register.survivor(p.actor_id) from shown
        join register.actor as a on a.id = any(ids) or a.survivor_id = any(ids)
        join register.company_fact as f on f.actor_id = a.id
        join register.company_fact_party as p on p.fact_id = f.id and p.actor_id is not null`.execute(ctx.db);
    return { ids: rows.map((row) => row.id), value: await read.load(ctx, ...args) };
  };
  const kept = cachedByActor<Args, Kept>({
    reloadUnless: editTables,
    ...(read.reloadAfter && { reloadAfter: read.reloadAfter }),
    limit: 16,
    load,
    update: async (before, changed, ctx, ...args) =>
      before.ids.some((id) => changed.has(id)) ? load(ctx, ...args) : before,
  });
  return async (ctx, ...args) => (await kept(ctx, ...args)).value;
}

/** For `cachedForActors`. */
export function idsOfSlugs(slugs: readonly string[]): RawBuilder<unknown> {
  return sql`select id from register.actor where slug = any(${slugs}::text[])`;
}

/** The actors to read. */
export interface Those {
  /** The SQL condition that this column names one of them. */
  (column: string): RawBuilder<boolean>;
  readonly ids: readonly string[] | 'all';
}

/** Those with these ids, or every actor. */
export function thoseActors(ids?: Iterable<string>): Those {
  const list = ids && [...ids];
  const condition = (column: string): RawBuilder<boolean> => {
    if (!list) return sql`true`;
    // PostgreSQL hashes an array that it knows when it plans. It would search that of `among` from end to end for each row.
    if (list.length > 200) return sql`${sql.ref(column)} = any(${list}::uuid[])`;
    return sql`${preparedIfFew(list)} ${among(column, list)}`;
  };
  return Object.assign(condition, { ids: list ?? ('all' as const) });
}

/**
 * The territory's actors, in any state, a batch at a time and by increasing id. Reading so takes little memory, and other requests
 * are answered meanwhile. What is written meanwhile may be seen in part.
 */
export async function* thoseInBatches(ctx: Reader, size = batchActors): AsyncGenerator<Those> {
  for (let after: string | null = null; ;) {
    await (ctx.giveWay ?? pause)();
    const isLater: RawBuilder<unknown> = after === null ? sql`true` : sql`id > ${after}::uuid`;
    const { rows } = await sql<{ ids: string }>`select array_to_string(array(
      select id from register.actor where ${owned(ctx)} and ${isLater} order by id limit ${size}), ',') as ids`.execute(
      ctx.db,
    );
    const ids = rows[0]?.ids ? rows[0].ids.split(',') : [];
    const [first, last] = [ids[0], ids.at(-1)];
    if (after === null && ids.length < size) return yield thoseActors();
    if (first === undefined || last === undefined) return;
    // In subqueries: shown the bounds, PostgreSQL may expect one row, as after an import, and join in quadratic time.
    const condition = (column: string): RawBuilder<boolean> =>
      sql`(${sql.ref(column)} between (select ${first}::uuid) and (select ${last}::uuid))`;
    yield Object.assign(condition, { ids });
    after = last;
  }
}

type WithId = { readonly id: string };

function byId(a: WithId, b: WithId): number {
  return compareTexts(a.id, b.id);
}

/** An actor's rows, among rows sorted by id. */
export function rowsOfActor<Row extends WithId>(rows: readonly Row[], id: string): Row[] {
  const from = placeOf<WithId>(rows, { id }, 0, byId);
  let until = from;
  while (rows[until]?.id === id) until += 1;
  return rows.slice(from, until);
}

export interface RowsOptions<Row> {
  /** By default rows are sorted by id. An actor with several rows needs an order that tells them apart. */
  readonly compare?: (a: Row, b: Row) => number;
  readonly reloadOn?: readonly string[];
  readonly reloadAfter?: readonly string[];
  readonly limit?: number;
  readonly hasTeamCopy?: boolean;
  /** How many actors are read at once, where few of them give a row. */
  readonly batchSize?: number;
  /** The other actors whose rows hold something of these. */
  readonly dependents?: (ctx: Reader, ids: readonly string[]) => Promise<readonly string[]>;
  /** For rows that edits and links seldom change: the ids to read again after those, dependents included. `held` are the changed actors that have a row. */
  readonly afterEdits?: (
    ctx: Reader,
    ids: readonly string[],
    held: readonly string[],
  ) => Promise<readonly string[]>;
}

/**
 * Rows that each depend on one actor, whose `id` they carry. After a write only those of the changed actors are read. The array is
 * the same as long as no row differs. `read` must return plain objects, and is called for each of `thoseInBatches` at first.
 */
export function cachedRows<Row extends { readonly id: string }, Args extends readonly unknown[]>(
  read: (ctx: Reader, those: Those, ...args: Args) => Promise<readonly Row[]>,
  options: RowsOptions<NoInfer<Row>> = {},
): (ctx: Reader, ...args: Args) => Promise<readonly Row[]> {
  const { compare = byId, reloadOn = [], dependents, afterEdits } = options;
  const byActor = (a: Row, b: Row): number => byId(a, b) || compare(a, b);
  /** The same rows in two orders. */
  type Kept = { readonly rows: readonly Row[]; readonly rowsById: readonly Row[] };
  const keptWith = (rows: readonly Row[], rowsById: readonly Row[]): Kept => {
    const both = { rows, rowsById };
    keepAlive(rows, both);
    return both;
  };
  const toRead = async (ctx: Reader, held: readonly Row[], changed: Changed): Promise<readonly string[]> => {
    const ids = [...changed];
    if (!afterEdits || !changed.isEditOnly) return [...ids, ...((await dependents?.(ctx, ids)) ?? [])];
    return afterEdits(
      ctx,
      ids,
      ids.filter((id) => rowsOfActor(held, id).length > 0),
    );
  };
  const kept = cachedByActor<Args, Kept>({
    reloadOn,
    hasTeamCopy: options.hasTeamCopy,
    ...(options.reloadAfter && { reloadAfter: options.reloadAfter }),
    ...(options.limit && { limit: options.limit }),
    load: async (ctx, ...args) => {
      const rowsById: Row[] = [];
      for await (const those of thoseInBatches(ctx, options.batchSize))
        for (const row of shareValues(await read(ctx, those, ...args)).toSorted(byActor)) rowsById.push(row);
      const rows = options.compare ? await runStepsWithPauses(sortInSteps(rowsById, compare)) : rowsById;
      return keptWith(rows, rowsById);
    },
    update: async (before, changed, ctx, ...args) => {
      const ids = new Set(changed.size === 0 ? [] : await toRead(ctx, before.rowsById, changed));
      if (ids.size === 0) return before;
      const fresh = shareValues(await read(ctx, thoseActors(ids), ...args));
      const outdated = [...ids].flatMap((id) => rowsOfActor(before.rowsById, id));
      const rows = exchangeRows(before.rows, outdated, fresh, compare);
      if (rows === before.rows) return before;
      return keptWith(rows, options.compare ? exchangeRows(before.rowsById, outdated, fresh, byActor) : rows);
    },
  });
  return async (ctx, ...args) => {
    const { rows } = await kept(ctx, ...args);
    if (rows.length > pausingRows) await pause();
    requireRoom(rows.length);
    return rows;
  };
}

/**
 * How many actors have each value. `select` is a query for the `rank` and the `value` of each actor that counts. The database groups
 * them, so no row is read for each actor. An update costs as much as the changed actors.
 */
export function cachedCounts<Value extends string, Args extends readonly unknown[]>(
  select: (ctx: Reader, those: Those, ...args: Args) => RawBuilder<{ rank: number; value: Value }>,
): (ctx: Reader, ...args: Args) => Promise<ReadonlyMap<Value, number>> {
  type Counted = { readonly byRank: (Value | null)[]; readonly counts: ReadonlyMap<Value, number> };
  const recount = async (before: Counted, those: Those, ctx: Reader, ...args: Args): Promise<Counted> => {
    const isChanged = those.ids === 'all' ? sql`false` : those('id');
    // The changed actors come first, without a value.
    const { rows } = await sql<{ value: Value | null; ranks: number[] }>`
      select value, to_json(array_agg(rank order by rank)) as ranks from (${select(ctx, those, ...args)}
        union all select rank, null from register.actor where ${isChanged}) as one
      group by value order by value nulls first`.execute(ctx.db);
    const { byRank } = before;
    const counts = new Map(before.counts);
    const add = (value: Value | null | undefined, step: number): void => {
      if (value) counts.set(value, (counts.get(value) ?? 0) + step);
    };
    for (const { value, ranks } of rows) {
      add(value, ranks.length);
      for (const rank of ranks) {
        add(byRank[rank], -1);
        byRank[rank] = value;
      }
    }
    return { byRank, counts: new Map([...counts].filter(([, count]) => count > 0)) };
  };
  const counted = cachedByActor<Args, Counted>({
    // Eight bytes for each actor, which take seconds to count again.
    isPinned: true,
    limit: 2,
    load: (ctx, ...args) => recount({ byRank: [], counts: new Map() }, thoseActors(), ctx, ...args),
    update: async (before, changed, ctx, ...args) =>
      changed.size === 0 ? before : recount(before, thoseActors(changed), ctx, ...args),
  });
  return async (ctx, ...args) => (await counted(ctx, ...args)).counts;
}
