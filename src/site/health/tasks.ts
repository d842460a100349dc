import type { Hosting } from '#kit/context/hosting.ts';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { backupsTaskName } from '../backups/rules.ts';
import { runDueBackup } from '../backups/runs.actions.ts';
import { mailProblems } from './actions.ts';
import type { Problem } from './rules.ts';

export function healthTasks(
  { backups }: Hosting,
  hostingProblems: () => Promise<readonly Problem[]> = async () => [],
): RecurringTask[] {
  const alerts: RecurringTask = {
    name: 'alerts',
    every: { minutes: 10 },
    firstAfterMinutes: 1,
    needsMail: true,
    run: (ctx, { publicUrl }) => mailProblems(ctx, publicUrl, hostingProblems),
  };
  if (!backups) return [alerts];
  // Each minute it looks whether one is due: the night's, one that was asked for, or another try.
  const backup: RecurringTask = {
    name: backupsTaskName,
    every: { minutes: 1 },
    firstAfterMinutes: 1,
    limitMinutes: 180,
    async run(ctx, run) {
      if (await runDueBackup(ctx, backups, run)) await alerts.run(ctx, run);
    },
  };
  return [backup, alerts];
}
