// A check that cannot run is reported as skipped.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { globSync } from 'tinyglobby';
import { filesOf, nodeAlone, root, select } from '../kinds.ts';
import { isSkippedByHelpers } from '../node-alone.ts';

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

test('CI’s core runs the files that use a program or a font again with Node alone', () => {
  const files = filesOf(nodeAlone);
  for (const args of [['--all'], ['--rest', '--share']])
    assert.deepEqual(select(args, root).files.get(nodeAlone), files);
  assert.ok(!nodeAlone.queued);
  const whole = files.filter((file) => !isSkippedByHelpers(file));
  for (const file of ['kit/pdf/letterhead', 'kit/lists/export'])
    assert.ok(whole.includes(`src/${file}.test.ts`), file);
  for (const file of ['council/convocations/convocation', 'app/api/v1/daily'])
    assert.ok(files.includes(`src/${file}.story.test.ts`), file);
  assert.ok(!files.includes('src/outreach/hubs/hubs.story.test.ts'));
});
