import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { morningHour, sendMorningMail } from './morning-mail.actions.ts';

/** Once a day, so that a follow-up planned for this afternoon sends no mail at once. */
export const followUpsTask: RecurringTask = {
  name: 'follow-ups',
  every: { dayAt: morningHour },
  needsMail: true,
  run: (ctx, { publicUrl }) => sendMorningMail(ctx, publicUrl),
};
