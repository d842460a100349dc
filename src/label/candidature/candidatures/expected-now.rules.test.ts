import assert from 'node:assert/strict';
import { test } from 'node:test';
import { candidatureStates } from '../../model/candidature-states.rules.ts';
import { stepsFrom } from '../../model/candidature-steps.rules.ts';
import { completenessClock, expectedNow, type FileStanding } from './expected-now.rules.ts';

const none = { team: 0, office: 0, due: null };
const today = '2026-12-24';
const said = (file: Partial<FileStanding>) =>
  expectedNow({ state: 'co_construction', clock: { kind: 'none' }, requests: none, ...file }, today).map(
    (one) => `${one.by} ${one.act} ${one.due ?? '-'} ${one.days ?? '-'}`,
  );

test('whoever is expected can do something from there, in every state', () => {
  for (const state of candidatureStates) {
    for (const { by } of expectedNow({ state, clock: { kind: 'none' }, requests: none }, today))
      assert.ok(stepsFrom(state, by).length > 0, `${state}: ${by} has no step`);
  }
});

test('while a file is filed, the check has its last day, and what is due first comes first', () => {
  const clock = completenessClock('2026-11-23', 1, new Date(`${today}T12:00:00Z`));
  assert.deepEqual(said({ state: 'filed', clock }), ['mission check_completeness 2026-12-23 -1']);
  assert.deepEqual(said({ state: 'filed', clock, requests: { team: 1, office: 1, due: '2026-12-30' } }), [
    'mission check_completeness 2026-12-23 -1',
    'carrier answer_requests 2026-12-30 6',
    'mission read_answers - -',
  ]);
  assert.deepEqual(said({ state: 'filed', requests: { team: 1, office: 0, due: null } }), [
    'carrier answer_requests - -',
    'mission check_completeness - -',
  ]);
});

test('in co-construction the turn is of whoever owes an answer, else of the Mission', () => {
  assert.deepEqual(said({}), ['mission go_on - -']);
  assert.deepEqual(said({ requests: { team: 2, office: 0, due: today } }), [
    'carrier answer_requests 2026-12-24 0',
  ]);
  assert.deepEqual(said({ requests: { team: 0, office: 2, due: null } }), ['mission read_answers - -']);
});

test('a file to complete has the last day of its missing items; one that is over expects nothing', () => {
  assert.deepEqual(said({ state: 'to_complete', requests: { team: 3, office: 0, due: '2026-12-20' } }), [
    'carrier complete_file 2026-12-20 -4',
  ]);
  for (const state of ['confirmed', 'refused', 'not_confirmed', 'expired', 'abandoned'] as const)
    assert.deepEqual(said({ state }), [], state);
});
