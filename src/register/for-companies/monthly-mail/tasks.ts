import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { sendMonthlyMail } from './actions.ts';
import type { MonthlySources } from './rules.ts';

export function monthlyMailTask(sources: MonthlySources): RecurringTask {
  return {
    name: 'monthly-mail',
    every: { dayAt: '08:00' },
    needsMail: true,
    run: (ctx, { publicUrl, signal }) => sendMonthlyMail(ctx, { publicUrl, signal, sources }),
  };
}
