import assert from 'node:assert/strict';
import { addFirstYear, addNews, labelWithPlan, planId } from '../../../../test/harness/followed-plan.ts';
import { addFiled, stepOn } from '../../../../test/harness/life-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { ownProgramme } from '../../../../test/harness/own-programme.ts';
import { storePlan } from '../../../../test/harness/store-plan.ts';
import { storedRow } from '../../../../test/harness/stored.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { onEmpty, onPeople, type World } from '../../../../test/harness/world.ts';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import { commitmentWords } from '../../candidature/commitments/messages.ts';
import { planWords } from '../../candidature/plan/page.messages.ts';
import { planPath } from '../../candidature/plan/paths.rules.ts';
import { readPlan, readPlanDraft } from '../../candidature/plan/queries.ts';
import { externalWords } from '../../elsewhere/external/messages.ts';
import { copyAfter } from '../audits/queries.ts';
import { territoryReview } from '../review/queries.ts';
import { actionStateNames } from './messages.ts';
import { outcomeWords } from './outcome/messages.ts';

async function addLastNews(world: World, id: string): Promise<void> {
  await addFirstYear(world, id);
  const add = (name: string, news: object): Promise<string> =>
    addNews(world, { day: '2028-01-04', subjectId: planId(name, id), ...news }, id);
  await add('Ouvrir le totem', { state: 'done' });
  await add('Champions à l’étranger', { state: 'dropped', text: 'Sans financeur.' });
  await add('Accélérateur industriel', {
    results: { [planId('Accélérateur industriel/entreprises accélérées', id)]: 25 },
  });
}

/** `page` is the request's own. Answers its id. */
async function assertCarried(world: World, page: SeenPage): Promise<string> {
  page.row(outcomeWords.lastPlan, 'Champions à l’étranger').shows(actionStateNames.dropped);
  const { id } = (await findCandidature(world.ctx, page.path.split('/')[2])) ?? assert.fail();
  const { actions, targets, funding } = await readPlan(world.ctx, id);
  assert.deepEqual(
    actions.map(({ title, cost }) => [title, cost.totalCents]),
    [
      'Du laboratoire à l’entreprise',
      'Accélérateur industriel',
      'Premier client public',
      'Équipe d’animation',
    ].map((title) => [title, null]),
  );
  assert.deepEqual(
    targets.map(({ wording, startValue, value }) => [wording, startValue, value]),
    [
      ['start-up', 94, 120],
      ['champions', null, 10],
      ['créations par an', 7, 12],
      ['entreprises accélérées', 25, null],
      ['contrats signés', null, 45],
    ],
  );
  assert.deepEqual(funding, []);
  return id;
}

onPeople(
  'a renewal starts from the unfinished actions and the results, which the office sees',
  async (world) => {
    const life = await labelWithPlan(world);
    await life.on('2028-01-05');
    await addLastNews(world, String((await storedRow(world, 'label.plan'))['candidature_id']));
    for (const event of ['audit_opened', 'confirmed', 'put_back_in_play'] as const)
      await stepOn(world, 'essai', event);
    const page = await (await life.as('lead')).post('/candidatures/essai/renouvellement', {
      edition: 'label-2027',
    });
    const id = await assertCarried(world, page);
    await addFiled(world, id, { jobs: 1, commitments: [] });
    await sqlOn(world, `update label.candidature set state = 'advised' where id = $1`, [id]);
    const desk = await (await life.as('office')).get(`/instruction/${page.path.split('/')[2]}`);
    desk.row(outcomeWords.lastPlan, 'Accélérateur industriel').shows('25 / 24');

    // Once it is granted, an audit reads the new plan, and that year's report the one that has its spending.
    await stepOn(world, 'essai', 'renewed', { until: '2032-01-01' });
    const label = (await findCandidature(world.ctx, 'essai')) ?? assert.fail();
    assert.equal((await copyAfter(world.ctx, label)).plan?.rows.length, 4);
    await addNews(world, { day: life.today, subjectId: planId('Ouvrir le totem'), year: 2028, cents: 900 });
    const reviewed = async (year: number): Promise<string | undefined> =>
      (await territoryReview(world.ctx, label.organisationId, year, false))?.candidatureId;
    assert.deepEqual([await reviewed(2028), await reviewed(2029)], [label.id, id]);
  },
);

onEmpty('so does the renewal of a label that was given elsewhere', async (world) => {
  world.at('2028-01-05T09:00:00Z');
  const lead = await (await ownProgramme(world)).person('Léa', ['territory_lead', 'armor']);
  const form = (await lead.get('/candidatures/externes/nouveau')).form(externalWords.create);
  const { path } = await lead.send(form, {
    title: 'Armor',
    callName: 'Appel',
    questions: '# Projet\nLequel ?',
  });
  const dossier = path.split('/')[2];
  await addLastNews(world, await storePlan(world.ctx, dossier));
  await sqlOn(world, `update label.external_call set decision = 'awarded', decided_on = '2026-11-23'`);
  await assertCarried(world, await lead.post('/candidatures/externes', { act: 'start', call: '', dossier }));
});

onEmpty('a renewed target keeps its indicator, even if its value is set later', async (world) => {
  const lead = await (await ownProgramme(world)).person('Léa', ['territory_lead', 'armor']);
  const form = (await lead.get('/candidatures/externes/nouveau')).form(externalWords.create);
  const { path } = await lead.send(form, {
    title: 'Armor',
    callName: 'Appel',
    questions: '# Projet\nLequel ?',
  });
  const indicator = 'directory:territory_companies';
  const promise = { wording: 'Grandir', owner: 'Équipe', kind: 'result', target_indicator: indicator };
  await lead.send((await lead.get(`${path}/engagements`)).form(commitmentWords.add), {
    ...promise,
    target_value: '900',
  });
  await sqlOn(world, `update label.external_call set decision = 'awarded', decided_on = '2026-11-23'`);
  const page = await lead.post('/candidatures/externes', {
    act: 'start',
    call: '',
    dossier: path.split('/')[2],
  });
  const { id, slug } = (await findCandidature(world.ctx, page.path.split('/')[2])) ?? assert.fail();
  const measured = async (): Promise<unknown[]> =>
    [...(await readPlanDraft(world.ctx, id)).commitments.values()].map(({ target }) => [
      target?.indicator,
      target?.value,
    ]);
  assert.deepEqual(await measured(), [[indicator, 900]]);
  const [target] = (await readPlan(world.ctx, id)).targets;
  for (const value of ['', '950'])
    await lead.send((await lead.get(planPath(slug, target.id))).form(planWords.save), { value });
  assert.deepEqual(await measured(), [[indicator, 950]]);
});
