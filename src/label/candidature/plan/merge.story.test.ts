import assert from 'node:assert/strict';
import { record } from '#journal/record.ts';
import { mergeProfiles } from '../../../../test/harness/merge-steps.ts';
import { inThousands, sampleLine, samplePlan } from '../../../../test/harness/sample-plan.ts';
import { storePlan } from '../../../../test/harness/store-plan.ts';
import { importWorkshops, startExternal } from '../../../../test/harness/support-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { readPlan } from './queries.ts';
import { storeLocalTeam } from './team/actions.ts';

onPeople('merging two funders, one of them the building, changes no line of the plan', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const dossier = await startExternal(lead);
  await importWorkshops(lead, 2);
  const funding = ['Atelier 1', 'Atelier 2'].map((name) => sampleLine(name, { amount: inThousands(10, 20) }));
  const id = await storePlan(world.ctx, dossier.split('/')[2], { ...samplePlan, funding });
  const team = { posts: [], place: samplePlan.place, building: 'atelier-2' };
  await record(world.ctx, [], async (tx) => ({ ok: true, value: await storeLocalTeam(tx, id, team) }));
  const before = await readPlan(world.ctx, id);
  (await mergeProfiles(lead, ['atelier-1', 'atelier-2'], 'Atelier 1')).withStatus(200);
  assert.deepEqual(await readPlan(world.ctx, id), before);
  (await lead.get(`${dossier}/dossier/plan/equipe`)).withStatus(200);
});
