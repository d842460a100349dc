import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { projectFiles } from './project-files.ts';
import { root } from './read-imports.ts';

const page = 'src/identifiers.md';
const identifier = /\b((CHP|CRD|FND|GRE|JRY|LBL)-\d+|[FJ]\d+\.\d+)\b/g;

function citationsIn(file: string): string[] {
  const bytes = readFileSync(join(root, file));
  const isBinary = bytes.subarray(0, 8000).includes(0);
  return isBinary ? [] : (bytes.toString('latin1').match(identifier) ?? []).map((name) => `${file}:${name}`);
}

test('every identifier cited in the repository has its line in the reference', () => {
  const rows = readFileSync(join(root, page), 'utf8').matchAll(/^\| `([^`]+)` \| \S.* \|$/gm);
  const defined = new Set([...rows].map(([, name]) => name));
  const cited = projectFiles.flatMap(citationsIn);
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
