import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { remindTeams } from './reminder.actions.ts';

export const planRemindersTask: RecurringTask = {
  name: 'plan-reminders',
  every: { dayAt: '07:00' },
  needsMail: true,
  run: (ctx, { publicUrl }) => remindTeams(ctx, publicUrl),
};
