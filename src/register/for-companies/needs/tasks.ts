import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { askAboutNeeds } from './link.actions.ts';

export const needsTask: RecurringTask = {
  name: 'needs',
  every: { minutes: 1 },
  run: (ctx, { publicUrl }) => askAboutNeeds(ctx, publicUrl),
};
