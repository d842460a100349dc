import assert from 'node:assert/strict';
import { test } from 'node:test';
import { samplePlan } from '../../../../test/harness/sample-plan.ts';
import { commitmentTables } from './document.component.ts';
import { downloadWords } from './messages.ts';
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

test('money that is not pledged is listed apart from the commitments', () => {
  const commitments = samplePlan.funding.slice(2, 4).map(({ id, funder, kind }) => ({
    id,
    owner: funder,
    kind,
    wording: { fr: '' },
    amountCents: null,
    due: null,
  }));
  assert.deepEqual(
    commitmentTables({ commitments, plan: samplePlan }, 'fr').map(({ head, rows }) =>
      [head, ...rows].map((row) => row[1]),
    ),
    [
      [downloadWords.owner.fr, 'La Région'],
      [downloadWords.funder.fr, 'L’État (demandé)'],
    ],
  );
});
