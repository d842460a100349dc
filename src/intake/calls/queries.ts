import { isOffered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type CallListing, type CallOfKind, isOnThisSite, sortCalls } from './rules.ts';

/** The published calls of the whole instance, open ones first. A kind whose area is off has none. */
export async function listPublishedCalls(ctx: Ctx, kinds: readonly CallListing[]): Promise<CallOfKind[]> {
  const calls: CallOfKind[] = [];
  for (const kind of kinds.filter((one) => isOffered(ctx, one)))
    for (const call of await kind.published(ctx)) calls.push({ ...call, kind });
  return sortCalls(calls);
}

/** Those of this territory and of the programme that take applications now, the first to close first. */
export async function listOpenCalls(ctx: Ctx, kinds: readonly CallListing[]): Promise<CallOfKind[]> {
  return (await listPublishedCalls(ctx, kinds)).filter(
    (one) => one.phase === 'open' && isOnThisSite(ctx, one),
  );
}
