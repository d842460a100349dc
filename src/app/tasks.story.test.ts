import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { journalHead } from '#journal/public.ts';
import { Scheduler } from '#journal/scheduler/actions.ts';
import { taskStates } from '#journal/scheduler/queries.ts';
import { taskLabel } from '#site/health/messages.ts';
import { askLink } from '../../test/harness/claim-steps.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import { runTask } from '../../test/harness/scheduler.ts';
import { outbox, storedRows } from '../../test/harness/stored.ts';
import { tablesWith } from '../../test/harness/tables-with.ts';
import { onEmpty, onPeople, story } from '../../test/harness/world.ts';
import { root } from '../../test/kinds.ts';
import { recurringTasks, type TaskParts } from './tasks.ts';

const mailer = { send: async (): Promise<void> => {} };

/** `retention.<schema>.<table>`: the steps made from a table's `expires` share their code, and its test. */
const hasOwnCode = (name: string): boolean => !/^retention\.\w+\./.test(name);

onEmpty(
  'each task has a story that calls `runTask` with its name, and none was removed',
  async ({ parts }) => {
    const everything = {
      ...parts,
      mailer,
      timestampUrl: 'unused',
      onlineRegister: {},
      hosting: { backups: {} },
    } as TaskParts;
    const listed = recurringTasks(everything).map((task) => task.name);
    const tested = globSync(['src/**/*.story.test.ts', 'test/stories/*.test.ts'], {
      cwd: root,
      absolute: true,
    })
      .flatMap((file) => [...readFileSync(file, 'utf8').matchAll(/\brunTask\(\s*[\w.]+,\s*'([^']+)'/g)])
      .map(([, name = '']) => name);
    assert.deepEqual(listed.filter(hasOwnCode).sort(), [...new Set(tested)].filter(hasOwnCode).sort());
  },
);

onEmpty(
  'on an idle instance, every task succeeds each day without a journal entry or a mail',
  async (world) => {
    const tasks = recurringTasks({ ...world.parts, mailer });
    const scheduler = new Scheduler(world.ctx, tasks, world.parts);
    const head = await journalHead(world.ctx);
    for (const day of ['2026-12-31', '2027-01-01']) {
      world.at(`${day}T09:00:00Z`);
      scheduler.poll();
      await scheduler.idle();
      await scheduler.runDue();
      await scheduler.idle();
      const done = (await taskStates(world.ctx)).filter((one) =>
        one.succeededAt?.toISOString().startsWith(day),
      );
      assert.deepEqual(done.map((one) => one.name).sort(), tasks.map((one) => one.name).sort());
    }
    assert.deepEqual([await journalHead(world.ctx), await outbox(world)], [head, []]);
    for (const { name } of tasks) assert.notEqual(taskLabel(name).en, name, 'the status page names it');
    const withoutMail = recurringTasks({ ...world.parts, demo: false }).map((one) => one.name);
    for (const name of ['outbox.mail', 'follow-ups', 'followed-searches'])
      assert.ok(!withoutMail.includes(name), name);
  },
);

onPeople('the answer kept for a repeated API request is deleted after its period', async (world) => {
  await sqlOn(
    world,
    `insert into people.api_request select id, 'key', 'request', $1 from people.person limit 1`,
    [world.ctx.now()],
  );
  for (const [day, kept] of [
    ['2026-11-23', 1],
    ['2026-11-25', 0],
  ]) {
    world.at(`${day}T10:00:00Z`);
    await runTask(world, 'retention.api-answers');
    assert.equal((await storedRows(world, 'people.api_request')).length, kept);
  }
});

story('without a mail server, a claimant’s address is erased once its link has expired', async (world) => {
  await askLink(world.visitor(), 'kalray', 'oubli@kalray.eu');
  for (const [day, isKept] of [
    ['2026-11-23', true],
    ['2026-12-05', false],
  ]) {
    world.at(`${day}T10:00:00Z`);
    await runTask(world, 'retention.claim-contacts');
    assert.equal((await tablesWith(world, 'oubli@kalray')).includes('register.claim_contact'), isKept);
  }
});
