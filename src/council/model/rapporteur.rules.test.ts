import assert from 'node:assert/strict';
import { test } from 'node:test';
import { namesMember } from './rapporteur.rules.ts';

test('a rapporteur is recognised however the name is typed', () => {
  const same = [
    'Hélène Le Goff',
    'LE GOFF Helene',
    'Mme Le Goff',
    'H. Le Goff, vice-présidente',
    'La vice-présidente Hélène Le Goff',
  ];
  for (const typed of same) assert.ok(namesMember(typed, 'Hélène Le Goff'), typed);
  for (const typed of ['Yann Le Goff', 'Y. Le Goff', 'Hélène Martin', 'Mme', 'Le président', ''])
    assert.ok(!namesMember(typed, 'Hélène Le Goff'), typed);
  assert.ok(!namesMember('Membre 1', 'Membre 12'));
});
