import { memoize } from '#kit/base/memoize.ts';
import { createCache, createPinnedCache, type Outdated } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ReadDb } from '#kit/db/database.ts';
import {
  hasOnlyEventsAfter,
  isInTransaction,
  type JournalState,
  journalState,
  latestIn,
} from './changes.queries.ts';

interface CachedRead<Context, Args extends readonly unknown[], Value> {
  /** The subjects (`module` or `module/kind`) whose journal rows can change the value. Without it, any row can. */
  readonly dependsOn?: readonly string[];
  /** Events of those subjects that cannot change it. */
  readonly ignoredEvents?: readonly string[];
  /** All that the value depends on besides the stored data. By default, the arguments as JSON. */
  readonly key?: (ctx: Context, ...args: Args) => string;
  /** How many keys are kept; 8 by default. */
  readonly limit?: number;
  /** See `createPinnedCache`. */
  readonly isPinned?: boolean;
  load(ctx: Context, ...args: Args): Promise<Value>;
  /** With it, `limit` is the total size of the values kept. */
  readonly sizeOf?: (value: Value) => number;
  /**
   * Reads again what was written after the journal row `since`, which `before` may already include in part. Without it, the value is loaded again.
   * See `subjectsAfter` and `keysWrittenAfter`.
   */
  update?(before: Value, since: bigint, ctx: Context, ...args: Args): Promise<Value>;
}

/** After a write, the caches of one page often ask the journal the same question. */
const onlyIgnoredUpTo = memoize((_state: JournalState) => new Map<string, boolean>());

/**
 * A read that is cached until the journal has a new row that concerns it, whichever process wrote that row. After a restore it is
 * loaded again. Inside a transaction, whose own writes are not in the journal yet, it is never cached.
 */
export function cached<Context extends Pick<Ctx, 'db'>, Args extends readonly unknown[], Value>(
  read: CachedRead<Context, Args, Value>,
): (ctx: Context, ...args: Args) => Promise<Value> {
  const { dependsOn, ignoredEvents, update, limit = 8 } = read;
  const cacheOf = memoize((_db: ReadDb) =>
    (read.isPinned ? createPinnedCache : createCache)<Value>(limit, read.sizeOf),
  );
  return async (ctx, ...args) => {
    const load = (): Promise<Value> => read.load(ctx, ...args);
    if (isInTransaction(ctx)) return load();
    const state = await journalState(ctx);
    const seq = dependsOn ? (latestIn(state, dependsOn)?.seq ?? 0n) : state.position.seq;
    const refresh = async ({ value, version }: Outdated<Value>): Promise<Value> => {
      const [series, since = '0'] = version.split(' ');
      if (series !== state.series) return load();
      if (ignoredEvents) {
        const [answers, question] = [onlyIgnoredUpTo(state), `${since} ${ignoredEvents} ${dependsOn}`];
        if (!answers.has(question))
          answers.set(question, await hasOnlyEventsAfter(ctx, BigInt(since), ignoredEvents, dependsOn));
        if (answers.get(question)) return value;
      }
      return update ? update(value, BigInt(since), ctx, ...args) : load();
    };
    return cacheOf(ctx.db).get(
      read.key?.(ctx, ...args) ?? JSON.stringify(args),
      `${state.series} ${seq}`,
      load,
      update || ignoredEvents ? refresh : undefined,
    );
  };
}
