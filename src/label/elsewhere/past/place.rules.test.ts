import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readLabelPlace } from './place.rules.ts';

const cases: readonly (readonly [city: string, country: string, place: string | null])[] = [
  ['Rennes', 'France', '35'],
  ['Rennes, France', '', '35'],
  ['Rennes Métropole', '', '35'],
  ['Brest, Lannion', 'FR', '22 29'],
  ['Saint-Denis', 'La Réunion', '974'],
  ['Saint-Denis 93200', '', '93'],
  ['Nouméa', 'Nouvelle-Calédonie', '988'],
  ['Denver', 'États-Unis', 'Denver US'],
  ['Denver', 'USA', 'Denver US'],
  ['Denver, United States', '', 'Denver US'],
  ['San Francisco, CA', '', 'San Francisco US'],
  ['Montréal, CA', '', 'Montréal CA'],
  ['Valence', 'Espagne', 'Valence ES'],
  ['', 'France', ''],
  ['', 'Japon', null],
  ['Saint-Denis', 'France', null],
  ['Rennes', 'Syldavie', null],
];

test('a place gives its departments or its city abroad, and a doubtful one gives nothing', () => {
  const read = cases.map(([city, country]) => {
    const place = readLabelPlace(city, country);
    const parts = place?.abroad ? [place.abroad.city, place.abroad.country] : place?.departments;
    return [city, country, parts?.join(' ') ?? null];
  });
  assert.deepEqual(read, cases);
});
