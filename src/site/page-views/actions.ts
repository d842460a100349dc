import { runAction } from '#journal/action.ts';
import { record } from '#journal/record.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PublicPages } from '#kit/context/public-pages.ts';
import { those } from '#kit/http/route-line.ts';
import { addViews, storeViewCounting } from '#register/writes.ts';
import { sitePermissions } from '../core/permissions.ts';
import { rowsToStore } from './batch.queries.ts';
import { pendingViews } from './counter.rules.ts';

/** One statement, without a journal entry, so cached pages stay valid. After a failure the counts wait for the next batch. */
export async function storeViews(declared: readonly PublicPages[], ctx: Ctx): Promise<void> {
  const pending = pendingViews(ctx.live);
  const batch = new Map(pending);
  if (batch.size === 0) return;
  pending.clear();
  try {
    const rows = await rowsToStore(declared, ctx, [...batch.values()]);
    if (rows.length > 0) await record(ctx, [], async (tx) => ok(await addViews(tx, rows)));
  } catch (error) {
    for (const [key, one] of batch)
      pending.set(key, { ...one, count: one.count + (pending.get(key)?.count ?? 0) });
    throw error;
  }
}

export function switchCounting(ctx: Ctx, territoryId: string, isOn: boolean): Promise<Result<void, never>> {
  return runAction<void>(ctx, {
    allowed: those(sitePermissions, 'views.keep'),
    once: null,
    events: { event: 'view_counting.saved', subject: `site/view-counting/${territoryId}`, data: { isOn } },
    work: async (tx) => ok(await storeViewCounting(tx, territoryId, isOn)),
  });
}
