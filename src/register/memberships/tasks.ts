import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { announceMemberships } from './announcements.actions.ts';

export const membershipsTask: RecurringTask = {
  name: 'memberships',
  every: { minutes: 1 },
  run: (ctx, { publicUrl }) => announceMemberships(ctx, publicUrl),
};
