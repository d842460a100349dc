import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isNotName } from './not-names.rules.ts';

test('headlines, codes and occupations are not names', () => {
  for (const text of [
    'Boîtalu lève 2 millions d’euros',
    'Orvalys : 5 M€ pour ses capteurs',
    'Orvalys raises seed round',
    'Orvalys invente la lettre sonore',
    'Orvalys s’étend en Espagne',
    'UMR 5216',
    'UMR_S 9901',
    'c4ca4238a0',
    'En recherche d’emploi',
  ])
    assert.equal(isNotName(text), true, text);
  for (const name of [
    'Gare ta Trottinette',
    'Groupe scolaire les Tilleuls',
    'Ligue contre le bruit',
    'Institut de recherche pour le climat',
    'Orvalys Grand Est',
    'Lance Optique Alpes',
    'Station 2030',
    'Freelance Alpes',
  ])
    assert.equal(isNotName(name), false, name);
});
