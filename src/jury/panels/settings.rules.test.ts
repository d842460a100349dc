import assert from 'node:assert/strict';
import { test } from 'node:test';
import { criteriaFaults, criterionRows, type Settings, settingsOf, typedSettings } from './settings.rules.ts';

/** Each row is `name:weight`. */
function criteriaIn(rows: readonly string[]) {
  return rows.map((row, index) => {
    const [name = '', weight = ''] = row.split(':');
    return { rank: index + 1, name, weight, guidance: '' };
  });
}

function faults(rows: readonly string[], before: Settings | null = null) {
  return criteriaFaults(criteriaIn(rows), before).map((one) => `${one.field} ${one.code}`);
}

function saved(rows: readonly string[], before: Settings | null = null): Settings {
  assert.deepEqual(faults(rows, before), []);
  return settingsOf({ ...typedSettings(null), criteria: criteriaIn(rows) }, before);
}

const keys = ({ grid }: Settings): string =>
  grid.criteria.map((one) => `${one.isRemoved ? '-' : ''}${one.key} ${one.name} ${one.weight}`).join(', ');

test('weights are numbers or percentages, given for all criteria or for none', () => {
  assert.equal(keys(saved(['A:30 %', 'B:2,5'])), 'C1 A 30, C2 B 2.5');
  assert.equal(keys(saved(['A', 'B'])), 'C1 A 1, C2 B 1');
  assert.deepEqual(faults(['Équipe:2', 'B', 'equipe:-1']), [
    'criterion-2-weight WEIGHT_INVALID',
    'criterion-3-name CRITERION_TWICE',
    'criterion-3-weight WEIGHT_INVALID',
  ]);
});

test('scores follow a criterion that is renamed, moved or restored, and never pass to a new one', () => {
  const first = saved(['A:1', 'B:2']);
  assert.equal(keys(saved(['Z:1', 'B:2'], first)), 'C1 Z 1, C2 B 2');
  assert.equal(keys(saved(['N:1', 'B:2', 'A:1'], first)), 'C3 N 1, C2 B 2, C1 A 1');
  const without = saved(['A:1', ':2'], first);
  assert.equal(keys(without), 'C1 A 1, -C2 B 2');
  assert.equal(keys(saved(['A:1', 'N:1'], without)), 'C1 A 1, C3 N 1, -C2 B 2');
  assert.equal(keys(saved(['A:1', 'B:4'], without)), 'C1 A 1, C2 B 4');
  assert.deepEqual(faults([':1', ':2'], first), ['criterion-1-name REQUIRED']);
  assert.deepEqual(faults([''], first), ['criterion-1-name REQUIRED']);
});

test('a jury keeps forty criteria, and its form offers rows for more', () => {
  const settings = saved(Array.from({ length: 40 }, (_, rank) => `Critère ${rank + 1}`));
  assert.partialDeepStrictEqual(settings.grid.criteria.at(-1), { key: 'C40', name: 'Critère 40' });
  assert.deepEqual([criterionRows(null), criterionRows(settings)], [30, 70]);
});

test('a weight may be zero, but not all of them', () => {
  assert.equal(keys(saved(['A:3', 'B:0'])), 'C1 A 3, C2 B 0');
  assert.deepEqual(faults(['A:0', 'B:0 %']), ['criterion-1-weight WEIGHT_INVALID']);
});
