import assert from 'node:assert/strict';
import { test } from 'node:test';
import { samplePlan } from '../../../../test/harness/sample-plan.ts';
import { commitmentsBeside } from './plan.component.ts';

test('a target stays among the commitments if the plan would not print its owner or its words', () => {
  const [own, others, withIndicator] = samplePlan.targets.map(({ id }) => ({ id, owner: 'L’association' }));
  const kept = [
    { ...others, owner: 'L’université' },
    { ...withIndicator, target: { indicator: 'emplois', value: 12 } },
  ];
  const content = { carrier: 'L’association', plan: samplePlan, commitments: [own, ...kept] };
  assert.deepEqual(commitmentsBeside(content), kept);
});
