import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { deleteUsedKeys } from './box.actions.ts';
import { purgeReplacedBallots } from './purge.actions.ts';

export const secretBallotsTask: RecurringTask = {
  name: 'secret-ballots',
  every: { minutes: 15 },
  runsAtStart: true,
  async run(ctx) {
    await deleteUsedKeys(ctx);
    await purgeReplacedBallots(ctx);
  },
};
