import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { issueCredentials } from './actions.ts';

export const credentialsTask: RecurringTask = {
  name: 'credentials',
  every: { minutes: 1 },
  runsAtStart: true,
  run: (ctx, { publicUrl }) => issueCredentials(ctx, publicUrl),
};
