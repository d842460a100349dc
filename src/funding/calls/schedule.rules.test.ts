import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formOf } from '#kit/http/form.ts';
import type { ScheduleLine } from '../model/call.rules.ts';
import { callValues, readCall } from './form.rules.ts';
import { scheduledTranches } from './schedule.rules.ts';

const call = {
  titleFr: 'A',
  purpose: 'project',
  opensOn: '2026-01-01',
  grant: 'yes',
  threshold: '0',
  operator: 'above',
  'check-1-textFr': 'B',
  'track-1-name': 'C',
};
const thirds: ScheduleLine[] = [
  { share: 3333, basis: 'signature', months: 0 },
  { share: 3333, basis: 'report', months: 6 },
  { share: 3334, basis: 'final', months: 12 },
];

/** Each row is `basis share months`, with a dash for a blank. */
function read(rows: readonly string[]): ReturnType<typeof readCall> {
  const fields = rows.flatMap((row, index) =>
    ['basis', 'share', 'months'].map((name, rank) => [
      `schedule-${index + 1}-${name}`,
      (row.split(' ')[rank] ?? '').replace('-', ''),
    ]),
  );
  return readCall(formOf(new URLSearchParams([...Object.entries(call), ...fields])));
}

test('the last payment takes the rest, and the form shows a schedule as it reads it', () => {
  const typed = read(['signature 33,33 -', 'report 33.33% 6', 'final - 12']);
  assert.ok(typed.ok);
  assert.deepEqual(typed.value.rules.schedule, thirds);
  assert.deepEqual(readCall(formOf(new URLSearchParams(callValues(typed.value)))), typed);
});

test('a schedule that does not add up, or is out of order, is refused on its field', () => {
  for (const [rows, fault] of [
    [['signature 70 -', 'final 40 12'], 'schedule-2-share SHARES_NOT_WHOLE'],
    [['signature 100 -', 'final - 12'], 'schedule-2-share SHARES_NOT_WHOLE'],
    [['signature 70 -'], 'schedule-1-share SHARES_NOT_WHOLE'],
    [['report 50 6', 'signature - -'], 'schedule-2-basis SIGNATURE_NOT_FIRST'],
    [['final 50 6', 'report - 6'], 'schedule-1-basis FINAL_NOT_LAST'],
    [['report 50 6', 'final - 5'], 'schedule-2-months COUNT_INVALID'],
  ] as const) {
    const typed = read(rows);
    assert.deepEqual(typed.ok || typed.refusals.map((one) => `${one.field} ${one.code}`), [fault]);
  }
});

test('blank or absent rows give no schedule', () => {
  assert.deepEqual(
    [read(['- - -']), read([])].map((one) => one.ok && one.value.rules.schedule),
    [undefined, undefined],
  );
});

test('shares are rounded down to the cent, the last tranche takes the rest, and none is empty', () => {
  const tranches = (cents: bigint): string[] =>
    scheduledTranches(thirds, cents, '2026-08-31', 'fr').map((one) => `${one.cents} ${one.dueOn}`);
  assert.deepEqual(tranches(1_000_001n), ['333300 2026-08-31', '333300 2027-02-28', '333401 2027-08-31']);
  assert.deepEqual(tranches(2n), ['2 2027-08-31']);
});
