import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyAfter, separateMax, splitSelection } from './decision.rules.ts';

test('a short selection is decided item by item, a long one by group', () => {
  const sizes = (count: number, groupOf?: (row: number) => string) =>
    splitSelection([...Array(count).keys()], groupOf).map((group) => group.length);
  const parity = (row: number) => String(row % 2);
  assert.deepEqual(sizes(separateMax, parity), Array(separateMax).fill(1));
  assert.deepEqual(sizes(21, parity), [11, 10]);
  assert.deepEqual(sizes(21), Array(21).fill(1));
});

test('the following item opens next, or the previous one at the end', () => {
  assert.deepEqual(
    [keyAfter(['a', 'b', 'c'], 'b'), keyAfter(['a', 'b'], 'b'), keyAfter(['a'], 'a')],
    ['c', 'a', null],
  );
});
