import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formContent } from '#kit/fields/field-form.ts';
import { readValues } from '#kit/fields/submitted.ts';
import { asTexts } from '#kit/forms/form-spec.ts';
import { formOf } from '#kit/http/form.ts';
import { settingsOf, typedSettings } from '../panels/settings.rules.ts';
import { settingsField } from './fields.component.ts';

function read(answers, before = null) {
  const form = formOf(new URLSearchParams({ scaleMin: '0', scaleMax: '5', sharing: 'all', ...answers }));
  return readValues(settingsField(before), { form, lang: 'fr', today: '2026-06-01' });
}

test('a post may have more criteria than the page offers, and the form shows them all again', async () => {
  const names = Array.from({ length: 40 }, (_, index) => [`criterion-${index + 1}-name`, `Critère ${index}`]);
  const posted = await read(Object.fromEntries(names));
  const stored = { ...settingsOf(posted.value, null), dueOn: '2026-01-01' };
  assert.equal(stored.grid.criteria.length, 40);
  const { saved } = formContent(settingsField(stored), { saved: typedSettings(stored) }, 'fr');
  assert.deepEqual(settingsOf((await read(asTexts(saved), stored)).value, stored), stored);
});

test('every fault of the settings comes at once, under its posted name', async () => {
  const { refusals } = await read({ scaleMin: '1', scaleMax: '1', sharing: 'spread', dueOn: '2026-01-01' });
  assert.deepEqual(Object.fromEntries(refusals.map(({ field, code }) => [field, code])), {
    'criterion-1-name': 'REQUIRED',
    scaleMax: 'COUNT_INVALID',
    readers: 'REQUIRED',
    dueOn: 'DUE_PAST',
  });
});

test('pass marks are on the scale, and a blank removes them', async () => {
  const name = { 'criterion-1-name': 'Impact' };
  const marks = { ...name, passMark: '2,5', passRule: 'exceed', 'criterion-1-passMark': '2' };
  const stored = settingsOf((await read(marks)).value, null);
  const gridAfter = async (answers) => settingsOf((await read(answers, stored)).value, stored).grid;
  assert.partialDeepStrictEqual(stored.grid, {
    passMark: 2.5,
    mustExceed: true,
    criteria: [{ passMark: 2 }],
  });
  assert.doesNotMatch(
    JSON.stringify(await gridAfter({ ...name, passMark: '', 'criterion-1-passMark': '' })),
    /passMark/,
  );
  const { refusals } = await read({ ...marks, passMark: '5', 'criterion-1-passMark': '6' });
  assert.deepEqual(Object.fromEntries(refusals.map(({ field, code }) => [field, code])), {
    passMark: 'PASS_MARK_UNREACHABLE',
    'criterion-1-passMark': 'PASS_MARK_INVALID',
  });
});
