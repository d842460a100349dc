import { journalHead } from '#journal/public.ts';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { readNetwork } from '../national/queries.ts';
import { networkProgress } from '../progress/national.queries.ts';
import type { Reach } from '../reading/site-client.queries.ts';
import { readWhatIsDue } from './nightly.actions.ts';

/** Reads the network's sites each night, and the hosted territories after a write. */
export function networkTask(reach: Reach): RecurringTask {
  let lastHead = '';
  return {
    name: 'network',
    every: { minutes: 10 },
    firstAfterMinutes: 1,
    limitMinutes: 180,
    run: async (ctx, { signal }) => {
      const head = await journalHead(ctx);
      await readWhatIsDue(ctx, { ...reach, stopped: signal }, head !== lastHead);
      lastHead = head;
      // The national totals are computed now, so that the next visitor does not wait for them.
      if (!signal.aborted)
        await networkProgress(ctx, (await readNetwork(ctx, { scope: 'results' })).years.latest);
    },
  };
}
