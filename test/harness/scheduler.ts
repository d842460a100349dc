import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { recurringTasks, type TaskParts } from '#app/tasks.ts';
import { Scheduler } from '#journal/scheduler/actions.ts';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import type { World } from './world.ts';

type LogLine = Readonly<Record<string, unknown>>;

/**
 * Gives one of the program's tasks to a scheduler, which runs it if it is due at the world's time. If the clock has not moved
 * since its last run, it runs again, as after a crash. Fails if the task does; returns what was logged.
 */
export async function runTask(
  world: World,
  name: string,
  given: Partial<TaskParts> & { readonly tasks?: readonly RecurringTask[] } = {},
): Promise<LogLine[]> {
  const parts = { ...world.parts, ...given };
  const task = (given.tasks ?? recurringTasks(parts)).find((one) => one.name === name);
  assert.ok(task, `app/tasks.ts lists no task named ${name}`);
  await sql`delete from journal.task_run where name = ${name} and succeeded_at >= ${parts.now()}`.execute(
    parts.database,
  );
  const logged: LogLine[] = [];
  const scheduler = new Scheduler(world.ctx, [{ ...task, firstAfterMinutes: 0 }], {
    publicUrl: parts.publicUrl,
    log: (line) => logged.push(line),
  });
  scheduler.poll();
  await scheduler.runDue();
  await scheduler.idle();
  assert.deepEqual(
    logged.filter((line) => line.error && (line.task || line.part === 'scheduler')),
    [],
  );
  return logged;
}
