import assert from 'node:assert/strict';
import { test } from 'node:test';
import { counted, de, que } from './grammar.ts';

test('zero is singular in French and plural in English', () => {
  assert.deepEqual(
    [0, 1, 2].map((count) => counted(count, 'fr', 'journal', 'journaux')),
    ['0 journal', '1 journal', '2 journaux'],
  );
  assert.deepEqual(
    ['1', '1,200'].map((count) => counted(count, 'en', 'award')),
    ['1 award', '1,200 awards'],
  );
  assert.deepEqual(
    [0, 1, 1200].map((count) => counted(count, 'en', 'award')),
    ['0 awards', '1 award', '1,200 awards'],
  );
});

test('« de » and « que » are elided before a vowel', () => {
  assert.deepEqual(['Accélérateur', 'Échirolles', 'Grenoble'].map(de), [
    'd’Accélérateur',
    'd’Échirolles',
    'de Grenoble',
  ]);
  assert.deepEqual(['Anna', 'Bruno'].map(que), ['qu’Anna', 'que Bruno']);
});
