import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Ring } from './contours.rules.ts';
import { boundsOf, ringsWithin } from './geometry.rules.ts';

test('clipping across a bay gives two pieces of land, with nothing between them', () => {
  const xs = [0, 3, 3, 2, 2, 1, 1, 0, 0];
  const ys = [0, 0, 3, 3, 1, 1, 3, 3, 0];
  const horseshoe: Ring = xs.map((x, rank) => [x, ys[rank] ?? 0]);
  assert.deepEqual(ringsWithin([horseshoe], [-1, 2, 4, 4]).map(boundsOf), [
    [2, 2, 3, 3],
    [0, 2, 1, 3],
  ]);
  assert.deepEqual(ringsWithin([horseshoe], [-1, -1, 4, 2]).map(boundsOf), [[0, 0, 3, 2]]);
  assert.deepEqual(ringsWithin([horseshoe], [5, 5, 6, 6]), []);
});
