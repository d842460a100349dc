import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from './read-imports.ts';

const page = 'docs/reference/identifiers.md';
const identifier = '(CHP|CRD|FND|GRE|JRY|LBL)-[0-9]+|[FJ][0-9]+\\.[0-9]+';

test('every identifier cited in the repository has its line in the reference', () => {
  const rows = readFileSync(join(root, page), 'utf8').matchAll(/^\| `([^`]+)` \| \S.* \|$/gm);
  const defined = new Set([...rows].map(([, name]) => name));
  const cited = execFileSync('git', ['grep', '-InowE', identifier], { cwd: root, encoding: 'utf8' })
    .trim()
    .split('\n');
  assert.ok(
    cited.some((place) => place.startsWith('migrations/')),
    'the citations were found',
  );
  assert.deepEqual(
    cited.filter((place) => !defined.has(place.split(':').at(-1))),
    [],
    `give the reason in words, or add a line to ${page}`,
  );
});
