import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { announceMemberships } from './announcements.actions.ts';
import { linkMembers } from './linking.actions.ts';
import { remindMembers } from './reminders.actions.ts';

export const membershipsTask: RecurringTask = {
  name: 'memberships',
  every: { minutes: 1 },
  run: async (ctx, { publicUrl }) => {
    await announceMemberships(ctx, publicUrl);
    await linkMembers(ctx);
  },
};

export const duesRemindersTask: RecurringTask = {
  name: 'memberships.reminders',
  every: { dayAt: '09:00' },
  needsMail: true,
  run: remindMembers,
};
