import assert from 'node:assert/strict';
import { test } from 'node:test';
import { comparedFigures, sideOfMedian } from './figures.rules.ts';

const indicators = ['blank', 'raised'].map((key) => ({ key, name: key, criterion: 'C1' }));
const dossier = (value, unit = 'M€') => ({
  means: null,
  figures: [
    {
      indicator: 'raised',
      figure: value === undefined ? { blank: 'Inconnu' } : { given: { value, unit: { fr: unit } } },
    },
  ],
});

test('a median counts zero, and leaves out blanks, texts and other units', () => {
  const others = [dossier(0), dossier(10), dossier(undefined), dossier(null), dossier(900, 'k€')];
  const [raised, blank] = comparedFigures(indicators, dossier(61), others);
  assert.deepEqual([raised.own.value, raised.others], [61, { median: 5, count: 2 }]);
  assert.deepEqual([blank.own, blank.others], [null, null]);
  assert.equal(comparedFigures(indicators, dossier(61), [])[0].others, null);
});

test('a lower bound is never said to be below the median', () => {
  const sides = (precision) => [4, 5, 6].map((value) => sideOfMedian({ value, precision }, 5));
  assert.deepEqual(sides('exact'), ['below', 'level', 'above']);
  assert.deepEqual(sides('more_than'), [null, null, 'above']);
});
