import { nobody } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { settleDues } from '../applications/deadlines.actions.ts';

/** What beneficiaries owe changes with the day, and takes reading every award. */
export const duesTask: RecurringTask = {
  name: 'dues',
  every: { dayAt: '00:00' },
  run: (ctx, { publicUrl }) => settleDues({ ctx, viewer: nobody, today: civilDay(ctx.now()), publicUrl }),
};
