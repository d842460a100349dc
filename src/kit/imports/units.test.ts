import assert from 'node:assert/strict';
import { test } from 'node:test';
import { columnUnit } from './units.ts';

test('a sheet named by a letter alone leaves the unit to be asked', () => {
  const head = [
    { line: 1, cells: ['Nom', 'Cotisation'] },
    { line: 2, cells: ['Algolab', '200'] },
  ];
  const powerIn = (name: string) => columnUnit({ name, rowCount: 2, head }, 1, 1, true).power;
  assert.deepEqual(['M', 'k', 'M€', 'En milliers', 'Membres'].map(powerIn), [null, null, 6, 3, undefined]);
});
