import { setTimeout as wait } from 'node:timers/promises';
import type { RetentionStep } from '#kit/context/data-declaration.ts';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';

const uploadPauseMs = 3_000;

/** Each step is a daily task. One that returns a count has it logged under its name. */
export function retentionTasks(
  steps: readonly RetentionStep[],
  pause: () => Promise<void> = () => wait(uploadPauseMs),
): RecurringTask[] {
  return steps.map((step) => ({
    name: `retention.${step.name}`,
    every: { dayAt: '00:00' },
    firstAfterMinutes: 10,
    run: async (ctx, { signal, log }) => {
      const count = await step.run(ctx, { pause, signal });
      if (typeof count === 'number' && count > 0)
        log({ level: 'info', part: 'retention', messages: 0, files: 0, [step.name]: count });
    },
  }));
}
