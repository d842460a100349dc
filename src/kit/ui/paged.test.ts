import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pagesShown } from './paged.tsx';

test('page numbers: first, last, neighbours, and where numbers are skipped', () => {
  assert.deepEqual(pagesShown(1, 1), [1]);
  assert.deepEqual(pagesShown(2, 3), [1, 2, 3]);
  assert.deepEqual(pagesShown(5, 9), [1, null, 4, 5, 6, null, 9]);
  assert.deepEqual(pagesShown(12, 9), [1, null, 9]);
});
