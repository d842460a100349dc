import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { readCallFile } from '../call/calls/call-file.rules.ts';
import { lastReplyDay, replyPeriod } from './reply-period.rules.ts';

const told = new Date('2026-12-01T10:00:00Z');
const lastDay = lastReplyDay(told, 15);

test('the day of the notice does not count, and the last day is still theirs, in Paris', () => {
  assert.equal(lastDay, '2026-12-16');
  // Half past midnight in Paris is already the next day.
  assert.equal(lastReplyDay(new Date('2026-11-30T23:30:00Z'), 15), '2026-12-16');
  const notice = { lastDay, repliedAt: null };
  const lastMinute = replyPeriod(notice, new Date('2026-12-16T22:59:59Z'));
  assert.deepEqual(lastMinute, { kind: 'running', lastDay, daysLeft: 0 });
  assert.deepEqual(replyPeriod(notice, new Date('2026-12-16T23:00:00Z')), { kind: 'over', lastDay });
});

test('an answer ends the wait; without a notice nothing ever ran', () => {
  const repliedAt = new Date('2026-12-03T10:00:00Z');
  assert.deepEqual(replyPeriod({ lastDay, repliedAt }, repliedAt), { kind: 'answered', at: repliedAt });
  assert.deepEqual(replyPeriod(null, new Date('2030-01-01T00:00:00Z')), { kind: 'not_told' });
});

test('an edition may say how many days', () => {
  const file = JSON.parse(readFileSync(new URL('../../../example/call-2014.json', import.meta.url), 'utf8'));
  const read = readCallFile({ ...file, parameters: { ...file.parameters, replyDays: 30 } });
  assert.equal(read.ok && read.value.content.parameters.replyDays, 30);
});
