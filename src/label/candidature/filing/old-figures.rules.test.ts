import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isOldFigure, newerFigures } from './old-figures.rules.ts';

const of = (asOf: string | null, value = 100): Parameters<typeof isOldFigure>[0] => ({
  asOf,
  value,
  text: null,
});

test('a figure is old two years after the end of its period, or once it was presented', () => {
  assert.equal(isOldFigure(of('2028'), [], '2030-12-31'), false);
  assert.equal(isOldFigure(of('2028'), [], '2031-01-01'), true);
  assert.equal(isOldFigure(of('2030'), [of('2030')], '2031-01-01'), true);
  assert.equal(isOldFigure(of('2030'), [of('2026')], '2031-01-01'), false);
  assert.equal(isOldFigure(of(null), [of(null)], '2031-01-01'), true);
});

test('only figures of the latest date are offered, and never an undated one', () => {
  const rivals = [of('2030', 1), of('2030', 2)];
  assert.deepEqual(newerFigures(of('2026'), [of('2028'), ...rivals, of(null)]), rivals);
  assert.deepEqual(newerFigures(of('2030'), rivals), []);
  assert.deepEqual(newerFigures(of(null), [of(null, 5)]), []);
});
