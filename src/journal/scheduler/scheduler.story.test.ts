import assert from 'node:assert/strict';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { Scheduler } from './actions.ts';
import { taskStates } from './queries.ts';

/** One process. `at` moves the clock to a day and time of November 2026, and runs what is due. */
function processOf(world: World, tasks: RecurringTask[], isAlone = false) {
  const logged: unknown[] = [];
  const scheduler = new Scheduler(world.ctx, tasks, {
    publicUrl: '',
    log: (line) => logged.push(line.task),
    turnMs: 1,
    isAlone,
  });
  const at = async (time: string): Promise<void> => {
    world.at(`2026-11-${time}Z`);
    scheduler.poll();
    await scheduler.runDue();
  };
  return { scheduler, logged, at };
}

function counted(name: string, every: RecurringTask['every'], work: RecurringTask['run'] = async () => {}) {
  const task: RecurringTask & { runs: number } = {
    name,
    every,
    runs: 0,
    run: (ctx, run) => {
      task.runs += 1;
      return work(ctx, run);
    },
  };
  return task;
}

const daily = { dayAt: '07:00' };
const hang = (): Promise<void> => new Promise(() => {});
const time = (text: string): Date => new Date(`2026-11-${text}Z`);

onEmpty(
  'a task that throws or hangs stops no other, and each keeps its last success and error',
  async (world) => {
    let signal: AbortSignal | undefined;
    const hangs = counted('a', { minutes: 1 }, (_, run) => {
      signal = run.signal;
      return hang();
    });
    const throws = counted('b', daily, async () => {
      if (throws.runs === 1) throw new Error('refused ana@exemple.invalid');
    });
    const tasks = [hangs, throws, counted('c', { minutes: 1 }), counted('d', { pollSeconds: 2 })];
    const { at, logged, scheduler } = processOf(world, tasks);
    for (const moment of ['23T09:00', '23T09:09', '23T09:10', '23T09:30']) await at(moment);
    assert.deepEqual(
      tasks.map((task) => task.runs),
      [1, 2, 4, 4],
    );
    assert.deepEqual([logged, signal?.aborted], [['b', 'a'], true]);
    assert.partialDeepStrictEqual(await taskStates(world.ctx), [
      { name: 'a', succeededAt: null, failedAt: time('23T09:00') },
      {
        name: 'b',
        succeededAt: time('23T09:10'),
        failedAt: time('23T09:00'),
        error: 'Error: refused [hidden]',
      },
      { name: 'c', succeededAt: time('23T09:30'), error: null, claimedBy: null },
      { name: 'd', succeededAt: time('23T09:30') },
    ]);
    await scheduler.stop(1);
  },
);

onEmpty('two processes run a task once, and once more after days without any', async (world) => {
  const task = counted('a', daily);
  const runsAt = async (moment: string): Promise<number> => {
    await Promise.all([1, 2].map(() => processOf(world, [task]).at(moment)));
    return task.runs;
  };
  const runs: number[] = [];
  // The last one: a clock that was weeks ahead is corrected.
  for (const moment of ['23T09:00', '24T05:59', '24T06:00', '29T03:00', '29T04:00', '02T09:00'])
    runs.push(await runsAt(moment));
  assert.deepEqual(runs, [1, 1, 2, 3, 3, 4]);
});

onEmpty('a long run keeps its claim; after a crash, another process runs the task', async (world) => {
  const task = counted('a', daily);
  const [first, second] = [processOf(world, [counted('a', daily, hang)]), processOf(world, [task])];
  for (const moment of ['23T09:00', '23T09:02', '23T09:04'])
    for (const one of [first, second]) await one.at(moment);
  await second.at('23T09:06');
  assert.equal(task.runs, 0);
  await second.at('23T09:07');
  assert.equal(task.runs, 1);

  await processOf(world, [counted('a', daily, hang)]).at('24T09:00');
  await processOf(world, [task], true).at('24T09:00');
  assert.equal(task.runs, 2, 'a process that is alone does not wait');
});

onEmpty('a run that a stop interrupted is made again at the next start', async (world) => {
  const untilStopped = counted(
    'a',
    daily,
    (_, { signal }) => new Promise((end) => signal.addEventListener('abort', end)),
  );
  const first = processOf(world, [untilStopped]);
  await first.at('23T09:00');
  await first.scheduler.stop();
  const task = counted('a', daily);
  await processOf(world, [task]).at('23T09:00');
  assert.equal(task.runs, 1);
});

onEmpty('a task may run at each start, or wait after it', async (world) => {
  const [early, late] = [counted('a', daily), counted('b', daily)];
  const tasks = [
    { ...early, runsAtStart: true },
    { ...late, firstAfterMinutes: 10 },
  ];
  const runs: string[] = [];
  for (const moments of [['23T09:00', '23T09:09', '23T09:10'], ['23T10:00'], ['25T09:00', '25T09:01']]) {
    world.at(`2026-11-${moments[0]}Z`);
    const { at } = processOf(world, tasks);
    for (const moment of moments) {
      await at(moment);
      runs.push(`${early.runs} ${late.runs}`);
    }
  }
  assert.deepEqual(runs, ['1 0', '1 0', '1 1', '2 1', '3 1', '3 2']);
});
