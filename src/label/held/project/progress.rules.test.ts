import assert from 'node:assert/strict';
import { test } from 'node:test';
import { samplePlan } from '../../../../test/harness/sample-plan.ts';
import { noNews } from '../../model/progress.rules.ts';
import { planProgress } from './progress.rules.ts';
import { progressSums } from './sums.rules.ts';

function spentIn2028(start, cents) {
  const cost = { totalCents: 300, byYear: { 2028: 100, 2029: 200 } };
  const action = { ...samplePlan.actions[0], start, end: '2029', cost };
  const plan = { ...samplePlan, actions: [action] };
  const dropped = { ...noNews, kind: 'action', subjectId: action.id, state: 'dropped', day: '2028-06-01' };
  const progress = planProgress({
    day: '2029-02-01',
    since: '2027-01-01',
    filed: structuredClone(plan),
    current: plan,
    removed: [],
    news: [{ ...dropped, year: 2028, cents }],
    receipts: new Map(),
    broken: new Map(),
    counted: new Map(),
  });
  const { spent } = progressSums(progress, 2028);
  return spent.precision === 'exact' ? spent.amount : null;
}

test('what a dropped action spent in its last year is unknown until it is said, unless it had not begun', () => {
  assert.equal(spentIn2028('2028-01', null), null);
  assert.equal(spentIn2028('2028-01', 40), 40);
  assert.equal(spentIn2028('2028-09', null), 0);
});
