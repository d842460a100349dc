import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chooseRecords, knowsAllOf, type ObligationRecord } from './record.rules.ts';

const day = 86_400_000;
const backup = { at: 10 * day, seq: 100, since: 0 };
const own: ObligationRecord = {
  format: 1,
  at: 12 * day,
  seq: 120,
  since: 0,
  inheritsUntil: 0,
  hasGap: false,
  isConfirmed: true,
  obligations: {},
  numbers: {},
};
const restoredOn = (days: number): ObligationRecord => ({
  ...own,
  at: 20 * day,
  since: days * day,
  inheritsUntil: 8 * day,
  isConfirmed: false,
});

test('the record of a trial is ignored, and that of the site that took over is applied', () => {
  const successor = restoredOn(13);
  assert.deepEqual(chooseRecords([successor, restoredOn(9), own, restoredOn(11)], backup), {
    records: [own, successor],
    knownUntil: new Date(20 * day),
  });
  assert.deepEqual([knowsAllOf(own, backup), knowsAllOf(successor, backup)], [true, false]);
});

test('a record older than the backup is never applied, and counts as missing if it had stopped', () => {
  const older = { ...own, at: 9 * day };
  assert.deepEqual(chooseRecords([{ ...older, seq: 100 }], backup), {
    records: [],
    knownUntil: new Date(backup.at),
  });
  assert.deepEqual(chooseRecords([{ ...older, seq: 90 }], backup), { records: [], knownUntil: null });
  assert.equal(chooseRecords([{ ...restoredOn(13), hasGap: true }], backup).knownUntil, null);
});
