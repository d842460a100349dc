import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readAddresses } from './addresses.rules.ts';

const cases: readonly (readonly [pasted: string, people: string, invalid?: string])[] = [
  ['a@x.fr, B@X.fr; c@x.fr d@x.fr\te@x.fr\r\nf@x.fr.', 'a@x.fr|b@x.fr|c@x.fr|d@x.fr|e@x.fr|f@x.fr'],
  ['Léa Martin <lea@x.fr>, "Dupont, Jean" <j@x.fr>; s@x.fr', 'lea@x.fr Léa Martin|j@x.fr Dupont Jean|s@x.fr'],
  ['a@x.fr, Dupont, Jean <j@x.fr>', 'a@x.fr|j@x.fr Dupont Jean'],
  ['« Léa Martin <lea@x.fr> »', 'lea@x.fr Léa Martin'],
  ['Léa\tMartin\tlea@x.fr\tBanque\nsam@x.fr\tSam Roy', 'lea@x.fr Léa Martin|sam@x.fr Sam Roy'],
  ['a@x.fr (Anne), b@x.fr (Bob)', 'a@x.fr Anne|b@x.fr Bob'],
  ['mailto:a@x.fr et b@x.fr / c@x.fr', 'a@x.fr|b@x.fr|c@x.fr'],
  ["o'neil@x.fr, 'b@x.fr'", "o'neil@x.fr|b@x.fr"],
  ['Léa : lea@x.fr', 'lea@x.fr Léa'],
  ['a@x.fr, jean.x.fr, b@x', 'a@x.fr', 'jean.x.fr|b@x'],
  ['a@x.fr, Jean Dupont, b@x.fr', 'a@x.fr|b@x.fr', 'Jean Dupont'],
  ['a@x.fr, Jean Dupont', 'a@x.fr', 'Jean Dupont'],
  ['Jean Dupont\nLéa <lea>\na@@x.fr', '', 'Jean Dupont|lea|a@@x.fr'],
  ['jean dupont@x.fr', '', 'jean dupont@x.fr'],
];

for (const [pasted, people, invalid = ''] of cases)
  test(`pasted addresses: ${JSON.stringify(pasted)}`, () => {
    const read = readAddresses(pasted);
    assert.equal(read.people.map((one) => `${one.email} ${one.name ?? ''}`.trim()).join('|'), people);
    assert.equal(read.invalid.join('|'), invalid);
  });

test('a duplicate is kept once with its name, and a slip in a common domain is set apart', () => {
  assert.deepEqual(readAddresses('a@x.fr\nAnne <A@x.fr>\nb@gmial.com\nc@x.con'), {
    people: [{ email: 'a@x.fr', name: 'Anne' }],
    duplicates: ['a@x.fr'],
    invalid: [],
    misspelt: ['b@gmial.com', 'c@x.con'],
  });
});
