import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { publishDuePosts } from './due.actions.ts';

export const scheduledPostsTask: RecurringTask = {
  name: 'posts',
  every: { pollSeconds: 4 },
  run: publishDuePosts,
};
