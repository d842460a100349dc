import { jobsOf } from '#kit/jobs/job-list.ts';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { storeAttributions } from './actions.ts';

export const awardTerritoriesTask: RecurringTask = {
  name: 'award-territories',
  every: { minutes: 10 },
  run: async (ctx) => {
    const jobs = jobsOf(ctx.live).all();
    // It reads every award, which takes the memory that an import may need. No page waits for it.
    if (!jobs.some((job) => job.isLong && job.state === 'running')) await storeAttributions(ctx);
  },
};
