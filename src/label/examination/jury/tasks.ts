import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { settleConflicts } from './conflict-refresh.actions.ts';

export const conflictsTask: RecurringTask = {
  name: 'conflicts',
  every: { minutes: 1 },
  run: settleConflicts,
};
