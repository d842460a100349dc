import { cached, latestEntry } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { cacheKey, type Reader, readerDay, territoriesCached, withoutPlaces } from './territory.queries.ts';
import { publicReader } from './visibility.queries.ts';

/** When the register last changed, by the journal; null for one that nothing was ever written in. */
export async function registerDate(ctx: Pick<Ctx, 'db'>): Promise<Date | null> {
  return (await latestEntry(ctx, ['register']))?.at ?? null;
}

/** A read of a territory's register, run again after any write to a register. See `cachedRows` for one that reads every actor. */
export function keptUntilAct<T>(read: (ctx: Reader) => Promise<T>): (ctx: Reader) => Promise<T> {
  return cached({
    dependsOn: ['register'],
    key: cacheKey,
    limit: territoriesCached,
    load: (ctx: Reader) => read(withoutPlaces(publicReader(ctx))),
  });
}

/** The same for the last few arguments. It must depend only on the register and on its arguments as JSON, never on who reads. */
export function keptByArguments<Args extends readonly unknown[], T>(
  read: (ctx: Reader, ...args: Args) => Promise<T>,
): (ctx: Reader, ...args: Args) => Promise<T> {
  return cached<Reader, Args, T>({
    dependsOn: ['register'],
    // A filter on needs has other results the next day, without a write.
    key: (ctx, ...args) => cacheKey(ctx, readerDay(ctx), ctx.places, ...args),
    limit: 16,
    load: (ctx, ...args) => read(publicReader(ctx), ...args),
  });
}
