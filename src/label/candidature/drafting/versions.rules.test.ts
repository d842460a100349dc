import assert from 'node:assert/strict';
import { test } from 'node:test';
import { groupRevisions } from './versions.rules.ts';

function listed(...saves: readonly (readonly [minute: number, text: string, by?: string])[]): number[] {
  const revisions = saves.map(([minute, text, editedBy = 'anna'], rank) => ({
    version: rank + 1,
    editedBy,
    editedAt: new Date(minute * 60_000),
    length: text.length,
    hash: text,
  }));
  return groupRevisions(revisions).map((one) => one.version);
}

test('saves make one version until a pause, half an hour or another author', () => {
  assert.deepEqual(listed([0, 'a'], [1, 'ab'], [2, 'ab'], [12, 'abc'], [13, 'abcd', 'bruno']), [5, 4, 3]);
  assert.deepEqual(listed([0, 'a'], [9, 'b'], [18, 'c'], [27, 'd'], [36, 'e']), [5, 4]);
});

test('the text before a large cut or a restoration stays listed', () => {
  assert.deepEqual(listed([0, 'a'.repeat(900)], [1, 'a'.repeat(890)], [2, 'a'.repeat(600)]), [3, 2]);
  assert.deepEqual(listed([0, 'one'], [1, 'two'], [2, 'one']), [3, 2]);
});
