// A check that cannot run is reported as skipped.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { globSync } from 'tinyglobby';
import { nodeAlone, root } from '../kinds.ts';
import { select } from '../selection.ts';

const texts = globSync(['src/**/*.test.ts', 'test/*/**/*.ts'], { cwd: root })
  .filter((file) => !/^test\/(harness\/pdf-text|house\/skips\.test)\.ts$/.test(file))
  .map((file) => ({ file, text: readFileSync(join(root, file), 'utf8') }));

test('no test leaves a check out in silence when a program or a font is missing', () => {
  const branch = /if \(!?without[A-Z]\w*\)(?! (return )?t(est|\.skip)\()|without(Pdftotext|DejaVu) \?/;
  assert.deepEqual(
    texts.filter(({ text }) => branch.test(text)).map(({ file }) => file),
    [],
    'use canCheck or canReadPdf, or the skip option',
  );
});

test('a test that reads a PDF’s text outside a story can be skipped', () => {
  const unguarded = texts
    .filter(({ file }) => file.endsWith('.test.ts') && !/\.story\.|^test\/stories\//.test(file))
    .filter(({ text }) => /\bpdfText\(/.test(text) && !/withoutPdftotext|canReadPdf/.test(text));
  assert.deepEqual(
    unguarded.map(({ file }) => file),
    [],
  );
});

test('CI runs the files of `npm test` that use a program or a font again with Node alone', () => {
  const files = select('rest', [nodeAlone.name], root).map(({ file }) => file);
  for (const file of ['kit/pdf/letterhead', 'kit/lists/export', 'label/examination/decisions/decision.story'])
    assert.ok(files.includes(`src/${file}.test.ts`), file);
  assert.ok(!files.includes('src/kit/base/money.test.ts'));
});
