import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { askForOutcomes } from './outcome-mail.actions.ts';

export const introductionsTask: RecurringTask = {
  name: 'introductions',
  every: { minutes: 1 },
  run: (ctx, { publicUrl }) => askForOutcomes(ctx, publicUrl),
};
