import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ownerAnswer } from './owners.rules.ts';

test('a name that may be the council’s is asked about, and never assumed', () => {
  const note = { council: 'Grenoble-Alpes Métropole', owners: [] };
  const expected = {
    'GRENOBLE ALPES METROPOLE': 'same',
    'La Métro': 'doubtful',
    GAM: 'doubtful',
    'Métropole de Grenoble': 'doubtful',
    'Métropole de Lyon': 'unlikely',
    'CCI de Grenoble': 'unlikely',
    'Département de l’Isère': 'no',
  };
  for (const [owner, answer] of Object.entries(expected))
    assert.equal(ownerAnswer(note, owner, ['Département de l’Isère']), answer, owner);
});
