import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { globSync } from 'tinyglobby';

test('no text of the label or of a guide has a word that stopped newcomers', () => {
  const files = globSync(['src/label/**/*messages.ts', 'docs/guides/{office,territory}.*.md']);
  assert.ok(files.length > 0);
  const jargon =
    /co-construction|canonique|canonical|coût total|total cost|raisons des blancs|remise? en jeu|\ben audit/i;
  assert.deepEqual(
    files.filter((path) => jargon.test(readFileSync(path, 'utf8'))),
    [],
  );
});
