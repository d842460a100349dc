import assert from 'node:assert/strict';
import { test } from 'node:test';
import { partWidths } from './part-widths.ts';

test('parts fill the bar in proportion, and follow each other', () => {
  assert.deepEqual(partWidths([30, 0, 10]), [
    { x: 0, width: 75 },
    { x: 75, width: 0 },
    { x: 75, width: 25 },
  ]);
});

test('a very small part is still drawn, and nothing is drawn for zero or less', () => {
  const widths = (values) => partWidths(values).map(({ width }) => width);
  assert.deepEqual(widths([1, 1e9]), [0.99, 99.01]);
  assert.deepEqual(widths([12, -2]), [100, 0]);
  assert.deepEqual(widths([0, 0]), [0, 0]);
});
