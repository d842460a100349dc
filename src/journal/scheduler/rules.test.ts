import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDue, neverRun } from './rules.ts';

test('a daily task runs once on the days when its time is skipped or repeated', () => {
  for (const midnight of ['2027-03-28T00:00+01:00', '2027-10-31T00:00+02:00']) {
    let succeededAt = new Date(midnight);
    let runs = 0;
    for (let minute = 0; minute < 1440; minute += 30) {
      const now = new Date(Date.parse(midnight) + minute * 60_000);
      if (!isDue({ dayAt: '02:30' }, { ...neverRun('a'), succeededAt }, now)) continue;
      succeededAt = now;
      runs += 1;
    }
    assert.equal(runs, 1, midnight);
  }
});

test('a malformed time is refused', () => {
  assert.throws(() => isDue({ dayAt: '7h' }, neverRun('a'), new Date(0)), /7h/);
});
