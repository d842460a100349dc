import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { settleDeadlines } from './actions.ts';

export const deadlinesTask: RecurringTask = {
  name: 'deadlines',
  every: { minutes: 1 },
  run: (ctx, { publicUrl }) => settleDeadlines(ctx, publicUrl),
};
