import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chosenStoryFiles } from '../chosen-stories.ts';
import { filesOf, stories } from '../kinds.ts';

test('`npm test` has stories of every module, and each chosen file exists', () => {
  const files = filesOf(stories).filter((file) => file.startsWith('src/'));
  const modulesOf = (some: readonly string[]) => new Set(some.map((file) => file.split('/')[1]));
  assert.deepEqual(
    chosenStoryFiles.filter((file) => !files.includes(file)),
    [],
  );
  assert.deepEqual(modulesOf(chosenStoryFiles), modulesOf(files));
});
