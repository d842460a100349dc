import { setTimeout as wait } from 'node:timers/promises';
import type { BackupHost, Hosting } from '#kit/context/hosting.ts';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { ObligationRecorder } from '../backups/record.actions.ts';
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
  return [backup, obligationsTask(backups), alerts];
}

const retryMs = 60_000;

function obligationsTask(host: BackupHost): RecurringTask {
  const recorder = new ObligationRecorder(host);
  return {
    name: 'obligations',
    every: { pollSeconds: 4 },
    run: (ctx, { signal }) =>
      recorder.update(ctx, signal).catch(async (error: unknown) => {
        // Otherwise a bucket that is down would be asked, and logged, at each poll.
        await wait(retryMs, null, { signal }).catch(() => {});
        throw error;
      }),
  };
}
