import { setTimeout as wait } from 'node:timers/promises';
import { type AppParts, contextOf } from '#app/app.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { nobody } from '#kit/context/viewer.ts';
import { advanceDiscovery } from '#register/discovery/job.actions.ts';

const betweenBatchesMs = 200;
const whenIdleMs = 10_000;

/** Runs the territories' searches of open data, one batch at a time, where the operator allows them. Returns how to stop. */
export function startDiscovery(parts: AppParts): () => Promise<void> {
  const { onlineRegister } = parts;
  if (!onlineRegister) return async () => {};
  const ctx: Ctx = {
    ...contextOf(parts, nobody),
    author: { kind: 'system', id: 'discovery', mandateId: null },
  };
  const stop = new AbortController();
  const { signal } = stop;
  const run = async (): Promise<void> => {
    while (!signal.aborted) {
      const hasWorked = await advanceDiscovery(ctx, onlineRegister, signal).catch((error: unknown) => {
        parts.log({ level: 'error', part: 'discovery', error: String(error) });
        return false;
      });
      await wait(hasWorked ? betweenBatchesMs : whenIdleMs, null, { signal }).catch(() => {});
    }
  };
  const running = run();
  return async () => {
    stop.abort();
    await running;
  };
}
