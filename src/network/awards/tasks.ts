import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { storeAttributions } from './actions.ts';

export const awardTerritoriesTask: RecurringTask = {
  name: 'award-territories',
  every: { minutes: 10 },
  run: storeAttributions,
};
