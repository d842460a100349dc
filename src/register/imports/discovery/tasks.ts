import { setTimeout as wait } from 'node:timers/promises';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import type { OnlineRegister } from '#sirene/public.ts';
import { advanceDiscovery } from './job.actions.ts';

const betweenBatchesMs = 200;
/** A long search takes several runs, each within the time limit. */
const batchesPerRun = 50;

/** Runs the territories' searches of open data, one batch at a time. */
export function discoveryTask(online: OnlineRegister): RecurringTask {
  return {
    name: 'discovery',
    every: { pollSeconds: 10 },
    run: async (ctx, { signal }) => {
      for (let batch = 0; batch < batchesPerRun && (await advanceDiscovery(ctx, online, signal)); batch += 1)
        await wait(betweenBatchesMs, null, { signal });
    },
  };
}
