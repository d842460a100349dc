import assert from 'node:assert/strict';
import { test } from 'node:test';
import { verdictText } from './text.rules.ts';
import { hasTimeLeft, verdictOn } from './verdict.rules.ts';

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

test('a target reads as missed only after its last day', () => {
  const short = { isReached: false, progress: 0.5 };
  const readsMissed = (due: string | null): boolean =>
    verdictText(short, 'en', hasTimeLeft(due, '2027-06-15')) === verdictText(short, 'en');
  for (const due of ['2028', '2027', '2027-06', '2027-06-15']) assert.equal(readsMissed(due), false);
  for (const due of ['2026', '2027-05', '2027-06-14', null]) assert.equal(readsMissed(due), true);
});
