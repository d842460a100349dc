import type { PublicPages } from '#kit/context/public-pages.ts';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { storeViews } from './actions.ts';

/** Every process stores what it has counted. */
export function pageViewsTask(declared: readonly PublicPages[]): RecurringTask {
  return {
    name: 'page-views',
    every: { pollSeconds: 15 },
    failureLevel: 'warn',
    run: (ctx) => storeViews(declared, ctx),
  };
}
