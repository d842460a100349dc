import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findingRefusals } from './audit.rules.ts';

const known = { commitments: ['totem', 'staff'], deliveries: [{ id: 'd1', commitmentId: 'totem' }] };
const draft = { commitmentId: 'totem', said: 'Ouvert en août.', evidence: 'd1', url: '' };
const cases = [
  [{}, []],
  [{ evidence: 'address', url: 'https://exemple.invalid/' }, []],
  [{ commitmentId: 'staff', evidence: 'none' }, []],
  [{ evidence: 'none' }, ['PROOF_EXISTS']],
  [{ commitmentId: 'staff' }, ['PROOF_OF_ANOTHER']],
  [{ evidence: 'address', url: 'exemple' }, ['URL_INVALID']],
  [
    { commitmentId: '', said: ' ', evidence: '' },
    ['COMMITMENT_REQUIRED', 'FINDING_REQUIRED', 'PROOF_REQUIRED'],
  ],
] as const;
for (const [change, refusals] of cases)
  test(`a finding with ${JSON.stringify(change)}: ${refusals.join(', ') || 'written'}`, () => {
    assert.deepEqual(findingRefusals({ ...draft, ...change }, known), refusals);
  });
