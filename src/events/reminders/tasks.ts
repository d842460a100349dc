import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { sendReminders } from './actions.ts';

export const eventRemindersTask: RecurringTask = {
  name: 'events',
  every: { minutes: 10 },
  needsMail: true,
  run: (ctx, { publicUrl }) => sendReminders(ctx, publicUrl),
};
