import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { eraseClaimContacts } from './claims.actions.ts';

/** Erases a claimant's address as soon as the answer has been sent. */
export const claimContactsTask: RecurringTask = {
  name: 'outbox.claim-contacts',
  every: { pollSeconds: 2 },
  run: eraseClaimContacts,
};
