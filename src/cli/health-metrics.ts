import type { AppParts } from '#app/app.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readBackupStatus } from '#site/backups/queries.ts';
import { failingTasks } from '#site/health/queries.ts';
import type { Reading } from './metrics.ts';

export function healthReadings(ctx: Ctx, { hostingProblems }: AppParts): Reading[] {
  return [
    {
      name: 'totem_backup_last_success_timestamp_seconds',
      help: 'When the last automatic backup that was read back began; 0 if there is none.',
      read: async () => ((await readBackupStatus(ctx)).lastGood?.startedAt.getTime() ?? 0) / 1000,
    },
    {
      name: 'totem_backup_failed',
      help: '1 if automatic backups are failing, incomplete, late or paused.',
      read: async () => Number((await readBackupStatus(ctx)).fault !== null),
    },
    {
      name: 'totem_tasks_failed',
      help: 'Recurring tasks whose last run failed.',
      read: async () => (await failingTasks(ctx)).length,
    },
    {
      name: 'totem_hosting_problems',
      help: 'Problems that /readyz?strict names.',
      read: async () => (await hostingProblems?.())?.length ?? 0,
    },
    {
      name: 'totem_disk_free_bytes',
      help: 'Free space on the disk of the data folder.',
      read: () => ctx.hosting?.freeBytes() ?? Number.NaN,
    },
  ];
}
