import assert from 'node:assert/strict';
import { test } from 'node:test';
import { matching } from './companies.rules.ts';

test('a champion is found by its sectors and its pitch, in either language', () => {
  const row = {
    name: 'Alpha',
    commune: 'Brest',
    sectors: ['health'],
    champion: { pitch: { fr: 'Robots de chirurgie', en: '' } },
  };
  const count = (q: string) =>
    matching([{ main: row, listings: [row] }], { q, domain: '', territory: '', commune: '' }).full.length;
  assert.deepEqual(['santé', 'health brest', 'robotics', 'energy'].map(count), [1, 1, 1, 0]);
});
