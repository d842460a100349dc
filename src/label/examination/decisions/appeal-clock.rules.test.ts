import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isWorkingDay } from '#kit/dates/working-days.ts';
import { appealClock, lastAppealDay, silenceDay } from './appeal-clock.rules.ts';

const noon = (day: string) => new Date(`${day}T11:00:00Z`);

for (const [notified, last, why] of [
  ['2026-01-15', '2026-03-16', 'neither the first day nor the last one of the two months counts'],
  ['2026-12-31', '2027-03-01', 'a day that the month lacks is its last one'],
  ['2026-03-12', '2026-05-13', 'a Wednesday, the eve of Ascension Day'],
  ['2026-03-13', '2026-05-15', 'Ascension Day goes to the next day'],
  ['2026-02-04', '2026-04-07', 'a Sunday, then Easter Monday, go to Tuesday'],
  ['2026-02-28', '2026-04-29', 'the end of February is no end of April'],
  ['2026-06-14', '2026-08-17', 'the 15th of August, a Saturday, goes to Monday'],
] as const) {
  test(`notified on ${notified}, an appeal is in time until ${last}: ${why}`, () => {
    assert.equal(lastAppealDay(noon(notified)), last);
  });
}

test('the days on which nobody works move with Easter', () => {
  const off = ['2024-04-01', '2025-04-21', '2026-05-14', '2026-05-25', '2038-04-26', '2026-07-14'];
  assert.deepEqual(off.filter(isWorkingDay), []);
  assert.ok(['2026-04-07', '2026-05-15', '2026-12-24'].every(isWorkingDay));
});

test('two months of silence dismiss an appeal, and the time for the court starts then', () => {
  const filed = noon('2026-12-10');
  assert.equal(silenceDay(filed), '2027-02-10');
  assert.deepEqual(appealClock(filed, null, noon('2027-02-09')), {
    kind: 'pending',
    silenceOn: '2027-02-10',
    daysLeft: 1,
  });
  assert.deepEqual(appealClock(filed, null, noon('2027-02-10')), {
    kind: 'silent',
    since: '2027-02-10',
    courtUntil: '2027-04-12',
  });
});

test('an answer dismisses it with its own time for the court, or upholds it', () => {
  const at = noon('2027-01-05');
  const filed = noon('2026-12-10');
  assert.deepEqual(appealClock(filed, { at, answer: 'dismissed' }, at), {
    kind: 'dismissed',
    courtUntil: '2027-03-08',
  });
  assert.deepEqual(appealClock(filed, { at, answer: 'upheld' }, at), { kind: 'upheld' });
});

test('an answer that comes once the time of the silence is over starts no other (R421-2 CJA)', () => {
  const filed = noon('2026-12-10');
  const answered = (day: string) =>
    appealClock(filed, { at: noon(day), answer: 'dismissed' }, noon('2028-01-01'));
  assert.deepEqual(answered('2027-04-12'), { kind: 'dismissed', courtUntil: '2027-06-14' });
  assert.deepEqual(answered('2027-04-13'), { kind: 'dismissed', courtUntil: '2027-04-12' });
});
