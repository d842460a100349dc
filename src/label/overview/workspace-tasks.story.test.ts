import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { mandatesInForce } from '#people/public.ts';
import { bringToAdvice, decided, refuseIt, teamDecision } from '../../../test/harness/decision-steps.ts';
import { addJury, gridOf } from '../../../test/harness/jury-rows.ts';
import { session } from '../../../test/harness/jury-steps.ts';
import { addLabelled, stepOn } from '../../../test/harness/life-steps.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { labelActWords, renewalWords } from '../held/audits/renewal.messages.ts';
import { deadlineNames } from '../held/deadlines/messages.ts';
import { workspace } from './workspace.page.ts';

/** The path and due date of a person's tasks with this label. Each must be linked from « Mon espace » and open. */
async function tasksOf(world: World, name: string, label: string): Promise<(string | null)[][]> {
  const personId = exampleId(`person/${name}`);
  const mandates = await mandatesInForce(world.ctx, personId);
  const acting = mandates.find((one) => one.id === exampleId(`mandate/${name}`));
  assert.ok(acting, name);
  const tasks = (await workspace.tasks(world.ctx, { personId, name, mandates, acting })).filter((one) =>
    one.label.fr.startsWith(label),
  );
  const visitor = await world.enter(`mandate/${name}`);
  for (const { path } of tasks) {
    assert.ok((await visitor.get('/mon-espace')).body.includes(`href="${path}"`), path);
    assert.equal((await visitor.get(path)).status, 200, path);
  }
  return tasks.map(({ path, due }) => [path, due]);
}

story('an invitation is an expert’s task until it is answered', async (world) => {
  const label = 'Répondre à l’invitation';
  const office = await world.enter('mandate/programme-office');
  await office.submit(await office.get(session), 'Inviter, Expert 1 (fictif)');
  assert.deepEqual(await tasksOf(world, 'expert', label), [['/expertise', null]]);
  assert.deepEqual(await tasksOf(world, 'expert-2', label), []);
  const expert = await world.enter('mandate/expert');
  await expert.post((await expert.get('/expertise')).form('Accepter l’invitation').action, {
    answer: 'accepted',
    promise: 'yes',
  });
  assert.deepEqual(await tasksOf(world, 'expert', label), []);
});

story('a review is an expert’s task until it is given', async (world) => {
  const path = `/expertise/${(await addJury(world, [[1, 1]])).assignment(1, 1)}`;
  assert.deepEqual(await tasksOf(world, 'expert', 'Rendre mon avis'), [[path, null]]);
  const expert = await world.enter('mandate/expert');
  await expert.post(path, gridOf(await expert.get(path), ['4']));
  assert.deepEqual(await tasksOf(world, 'expert', 'Rendre mon avis'), []);
});

story('an appeal is the authority’s task, due when silence would reject it', async (world) => {
  const label = 'Répondre au recours';
  await bringToAdvice(world);
  await refuseIt(world);
  world.at('2027-01-25T09:00:00Z');
  const lead = await world.enter('mandate/territory-lead');
  await lead.submit(await lead.get(teamDecision), 'Envoyer le recours', {
    'Votre recours': 'Le comité a changé.',
  });
  assert.deepEqual(await tasksOf(world, 'deciding-authority', label), [[decided, '2027-03-25']]);
  assert.deepEqual(await tasksOf(world, 'programme-office', label), []);
  const authority = await world.enter('mandate/deciding-authority');
  await authority.submit(await authority.get(decided), 'Rejeter le recours', {
    'Motifs de la réponse': 'Rien de neuf.',
  });
  assert.deepEqual(await tasksOf(world, 'deciding-authority', label), []);
});

story('the deadlines of a label are tasks of those who must act on them', async (world) => {
  const { trial_end: trial, period_end: period } = deadlineNames;
  await addLabelled(world, 'essai');
  world.at('2027-05-22T09:00:00Z');
  assert.deepEqual(await tasksOf(world, 'programme-office', trial.fr), []);
  world.at('2027-05-23T09:00:00Z');
  assert.deepEqual(await tasksOf(world, 'programme-office', trial.fr), [
    ['/instruction/essai/audit', '2027-11-23'],
  ]);
  world.at('2027-11-23T09:00:00Z');
  await stepOn(world, 'essai', 'audit_opened');
  await stepOn(world, 'essai', 'confirmed', { until: '2030-11-23' });
  assert.deepEqual(await tasksOf(world, 'programme-office', trial.fr), []);
  assert.deepEqual(await tasksOf(world, 'programme-office', period.fr), []);
  world.at('2030-10-23T09:00:00Z');
  assert.deepEqual(await tasksOf(world, 'programme-office', period.fr), []);
  world.at('2030-10-24T09:00:00Z');
  assert.deepEqual(await tasksOf(world, 'programme-office', period.fr), [
    ['/instruction/essai/label', '2030-11-23'],
  ]);
  world.at('2030-11-24T09:00:00Z');
  await stepOn(world, 'essai', 'put_back_in_play', { until: '2031-05-24' });
  assert.deepEqual(await tasksOf(world, 'essai-lead', renewalWords.title.fr), [
    ['/candidatures/essai/renouvellement', '2031-05-24'],
  ]);
  assert.deepEqual(await tasksOf(world, 'deciding-authority', labelActWords.title.fr), [
    ['/instruction/essai/label', '2031-05-24'],
  ]);
  assert.deepEqual(await tasksOf(world, 'territory-lead', renewalWords.title.fr), []);
});
