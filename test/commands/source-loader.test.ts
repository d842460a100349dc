import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { forgetChanged, importSource } from '../../bin/source-loader.mjs';
import { filesFolder } from '../harness/files-folder.ts';

test('a saved file and its importers run again, even after an error, and the other files keep their state', async () => {
  const folder = filesFolder();
  const [main, word, kept] = ['main', 'word', 'kept'].map((name) => join(folder, `${name}.ts`));
  writeFileSync(kept, 'export const seen: string[] = [];');
  writeFileSync(main, `import { seen } from './kept.ts'; import { word } from './word.ts'; seen.push(word);`);
  const save = (text: string) => {
    writeFileSync(word, text);
    assert.equal(forgetChanged({ kept }), true);
    return importSource(main);
  };
  await save(`export const word = 'one';`);
  await assert.rejects(save('export const ('), /word\.ts:1/);
  await assert.rejects(save('export const other = 1;'), /export named 'word'/);
  await assert.rejects(save(`import './absent.ts';`), /absent\.ts, imported by .*word\.ts/);
  await assert.rejects(save(`export const word = ''; throw Error('planted');`), /planted/);
  await save(`export const word = 'three';`);
  assert.deepEqual((await importSource(kept)).seen, ['one', 'three']);

  writeFileSync(kept, 'export const seen = [];');
  assert.equal(forgetChanged({ kept }), false);
});
