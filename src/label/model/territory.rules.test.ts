import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readTerritories, sharedCommunes } from './territory.rules.ts';

const codes = (text: string) => {
  const read = readTerritories(text);
  return read.ok ? read.value.map((one) => one.code) : read.refusals.map((one) => `? ${one.typed}`);
};

test('a territory is read by its code or by its name, and what lies within another is dropped', () => {
  const cases: readonly [string, readonly string[]][] = [
    ['38185', ['38185']],
    ['200 040 715', ['200040715']],
    ['200040715, 38185', ['200040715']],
    ['38\n200040715', ['38']],
    ['Grenoble-Alpes-Métropole ; 38', ['38']],
    ['grenoble', ['38185']],
    ['Saint-Étienne', ['42218']],
    ['st etienne', ['42218']],
    ['Boulogne-sur-Mer', ['62160']],
    ['2a, 2A004', ['2A']],
    ['99999, Nulle-Part', ['? 99999', '? Nulle-Part']],
    ['', []],
  ];
  for (const [text, expected] of cases) assert.deepEqual(codes(text), expected, text);
});

test('a name that several territories bear is not guessed', () => {
  const read = readTerritories('Saint-Denis');
  assert.ok(!read.ok);
  assert.ok((read.refusals[0]?.choices.length ?? 0) > 1);
});

test('territories overlap by the communes they share, whatever the kind of code (LBL-13)', () => {
  assert.equal(sharedCommunes(['200040715'], ['38']).length, 49);
  assert.deepEqual(sharedCommunes(['38185'], ['200040715']), ['38185']);
  assert.deepEqual(sharedCommunes(['38185'], ['69123']), []);
  assert.deepEqual(sharedCommunes([], ['38']), []);
});
