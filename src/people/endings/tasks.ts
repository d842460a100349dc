import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { mailEndings } from './actions.ts';

export const endingsTask: RecurringTask = {
  name: 'endings',
  every: { minutes: 1 },
  run: (ctx, { publicUrl }) => mailEndings(ctx, publicUrl),
};
