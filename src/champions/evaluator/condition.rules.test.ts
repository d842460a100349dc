import assert from 'node:assert/strict';
import { test } from 'node:test';
import { evaluate, type Operator, ranges } from './condition.rules.ts';

test('a range decides a comparison when all its values agree', () => {
  const results = (op: Operator, high: string | null) =>
    ['9', '10', '15', '19', '20'].map((value) =>
      evaluate({ fact: 'headcount', op, value }, { [ranges]: new Map([['headcount', { low: '10', high }]]) }),
    );
  assert.deepEqual(results('>=', '19'), [true, true, null, null, false]);
  assert.deepEqual(results('>', '19'), [true, null, null, false, false]);
  assert.deepEqual(results('<=', '19'), [false, null, null, true, true]);
  assert.deepEqual(results('<', '19'), [false, false, null, null, true]);
  assert.deepEqual(results('=', '19'), [false, null, null, null, false]);
  assert.deepEqual(results('>=', null), [true, true, null, null, null]);
  assert.deepEqual(results('<=', null), [false, null, null, null, null]);
});
