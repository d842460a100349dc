import assert from 'node:assert/strict';
import { events } from '../../../test/harness/funding-steps.ts';
import { lastEntry, outbox } from '../../../test/harness/stored.ts';
import { linksOn } from '../../../test/harness/ways-forward.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { amendmentWords } from '../amendments/messages.ts';
import { duesOf } from '../applications/deadlines.rules.ts';
import { editTitles, stepTitles } from '../applications/messages.ts';
import { mailWords } from '../core/mail.messages.ts';
import { rehearseCalls, rehearseProject, Stage } from '../example/example.ts';
import { stateOf } from '../model/application-state.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';

async function grant(world: World, until: 'agreed' | 'paid') {
  const stage = new Stage({ ...world.ctx, author: { kind: 'system', id: 'example', mandateId: null } });
  await rehearseCalls(stage);
  const project = { key: 'grant', by: 1, title: 'Un salon', instrument: 'grant', days: -25 } as const;
  const id = await rehearseProject(stage, { ...project, call: events, tranches: [6000, 6000], until });
  const manager = await world.enter('mandate/fund-manager');
  return { manager, path: applicationPath(id), award: () => stage.application(id) };
}

const release = { tranche: 'all', act: 'Décision 3' };

onPeople('a manager closes an award whose final report never comes, and can undo it', async (world) => {
  const { manager, path, award } = await grant(world, 'paid');
  const reasons = 'Association dissoute.';
  assert.equal(
    (await manager.post(`${path}/dispense-rapport`, { reasons })).status,
    422,
    'a tranche is left',
  );
  const released = await manager.post(`${path}/degagement`, release);
  assert.equal(stateOf(await award()), 'running');

  const form = (await manager.follow(released, stepTitles.waiveReport)).form(stepTitles.waiveReport);
  assert.deepEqual(Object.keys((await manager.send(form)).refusals()), ['reasons']);
  const closed = (await manager.send(form, { reasons })).shows(reasons);
  assert.equal(stateOf(await award()), 'closed');
  assert.deepEqual(duesOf(await award(), '2031-01-01'), []);
  assert.partialDeepStrictEqual(await lastEntry(world), { event: 'report.waived', role: 'fund_manager' });
  assert.equal((await outbox(world, { body: mailWords.reportWaived })).length, 1);
  const applicant = await world.enter('mandate/beneficiary-1');
  (await applicant.get(path)).shows(reasons);
  (await world.visitor().get(path)).shows('Un salon').lacks(reasons);

  const edit = await manager.follow(closed, editTitles.waiveReport);
  (await manager.send(edit.form(editTitles.waiveReport), { reasons: '' })).shows('Un salon').lacks(reasons);
  assert.equal(stateOf(await award()), 'running');
  assert.partialDeepStrictEqual(duesOf(await award(), '2031-01-01'), [{ what: 'final', stage: 'late' }]);
});

onPeople('the draft amendment of a cancelled award gives a task to abandon it', async (world) => {
  const { manager, path, award } = await grant(world, 'agreed');
  const draft = (await manager.get(`${path}/avenant`)).form(amendmentWords.saveDraft);
  await manager.send(draft, { reasons: 'Report du salon.', finalReportOn: '2029-06-30' });
  await manager.post(`${path}/degagement`, release);
  assert.equal(stateOf(await award()), 'cancelled');
  const tasks = linksOn(await manager.get('/mon-espace')).filter((one) => one.startsWith(`${path}/`));
  assert.deepEqual([...new Set(tasks)], [`${path}/abandon-avenant`]);
});
