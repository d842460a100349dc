import assert from 'node:assert/strict';
import { test } from 'node:test';
import { reviewStages } from './stages.rules.ts';

const step = (from, event, day) => ({ from, event, at: new Date(2026, 10, day) });
const filed = [step('draft', 'deposited', 1), step('filed', 'completeness_accepted', 2)];
const advised = [...filed, step('co_construction', 'proposed', 3), step('in_committee', 'advice_given', 4)];
const stagesOf = (state, steps, isRenewal = false) =>
  reviewStages(state, steps, isRenewal).map((one) => `${one.state} ${one.at?.getDate() ?? ''}`.trim());

test('a stage that is done has its day, and a dossier that was sent back is under review again', () => {
  const sentBack = [...advised, step('advised', 'sent_back', 5), step('co_construction', 'deposited', 6)];
  assert.deepEqual(stagesOf('advised', advised), ['done 1', 'done 2', 'done 3', 'done 4', 'current']);
  assert.deepEqual(stagesOf('co_construction', sentBack), [
    'done 1',
    'done 2',
    'current',
    'to-come',
    'to-come',
  ]);
  assert.equal(stagesOf('suspended', [...advised, step('advised', 'labelled', 5)]).at(-1), 'done 5');
});

test('a refusal or a withdrawal stops its stage, and a granted renewal skips those that were left', () => {
  assert.equal(stagesOf('refused', [...advised, step('advised', 'refused', 5)]).at(-1), 'stopped 5');
  const ended = (event) => [...filed, step('co_construction', event, 7)];
  assert.deepEqual(stagesOf('abandoned', ended('withdrawn')).slice(2), ['stopped 7', 'to-come', 'to-come']);
  assert.deepEqual(stagesOf('closed', ended('closed'), true), ['done 1', 'done 2', 'done 7']);
});
