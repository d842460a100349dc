import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { askForOutcomes } from './outcome-mail.actions.ts';
import { followUnanswered } from './unanswered.actions.ts';
import { returnUndelivered } from './undelivered.actions.ts';

export const introductionsTask: RecurringTask = {
  name: 'introductions',
  every: { minutes: 1 },
  run: async (ctx, { publicUrl }) => {
    await returnUndelivered(ctx, publicUrl);
    await askForOutcomes(ctx, publicUrl);
  },
};

export function unansweredIntroductionsTask(canMail: boolean): RecurringTask {
  return {
    name: 'introductions.unanswered',
    every: { minutes: 60 },
    run: (ctx, { publicUrl }) => followUnanswered(ctx, publicUrl, canMail),
  };
}
