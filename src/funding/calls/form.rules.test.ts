import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formOf } from '#kit/http/form.ts';
import { evaluate } from '#kit/questionnaire/evaluate.ts';
import { documentSlots } from '#kit/questionnaire/files.ts';
import type { CallRules } from '../model/call.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { readCall } from './form.rules.ts';
import { thresholdText } from './threshold.messages.ts';

const text = (fr: string) => ({ fr, en: fr });
const stored = {
  questions: [
    { key: '1', text: text('Clients'), optional: false },
    { key: '3', text: text('Marché'), optional: true },
  ],
  documents: [{ key: '1', text: text('Kbis'), optional: false }],
} as unknown as CallRules;

test('a call stored with rows keeps its keys, its field names and its slots', () => {
  const { answers, faults } = evaluate(
    questionnaireOf(stored),
    { reply3: 'Les ports' },
    { lang: 'fr', hasFile: () => false },
  );
  assert.deepEqual(answers, { 3: 'Les ports' });
  assert.deepEqual(
    faults.map((one) => one.code),
    ['REQUIRED', 'DOCUMENT_MISSING'],
  );
  assert.deepEqual(
    documentSlots(questionnaireOf(stored), [{ slot: 'document-7' }, { slot: 'document-1-later' }]).map(
      (one) => one.slot,
    ),
    ['document-1', 'document-other', 'document-7'],
  );
});

test('a call needs no eligibility condition', () => {
  const call = { titleFr: 'A', purpose: 'project', opensOn: '2026-01-01', grant: 'yes', 'track-1-name': 'C' };
  const read = readCall(formOf(new URLSearchParams({ ...call, threshold: '0', operator: 'above' })));
  assert.deepEqual(read.ok && read.value.rules.checklist, []);
});

test('the text of a threshold says whether the amount itself needs an agreement', () => {
  assert.equal(thresholdText({ cents: 2_300_000, operator: 'above' }, 'en'), 'more than €23,000');
  assert.equal(thresholdText({ cents: 2_300_000, operator: 'from' }, 'en'), '€23,000 or more');
});
