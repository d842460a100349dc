import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inTimeZone } from '#kit/dates/instant.ts';
import type { TerritoryEvent } from '../core/rules.ts';
import { nextStepOf } from './next-step.rules.ts';

function stepsAt(event: Partial<TerritoryEvent>, ...moments: string[]) {
  const whole = { state: 'published', registered: 3, endsAt: null, timeZone: null, ...event };
  return moments.map((at) => nextStepOf(whole as TerritoryEvent, new Date(at)));
}

const evening = { startsAt: new Date('2027-01-28T18:00+01:00'), endsAt: new Date('2027-01-28T21:00+01:00') };

test('the main action changes at the first midnight, at the end, and two weeks later', () => {
  for (const [before, at, expected] of [
    ['2027-01-27T23:59:59+01:00', '2027-01-28T00:00+01:00', ['invite', 'checkIn']],
    ['2027-01-28T20:59:59+01:00', '2027-01-28T21:00+01:00', ['checkIn', 'thank']],
    ['2027-02-11T23:59:59+01:00', '2027-02-12T00:00+01:00', ['thank', 'duplicate']],
  ] as const)
    assert.deepEqual(stepsAt(evening, before, at), expected);
});

test('without an end, people are checked in until midnight, even when the clocks change that day', () => {
  const event = { startsAt: new Date('2027-03-28T10:00+02:00') };
  const moments = ['27T23:59+01:00', '28T00:00+01:00', '28T23:59+02:00', '29T00:00+02:00'];
  assert.deepEqual(stepsAt(event, ...moments.map((one) => `2027-03-${one}`)), [
    'invite',
    'checkIn',
    'checkIn',
    'thank',
  ]);
});

test('days are those of the site, unless the event has its own time zone', () => {
  const moments = ['2027-01-27T23:59-10:00', '2027-01-28T00:00-10:00'];
  const onSite = inTimeZone('Pacific/Tahiti', () => stepsAt(evening, ...moments));
  assert.deepEqual(onSite, ['invite', 'checkIn']);
  assert.deepEqual(stepsAt({ ...evening, timeZone: 'Pacific/Tahiti' }, ...moments), onSite);
  assert.deepEqual(stepsAt(evening, ...moments), ['checkIn', 'checkIn']);
});

test('a draft is published, a cancelled event calls for nothing, and an empty one for its attendees', () => {
  const events = [{ state: 'draft' }, { state: 'cancelled' }, { registered: 0 }] as const;
  const steps = events.flatMap((one) => stepsAt({ ...evening, ...one }, '2027-01-29T12:00Z'));
  assert.deepEqual(steps, ['publish', null, 'import']);
});
