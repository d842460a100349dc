import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type DaysAndHours, daysAndHours, scheduleOf } from './schedule.rules.ts';

const given = (hour: string | null, endHour: string | null, endDay: string | null = null): DaysAndHours => ({
  day: '2027-03-27',
  hour,
  endHour,
  endDay,
});

test('an event ends after midnight or lasts whole days, and its form shows what was typed', () => {
  // Clocks go forward on 28 March.
  const cases: [DaysAndHours, string, string | null, boolean][] = [
    [given('20:00', '22:00'), '27T19:00', '27T21:00', false],
    [given('20:00', null), '27T19:00', null, false],
    [given('20:00', '00:00'), '27T19:00', '27T23:00', false],
    [given('20:00', '01:00'), '27T19:00', '28T00:00', false],
    [given('10:00', '04:00'), '27T09:00', '28T02:00', false],
    [given('21:00', '09:00'), '27T20:00', '28T07:00', false],
    [given('14:00', '12:00', '2027-03-28'), '27T13:00', '28T10:00', false],
    [given(null, null), '26T23:00', '27T23:00', true],
    [given(null, null, '2027-03-28'), '26T23:00', '28T22:00', true],
    [given('09:00', null, '2027-03-29'), '27T08:00', '29T22:00', true],
    [given('09:00', null, '2027-03-27'), '27T08:00', '27T23:00', true],
  ];
  for (const [typed, start, end, allDay] of cases) {
    const value = {
      startsAt: new Date(`2027-03-${start}Z`),
      endsAt: end ? new Date(`2027-03-${end}Z`) : null,
      allDay,
    };
    assert.deepEqual(scheduleOf(typed), { ok: true, value });
    assert.deepEqual(daysAndHours(value), typed);
  }
});

test('a likely mistake is refused beside its field', () => {
  const cases: [DaysAndHours, string, string][] = [
    [given('14:00', '12:00'), 'endHour', 'END_BEFORE_START'],
    [given('20:00', '20:00'), 'endHour', 'END_BEFORE_START'],
    [given('20:00', '01:00', '2027-03-27'), 'endHour', 'END_BEFORE_START'],
    [given(null, null, '2027-03-26'), 'endDay', 'END_BEFORE_START'],
    [given(null, '18:00'), 'hour', 'START_HOUR_MISSING'],
    [given('20:00', '02:30'), 'endHour', 'HOUR_INVALID'],
  ];
  for (const [typed, field, code] of cases)
    assert.deepEqual(scheduleOf(typed), { ok: false, refusals: [{ field, code }] });
});
