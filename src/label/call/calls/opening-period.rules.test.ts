import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lastDay } from '#kit/dates/calendar.ts';
import { type CallDates, callDoor } from './opening-period.rules.ts';

const dated = (opens: string | null, closes: string | null): CallDates => ({ kind: 'dated', opens, closes });

test('a dated call closes at midnight in Paris, at the end of its last day (F2.3)', () => {
  const networks = dated('2016-03-01', '2016-04-11');
  const cases: readonly [string, string][] = [
    ['2016-02-29T22:59:59.999Z', 'to_come'],
    ['2016-02-29T23:00:00.000Z', 'open'],
    // Summer time: midnight in Paris is 22:00 UTC.
    ['2016-04-11T21:59:59.999Z', 'open'],
    ['2016-04-11T22:00:00.000Z', 'closed'],
  ];
  for (const [at, kind] of cases) assert.equal(callDoor(networks, new Date(at)).kind, kind, at);
});

test('a closing hour ends the last day earlier', () => {
  const call = { ...dated('2027-01-01', '2027-02-02'), content: { closesAt: '12:00' } };
  const kinds = ['10:59:59', '11:00:00'].map((time) => callDoor(call, new Date(`2027-02-02T${time}Z`)).kind);
  assert.deepEqual(kinds, ['open', 'closed']);
});

test('a permanent call never closes; one without a known closing takes nothing', () => {
  const now = new Date('2026-11-23T09:00:00Z');
  assert.deepEqual(callDoor({ kind: 'permanent', opens: '2014-02-01', closes: null }, now), {
    kind: 'open',
    until: null,
  });
  assert.equal(callDoor(dated('2022-09-22', null), now).kind, 'not_known');
  assert.equal(callDoor({ kind: 'permanent', opens: '2027', closes: null }, now).kind, 'to_come');
});

test('a date known to the month or the year lasts until its end', () => {
  const cases = {
    '2016-04-11': '2016-04-11',
    '2016-04': '2016-04-30',
    '2024-02': '2024-02-29',
    '2025': '2025-12-31',
  };
  for (const [date, day] of Object.entries(cases)) assert.equal(lastDay(date), day);
});

test('a call without a deadline is over once all its labels have ended', () => {
  const content = { parameters: { validUntil: '2025' } };
  const call = { kind: 'permanent', opens: '2023', closes: null, content } as const;
  assert.equal(callDoor(call, new Date('2025-12-31T22:59:59Z')).kind, 'open');
  assert.deepEqual(callDoor(call, new Date('2025-12-31T23:00:00Z')), { kind: 'closed', closes: '2025' });
});
