import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { moduleOf } from './measure-house.ts';
import { readSources } from './read-imports.ts';

const readsByHand =
  /\bFormReader\b|\breadForm\b|\.form\(\)|\b(form|posted)\.(text|all|values)\b|import \{[^}]*\b(?<!type )(actScreens|declareForm)\b/;

const readers = Map.groupBy(
  readSources().filter(({ path }) => ![null, 'kit'].includes(moduleOf(path))),
  ({ path }) => moduleOf(path),
);

for (const [module, files] of readers)
  test(`${module}: forms are declared by their fields, but for the listed files`, () => {
    const list = new URL(`./hand-read-forms/${module}.txt`, import.meta.url);
    const listed = existsSync(list) ? readFileSync(list, 'utf8').split('\n').filter(Boolean) : [];
    const found = files.filter(({ text }) => readsByHand.test(text)).map(({ path }) => path);
    assert.deepEqual(
      found.filter((path) => !listed.includes(path)),
      [],
      'see docs/reference/forms.md',
    );
    const stillByHand = listed.filter((path) => found.includes(path));
    if (!process.env['TOTEM_ACCEPT'])
      assert.deepEqual(listed, stillByHand, 'TOTEM_ACCEPT=1 shortens the list');
    else if (stillByHand.length > 0) writeFileSync(list, `${stillByHand.join('\n')}\n`);
    else rmSync(list, { force: true });
  });
