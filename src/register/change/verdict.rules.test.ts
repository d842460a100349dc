import assert from 'node:assert/strict';
import { test } from 'node:test';
import { verdictOn } from './verdict.rules.ts';

test('a target of jobs below the baseline is still a minimum, and has no rate', () => {
  assert.deepEqual(verdictOn(500, { value: 520 }, { value: 430 }), { isReached: false, progress: null });
  assert.deepEqual(verdictOn(500, { value: 520 }, { value: 600 }), { isReached: true, progress: null });
  assert.deepEqual(verdictOn(600, { value: 520 }, { value: 540 }), { isReached: false, progress: 0.25 });
});

test('a floor can reach a minimum, and cannot miss it', () => {
  const verdict = (value: number) => verdictOn(500, { value: 400 }, { value, isFloor: true });
  assert.deepEqual(verdict(510), { isReached: true, progress: null });
  assert.deepEqual(verdict(450), { isReached: null, progress: null });
});
