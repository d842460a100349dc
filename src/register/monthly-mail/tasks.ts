import type { AreaState } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { sendMonthlyMail } from './actions.ts';
import type { MonthlySources } from './rules.ts';

export function monthlyMailTask(
  sources: MonthlySources,
  readAreas: (ctx: Ctx) => Promise<AreaState>,
): RecurringTask {
  return {
    name: 'monthly-mail',
    every: { dayAt: '08:00' },
    needsMail: true,
    run: async (ctx, { publicUrl, signal }) => {
      const { areasOff } = await readAreas(ctx);
      await sendMonthlyMail({ ...ctx, areasOff }, { publicUrl, signal, sources });
    },
  };
}
