import assert from 'node:assert/strict';
import { test } from 'node:test';
import { labelExcess } from './label-limit.rules.ts';

test('the excess counts the labels already granted, and the last place may be filled', () => {
  const cases = [
    [0, 2, 0],
    [0, 3, 1],
    [1, 1, 0],
    [2, 1, 1],
    [3, 0, 1],
  ] as const;
  for (const [granted, more, excess] of cases)
    assert.equal(labelExcess({ maximum: 2, granted }, more), excess, `${granted} + ${more}`);
});
