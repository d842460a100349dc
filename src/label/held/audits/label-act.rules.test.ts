import assert from 'node:assert/strict';
import { test } from 'node:test';
import { auditDelays, lastReplacement, replyRefusal } from '../../model/reply-period.rules.ts';
import { type ActFacts, actRefusals } from './label-act.rules.ts';

const facts: ActFacts = {
  act: 'not_renewed',
  today: '2028-01-15',
  reasons: 'La feuille de route n’est pas tenue.',
  until: null,
  callEnd: null,
  periodEnd: null,
  told: [{ replyBy: '2028-01-15', reply: null }],
  renewalFiled: 'no',
};
const codes = (change: Partial<ActFacts>) => actRefusals({ ...facts, ...change }).map((one) => one.code);

test('nobody is decided against unheard: told, then an answer or the last day gone by (JRY-25)', () => {
  assert.deepEqual(codes({}), ['REPLY_RUNNING'], 'the last day still counts');
  assert.deepEqual(codes({ today: '2028-01-16' }), []);
  assert.deepEqual(codes({ told: [{ replyBy: '2028-01-15', reply: 'Nous répondons.' }] }), []);
  assert.deepEqual(codes({ told: [], reasons: ' ' }), ['REASONS_REQUIRED', 'NOT_TOLD']);
});

test('a report that is replaced opens the right of reply again', () => {
  const first = { replyBy: '2028-01-10', reply: 'Nous répondons.' };
  const second = { replyBy: '2028-01-20', reply: null };
  assert.deepEqual(replyRefusal([first, second], '2028-01-15'), {
    code: 'REPLY_RUNNING',
    until: '2028-01-20',
  });
});

test('put back in play in the last thirty days of the period, with a last day to come', () => {
  const play = { act: 'put_back_in_play', periodEnd: '2028-01-15' } as const;
  assert.deepEqual(codes({ ...play, until: '2028-07-15' }), []);
  assert.deepEqual(codes({ ...play, today: '2027-12-15', until: '2028-07-15' }), ['TOO_EARLY']);
  assert.deepEqual(codes({ ...play, today: '2027-12-16', until: '2028-07-15' }), []);
  assert.deepEqual(codes({ ...play, today: '2027-12-16', until: '2028-01-14' }), ['UNTIL_IN_PERIOD']);
  assert.deepEqual(codes({ today: '2028-01-16', periodEnd: '2028-01-17' }), ['PERIOD_RUNNING']);
  assert.deepEqual(codes(play), ['UNTIL_REQUIRED']);
  assert.deepEqual(codes({ ...play, until: '2028-01-15' }), ['UNTIL_PAST']);
});

test('a renewal is asked for', () => {
  assert.deepEqual(codes({ act: 'renewed' }), ['RENEWAL_NOT_FILED']);
  assert.deepEqual(codes({ act: 'renewed', renewalFiled: 'yes', callEnd: '2030' }), []);
  assert.deepEqual(codes({ act: 'renewed', renewalFiled: 'yes' }), ['CALL_TERM_UNKNOWN']);
});

test('fifteen days where the call says nothing, the call’s own otherwise (JRY-24)', () => {
  assert.deepEqual(auditDelays({}), { reportDays: 15, replyDays: 15 });
  assert.deepEqual(auditDelays({ auditReportDays: 8, replyDays: null }), { reportDays: 8, replyDays: 15 });
  assert.equal(lastReplacement('2027-12-20', 15), '2028-01-04');
});
