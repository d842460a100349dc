import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sharedTexts } from './letters.rules.ts';

test('a text is shared if it differs only by spaces, or by the organisation’s name', () => {
  const letters = [
    { structureName: 'Armor', body: 'Nous soutenons Armor.' },
    { structureName: 'Brest', body: 'Nous  soutenons Armor.\n' },
    { structureName: 'Crozon', body: 'Crozon soutient.' },
    { structureName: 'Dinan', body: 'Dinan soutient.' },
    { structureName: 'Erquy', body: 'Erquy soutient, avec 5 000 €.' },
    { structureName: 'Fougères', body: 'Jointe.', fileSha256: 'a' },
    { structureName: 'Guingamp', body: 'Jointe.', fileSha256: 'a' },
  ];
  assert.deepEqual(
    sharedTexts(letters, '[nom]').map((one) => [one.text, ...one.letters.map((each) => each.structureName)]),
    [
      ['Nous soutenons Armor.', 'Armor', 'Brest'],
      ['[nom] soutient.', 'Crozon', 'Dinan'],
    ],
  );
});
