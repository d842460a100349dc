import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { evaluate } from '#kit/questionnaire/evaluate.ts';
import {
  itemField,
  keepsAnswers,
  ownTexts,
  questionnaireOfRows,
  rowItem,
  valuesOf,
} from './own-questions.rules.ts';
import { type Campaign, figureFields } from './questions.rules.ts';

const choices = [{ code: 'choice_1', name: 'Amorçage', removed: false }];
const stage = { key: 'question_3', label: 'Stade', type: 'choice', choices } as const;
const since = { key: 'question_5', label: 'Depuis', type: 'date', choices: [] } as const;
const stored = questionnaireOfRows([stage, since]);
const reread = (asked: Questionnaire, values: Record<string, string>) =>
  valuesOf(asked, evaluate(asked, ownTexts(asked, values, 'fr'), { lang: 'fr' }).answers);

test('answers stored under row numbers come back whole from the form', () => {
  const values = { question_3: 'choice_1', question_5: '2019' };
  assert.deepEqual(reread(stored, values), values);
});

test('a table is one value, shown in words', () => {
  const table = {
    kind: 'rows' as const,
    key: '13',
    label: { fr: 'Sites', en: 'Sites' },
    required: false,
    columns: [rowItem(stage)],
  };
  const question_13 = JSON.stringify({ rows: [{ key: '1', cells: { 3: 'choice_1' } }] });
  assert.deepEqual(reread({ ...stored, items: [table] }, { question_13 }), { question_13 });
  assert.equal(itemField(table).show(question_13, 'fr'), 'Amorçage');
});

test('an answered question may be reworded, but keeps its type and choices', () => {
  const keeps = (...rows: Parameters<typeof questionnaireOfRows>[0]) =>
    keepsAnswers(stored, questionnaireOfRows(rows));
  assert.equal(keeps(since, { ...stage, label: 'Maturité' }), true);
  assert.equal(keeps(stage), false);
  assert.equal(keeps(stage, { ...since, type: 'text' }), false);
  assert.equal(keeps({ ...stage, choices: [] }, since), false);
});

test('a comma groups the thousands of an amount in English only', () => {
  const turnover = figureFields({ year: 2026 } as Campaign).find((one) => one.key === 'turnover');
  const asked = { ...stored, items: [{ ...rowItem(since), type: 'amount' as const }] };
  for (const [text, lang, cents] of [
    ['300,000', 'en', '30000000'],
    ['€ 1,200', 'en', '120000'],
    ['300,50', 'en', '30050'],
    ['0,125', 'en', null],
    ['300.000', 'en', null],
    ['300,000', 'fr', null],
  ] as const) {
    const read = turnover?.parseAnswer(text, lang);
    assert.equal(read?.ok ? read.value : null, cents, text);
    assert.equal(evaluate(asked, { reply5: text }, { lang }).answers['5'] ?? null, cents, text);
  }
});
