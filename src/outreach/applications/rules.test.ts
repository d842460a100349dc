import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { AskedRequest } from '#intake/public.ts';
import type { ApplicationState } from '../calls/application.rules.ts';
import type { PlaceCall } from '../calls/call.rules.ts';
import { whyNotFiled } from './rules.ts';

const call = {
  state: 'published',
  opensOn: '2026-11-10',
  closesOn: '2026-11-20',
  resultsAt: null,
} as PlaceCall;
const request = (reason: AskedRequest['reason'], state: AskedRequest['state']): AskedRequest[] => [
  { reason, state } as AskedRequest,
];

function why(
  state: ApplicationState,
  day: number,
  { isByTeam = false, asked = [] as AskedRequest[], on = call } = {},
): string | null {
  return whyNotFiled(on, { state, isByTeam }, asked, new Date(Date.UTC(2026, 10, day, 12)));
}

test('a company files from the first day to the last, and the team until the winners are public', () => {
  assert.deepEqual(
    [9, 10, 20, 21].map((day) => why('draft', day)),
    ['CALL_NOT_OPEN', null, null, 'CALL_NOT_OPEN'],
  );
  assert.equal(why('withdrawn', 21), 'CALL_NOT_OPEN');
  assert.equal(why('draft', 21, { isByTeam: true }), null);
  const decided = { ...call, resultsAt: new Date(0) };
  assert.equal(why('draft', 15, { on: decided }), 'CALL_NOT_OPEN');
  assert.equal(why('draft', 21, { on: decided, isByTeam: true }), 'CALL_NOT_OPEN');
  assert.equal(why('filed', 15, { on: { ...call, state: 'cancelled' } }), 'CALL_CANCELLED');
});

test('after the last day or a decision, only an open request for a correction allows one', () => {
  assert.deepEqual(
    [why('filed', 20), why('filed', 21), why('chosen', 15)],
    [null, 'NO_CORRECTION', 'NO_CORRECTION'],
  );
  assert.equal(why('filed', 21, { asked: request('incorrect', 'asked') }), null);
  assert.equal(why('chosen', 21, { asked: request('missing', 'answered') }), null);
  assert.equal(why('filed', 21, { asked: request('question', 'asked') }), 'NO_CORRECTION');
  assert.equal(why('filed', 21, { asked: request('incorrect', 'resolved') }), 'NO_CORRECTION');
  assert.equal(why('refused', 15, { asked: request('incorrect', 'asked') }), 'NO_CORRECTION');
});
