import assert from 'node:assert/strict';
import { test } from 'node:test';
import { countUnder, flattenedParts, type Part } from './parts.rules.ts';

test('a part loses a heading’s level only where its answer gets more than two', () => {
  const parts = ['# A', '## B', '### C'].map(
    (heading): Part => ({ kind: 'written', title: heading, heading, text: '', question: null, parent: null }),
  );
  assert.deepEqual(flattenedParts(parts, ['one', 'one', 'one']), [parts[2]]);
  assert.deepEqual(flattenedParts(parts, ['one', 'two', 'two']), []);
});

test('a chapter counts the parts under it, at any depth', () => {
  const parts = [null, 0, 1, 0, null].map(
    (parent): Part => ({ kind: 'written', title: '', heading: '', text: '', question: null, parent }),
  );
  assert.deepEqual(
    parts.map((_, rank) => countUnder(parts, rank)),
    [3, 1, 0, 0, 0],
  );
});
