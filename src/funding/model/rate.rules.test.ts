import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Application } from './application.rules.ts';
import { dueAt, rateOf } from './rate.rules.ts';

function due(changes: object, rules: object = { ownRate: true }): bigint | null {
  const rate = rateOf({
    instrument: 'grant',
    call: { rules: { costShareMax: 7000, ...rules } },
    costCents: 4_300_000n,
    proposal: { cents: 2_400_000n },
    reports: [],
    amendments: [],
    ...changes,
  } as unknown as Application);
  return rate && dueAt(rate, 3_500_000n);
}

test('an award is paid at its own rate only if its call says so, and never above the call’s share', () => {
  assert.equal(due({}), 1_953_488n);
  assert.equal(due({}, {}), 2_450_000n);
  assert.equal(due({}, { ownRate: true, costShareMax: null }), 1_953_488n);
  assert.equal(due({}, { ownRate: true, costShareMax: 5000 }), 1_750_000n);
  assert.equal(due({ instrument: 'loan' }, { ownRate: true, costShareMax: null }), null);
});

test('an amendment changes the rate, but does not lower it once the final report is accepted', () => {
  const review = { outcome: 'accepted', day: '2027-03-01' };
  const reports = [{ kind: 'final', review, costReviews: [{ at: '2027-03-01T10:00:00Z' }] }];
  const amended = (at: string) => ({
    reports,
    proposal: { cents: 2_150_000n },
    amendments: [
      { decision: { number: 1, day: at.slice(0, 10), at }, before: { terms: { cents: 2_400_000n } } },
    ],
  });
  assert.equal(due(amended('2027-03-01T09:00:00Z')), 1_750_000n);
  assert.equal(due(amended('2027-03-01T11:00:00Z')), 1_953_488n);
});
