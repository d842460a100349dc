import assert from 'node:assert/strict';
import { test } from 'node:test';
import { memberFigures } from './series.rules.ts';

function jobsIn(year, kind, readOn) {
  const content = { totals: [{ measure: 'jobs', year: 2024, value: 14 }] };
  const member = { kind, content, readAt: new Date(readOn) };
  return memberFigures(member, { latest: year, raised: year }).jobs?.value ?? null;
}

test('a site whose last known employer has closed gives no jobs for the following years', () => {
  assert.equal(jobsIn(2024, 'instance', '2026-11-23'), 14);
  assert.equal(jobsIn(2025, 'instance', '2026-11-23'), null);
  assert.equal(jobsIn(2027, 'hosted', '2026-11-23'), null);
});

test('the last jobs of a spreadsheet, or of a site that was not read since, stand for later years', () => {
  assert.equal(jobsIn(2026, 'spreadsheet', '2026-11-23'), 14);
  assert.equal(jobsIn(2026, 'instance', '2024-11-23'), 14);
});
