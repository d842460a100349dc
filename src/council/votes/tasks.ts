import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { purgeReplacedBallots } from './purge.actions.ts';

export const secretBallotsTask: RecurringTask = {
  name: 'secret-ballots',
  every: { minutes: 15 },
  run: purgeReplacedBallots,
};
