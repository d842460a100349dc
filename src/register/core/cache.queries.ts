// The register's cached reads. None may depend on who reads: permissions are applied to what they return.
import { type RawBuilder, sql } from 'kysely';
import { isInTransaction, latestEntry } from '#journal/public.ts';
import { memoize } from '#kit/base/memoize.ts';
import { createCache } from '#kit/cache/cache.ts';
import { compareTexts, replaceRows } from '#kit/cache/sorted-rows.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { among } from '#kit/db/parameters.ts';
import { registerChanges } from './changes.queries.ts';
import { cacheKey, type Reader, territoriesCached } from './territory.queries.ts';

interface ActorRead<Args extends readonly unknown[], Value> {
  /** A write to one of these tables, or a journal row on one of these subjects, concerns every actor. */
  readonly reloadOn?: readonly string[];
  readonly reloadAfter?: readonly string[];
  load(ctx: Reader, ...args: Args): Promise<Value>;
  /** `changed` has the ids of the actors that may have changed, in any territory and any state. */
  update(before: Value, changed: ReadonlySet<string>, ctx: Reader, ...args: Args): Promise<Value>;
}

/** A read of a territory's register that is loaded once, then updated from the actors that changed. */
export function cachedByActor<Args extends readonly unknown[], Value>(
  read: ActorRead<Args, Value>,
): (ctx: Reader, ...args: Args) => Promise<Value> {
  const cacheOf = memoize((_db: ReadDb) => createCache<Value>(territoriesCached));
  return async (ctx, ...args) => {
    const load = (): Promise<Value> => read.load(ctx, ...args);
    if (isInTransaction(ctx)) return load();
    const reloadedAt = read.reloadAfter && (await latestEntry(ctx, read.reloadAfter));
    const { step, actors, tables, ...changes } = await registerChanges(ctx);
    const series = `${changes.series}${reloadedAt?.hash ?? ''}`;
    return cacheOf(ctx.db).get(cacheKey(ctx, ...args), `${series} ${step}`, load, ({ value, version }) => {
      const [lastSeries, lastStep] = version.split(' ');
      const isNew = (at = 0): boolean => at > Number(lastStep);
      if (lastSeries !== series || read.reloadOn?.some((table) => isNew(tables.get(table)))) return load();
      const changed = new Set<string>();
      for (const [id, at] of actors) if (isNew(at)) changed.add(id);
      return read.update(value, changed, ctx, ...args);
    });
  };
}

/** The SQL condition that a column names one of the actors to read. */
export type Those = (column: string) => RawBuilder<boolean>;

/** The condition for these ids, or for every actor. */
export function thoseActors(ids?: Iterable<string>): Those {
  const list = ids && [...ids];
  return (column) => (list ? among(column, list) : sql`true`);
}

/**
 * Rows that each depend on one actor, whose `id` they carry. After a write only those of the changed actors are read. The array is
 * the same as long as no row differs. An actor with several rows needs a `compare` that tells them apart.
 */
export function cachedRows<Row extends { readonly id: string }, Args extends readonly unknown[]>(
  read: (ctx: Reader, those: Those, ...args: Args) => Promise<readonly Row[]>,
  options: { compare?: (a: Row, b: Row) => number; reloadOn?: readonly string[] } = {},
): (ctx: Reader, ...args: Args) => Promise<readonly Row[]> {
  const { compare = (a, b) => compareTexts(a.id, b.id), reloadOn = [] } = options;
  return cachedByActor<Args, readonly Row[]>({
    reloadOn,
    load: async (ctx, ...args) => (await read(ctx, thoseActors(), ...args)).toSorted(compare),
    update: async (rows, changed, ctx, ...args) =>
      changed.size === 0
        ? rows
        : replaceRows(
            rows,
            (row) => changed.has(row.id),
            await read(ctx, thoseActors(changed), ...args),
            compare,
          ),
  });
}
