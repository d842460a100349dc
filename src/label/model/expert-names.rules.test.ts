import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withoutNames } from './expert-names.rules.ts';

const names = ['Léa Martin', 'Jean-Noël Le Gall', 'ana', 'paul.roy', '', '–'];

test('a name is masked whatever its case, accents, order or spacing', () => {
  for (const name of [
    ...['Léa Martin', 'LEA MARTIN', 'Martin Léa', 'Léa\u00a0\nMartin', 'Mme Martin', 'L. Martin'],
    ...['Jean Noel Le Gall', 'M. Le Gall', 'Le Gall, Jean-Noël', 'Ana', 'Paul Roy'],
  ])
    assert.equal(withoutNames(`Très étayé, selon ${name}.`, names), 'Très étayé, selon […].', name);
});

test('words and places that only resemble a name are left as typed', () => {
  const text = 'L’analyse de Saint-Martin et de la Martinique, de\u0301ja\u0300 lue.';
  assert.equal(withoutNames(text, names), text);
  assert.equal(withoutNames(text, []), text);
});
