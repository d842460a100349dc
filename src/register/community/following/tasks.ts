import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { mailFollowedSearches } from './mail.actions.ts';

export const followedSearchesTask: RecurringTask = {
  name: 'followed-searches',
  every: { minutes: 1 },
  needsMail: true,
  run: (ctx, { publicUrl }) => mailFollowedSearches(ctx, publicUrl),
};
