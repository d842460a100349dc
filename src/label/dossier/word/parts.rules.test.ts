import assert from 'node:assert/strict';
import { test } from 'node:test';
import { flattenedParts, type Part } from './parts.rules.ts';

test('a part loses a heading’s level only where its answer gets more than two', () => {
  const parts = ['# A', '## B', '### C'].map(
    (heading): Part => ({ kind: 'written', title: heading, heading, text: '', question: null, parent: null }),
  );
  assert.deepEqual(flattenedParts(parts, ['one', 'one', 'one']), [parts[2]]);
  assert.deepEqual(flattenedParts(parts, ['one', 'two', 'two']), []);
});
