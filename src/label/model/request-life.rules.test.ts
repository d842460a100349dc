import assert from 'node:assert/strict';
import { test } from 'node:test';
import { answerRefusals, resolutionsOf } from '#intake/public.ts';
import { proposalRefusals } from './request-life.rules.ts';

test('an answer is refused for every reason at once', () => {
  const cases = [
    ['question', 'asked', { how: 'explained' }, []],
    ['question', 'asked', { how: 'promised' }, ['NO_CORRECTION_ASKED']],
    ['incorrect', 'asked', { how: 'promised' }, []],
    ['incorrect', 'answered', { how: 'explained' }, []],
    ['incorrect', 'asked', { how: 'corrected', version: 3 }, []],
    ['outdated', 'asked', { how: 'corrected', version: 2 }, ['VERSION_BEFORE_REQUEST']],
    [
      'question',
      'resolved',
      { how: 'corrected', version: 2 },
      ['REQUEST_RESOLVED', 'NO_CORRECTION_ASKED', 'VERSION_BEFORE_REQUEST'],
    ],
  ] as const;
  for (const [reason, state, answer, expected] of cases)
    assert.deepEqual(answerRefusals({ reason, state }, answer, [3, 4]), expected, `${reason} ${state}`);
});

test('a request ends by what the team did once it did something, and can be withdrawn at any time', () => {
  assert.deepEqual(resolutionsOf({ reason: 'incorrect', state: 'asked' }), ['withdrawn']);
  assert.deepEqual(resolutionsOf({ reason: 'incorrect', state: 'promised' }), ['withdrawn']);
  assert.deepEqual(resolutionsOf({ reason: 'question', state: 'answered' }), ['explanation', 'withdrawn']);
  assert.deepEqual(resolutionsOf({ reason: 'outdated', state: 'answered' }).length, 3);
  assert.deepEqual(resolutionsOf({ reason: 'outdated', state: 'resolved' }), []);
});

test('a file goes before the jury with nothing open and something filed, from co-construction only', () => {
  assert.deepEqual(proposalRefusals({ state: 'co_construction', open: 0, lastDeposit: 1 }), []);
  assert.deepEqual(proposalRefusals({ state: 'co_construction', open: 0, lastDeposit: 1, visits: 1 }), [
    'VISIT_OPEN',
  ]);
  assert.deepEqual(proposalRefusals({ state: 'filed', open: 2, lastDeposit: null }), [
    'NOT_NOW',
    'REQUEST_OPEN',
    'NOTHING_FILED',
  ]);
});
