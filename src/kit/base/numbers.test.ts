import assert from 'node:assert/strict';
import { test } from 'node:test';
import { roundedPercent } from './numbers.ts';

test('a percentage is rounded to the nearest, but never up to the whole or down to nothing', () => {
  assert.deepEqual(
    [0, 0.0001, 0.263999, 0.2635, 0.9999, 1, 1.2].map((share) => roundedPercent(share, 1)),
    [0, 0.1, 26.4, 26.4, 99.9, 100, 120],
  );
});
