import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { timestampJournal } from './timestamps.actions.ts';

/** Asks the authority at this address for the day's timestamp, if the journal has none yet. */
export function timestampsTask(address: string): RecurringTask {
  return {
    name: 'timestamps',
    every: { minutes: 60 },
    runsAtStart: true,
    failureLevel: 'warn',
    run: async (ctx, { signal }) => {
      const { timestampAuthority } = await import('./timestamps.gateway.ts');
      await timestampJournal(ctx, timestampAuthority(address, signal));
    },
  };
}
