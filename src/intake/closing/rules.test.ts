import assert from 'node:assert/strict';
import { test } from 'node:test';
import { defaultTimeZone, setTimeZone } from '#kit/dates/instant.ts';
import { closingHourFault, closingText, hasClosed } from './rules.ts';

const closed = (closesOn, closesAt, ...moments) =>
  moments.map((at) => hasClosed({ closesOn, closesAt }, new Date(at)));

test('a call closes at its hour, or at the end of its last day', () => {
  assert.deepEqual(closed('2027-02-02', '12:00', '2027-02-02T10:59:59.999Z', '2027-02-02T11:00Z'), [
    false,
    true,
  ]);
  assert.deepEqual(closed('2027-02-02', '12:00', '2027-02-01T15:00Z', '2027-02-03T07:00Z'), [false, true]);
  assert.deepEqual(closed('2027-02-02', null, '2027-02-02T22:59:59.999Z', '2027-02-02T23:00Z'), [
    false,
    true,
  ]);
  assert.deepEqual(closed(null, null, '2099-01-01T00:00Z'), [false]);
});

test('the hour is that of the instance, in summer and when the clocks change', () => {
  assert.deepEqual(closed('2027-07-01', '12:00', '2027-07-01T09:59Z', '2027-07-01T10:00Z'), [false, true]);
  assert.deepEqual(closed('2027-03-28', '02:30', '2027-03-28T00:59Z', '2027-03-28T01:00Z'), [false, true]);
  setTimeZone('Indian/Reunion');
  const inReunion = closed('2027-02-02', '12:00', '2027-02-02T07:59Z', '2027-02-02T08:00Z');
  setTimeZone(defaultTimeZone);
  assert.deepEqual(inReunion, [false, true]);
});

test('an hour needs a day, and is not midnight', () => {
  assert.equal(closingHourFault({ closesOn: null, closesAt: '12:00' }), 'HOUR_WITHOUT_DAY');
  assert.equal(closingHourFault({ closesOn: '2027-02-02', closesAt: '00:00' }), 'CLOSES_AT_MIDNIGHT');
});

test('a deadline without an hour names its last minute and the time zone', () => {
  setTimeZone('America/Martinique');
  const text = closingText({ closesOn: '2027-02-02', closesAt: null }, 'en');
  setTimeZone(defaultTimeZone);
  assert.match(text, /23:59.*Martinique/);
});
