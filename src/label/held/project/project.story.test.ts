import assert from 'node:assert/strict';
import { valueText } from '#kit/blocks/value.ts';
import { addFirstYear, addNews, labelWithPlan, planId } from '../../../../test/harness/followed-plan.ts';
import { labelId } from '../../../../test/harness/label-life.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { readPlanProgress } from './queries.ts';
import { progressSums } from './sums.rules.ts';

onPeople('a year after the label, only accepted news count', async (world) => {
  const life = await labelWithPlan(world);
  await life.on('2028-01-05');
  await addFirstYear(world);
  const subjectId = planId('Premier client public');
  await addNews(world, { day: '2028-01-04', subjectId, status: 'waiting', year: 2027, cents: 500 });
  const progress = await readPlanProgress(world.ctx, labelId, life.today);
  assert.deepEqual(
    progress.actions.map(({ state }) => state),
    ['underWay', 'late', 'underWay', 'silent', 'upcoming', 'underWay'],
  );
  const sums = Object.values(progressSums(progress, 2027)).map((one) => valueText(one, 'fr'));
  assert.equal(
    sums.join('|').replaceAll(/\s/g, ' '),
    '830 k€|830 k€|au moins 690 k€|830 k€|830 k€|730 k€|2|5',
  );
});
