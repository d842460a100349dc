import assert from 'node:assert/strict';
import { rehearsalFile } from '../../../../test/harness/filed-candidature.ts';
import { samplePlan } from '../../../../test/harness/sample-plan.ts';
import { storePlan } from '../../../../test/harness/store-plan.ts';
import { story } from '../../../../test/harness/world.ts';
import { readPlan } from './queries.ts';

const slug = rehearsalFile.replace('/candidatures/', '');

story('a stored plan is read back whole, beside the commitments that were there', async (world) => {
  const plan = await readPlan(world.ctx, await storePlan(world.ctx, slug));
  const withoutIds = (rows) => rows.map(({ id, actionId, isStatedByTeam, ...rest }) => rest);
  assert.deepEqual(plan.years, samplePlan.years);
  assert.deepEqual(withoutIds(plan.actions), withoutIds(samplePlan.actions));
  assert.deepEqual(withoutIds(plan.funding.slice(-6)), withoutIds(samplePlan.funding));
  assert.deepEqual(withoutIds(plan.targets.slice(-7)), withoutIds(samplePlan.targets));
  assert.equal(plan.funding.length + plan.targets.length, 6 + 7 + 2);
});
