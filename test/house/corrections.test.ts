import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8');

test('every address in the table of corrections is a POST route of the site map', () => {
  const posted = new Set([...read('./site-map.txt').matchAll(/^POST (\S+)/gm)].map((match) => match[1]));
  const rows = read('../../docs/reference/corrections.md')
    .split('\n')
    .filter((line) => line.startsWith('|'));
  const cited = [...rows.join('\n').matchAll(/`(\/[^`]*)`/g)].map((match) => match[1]);
  assert.ok(cited.length > 40);
  assert.deepEqual(
    cited.filter((path) => !posted.has(path)),
    [],
  );
});
