import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { Scheduler } from '#journal/scheduler/actions.ts';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { race, serverWorld } from './server-world.ts';

const world = await serverWorld();
after(() => world?.close());
const skip = world ? false : 'no PostgreSQL server here';

test('ten schedulers wake together: each task runs once a day', { skip }, async () => {
  assert.ok(world);
  const seen: unknown[] = [];
  const tasks = ['a', 'b', 'c'].map(
    (name): RecurringTask => ({ name, every: { dayAt: '03:00' }, run: async () => seen.push(name) }),
  );
  for (const day of ['2026-11-23', '2026-11-24']) {
    const ctx = { ...world.ctx, now: () => new Date(`${day}T09:00:00Z`) };
    await race(10, () =>
      new Scheduler(ctx, tasks, { publicUrl: '', log: (line) => seen.push(line) }).runDue(),
    );
    assert.deepEqual(seen.splice(0), ['a', 'b', 'c']);
  }
});
