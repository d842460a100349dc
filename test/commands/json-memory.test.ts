import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { beforeScript, builtUrl } from '../harness/built.ts';

test('dossier files full of objects or brackets are refused within a heap of 256 MB', async () => {
  const script = `import(process.argv[1]).then(({ readSignedFile }) => {
    const objects = (count) => '{"kind":"totem-dossier","signature":"x","keys":[' + '{},'.repeat(count) + '{}]}';
    const texts = [objects(1_600_000), '['.repeat(5e6) + ']'.repeat(5e6), objects(149_000)];
    console.log(texts.map((text) => readSignedFile(Buffer.from(text), null).refusals[0].code).join(' '));
  });`;
  const reader = await builtUrl(
    new URL('../../src/label/elsewhere/import/signed-file.rules.ts', import.meta.url),
  );
  const codes = execFileSync(process.execPath, [
    ...beforeScript,
    '--max-old-space-size=256',
    '-e',
    script,
    reader,
  ]);
  assert.equal(String(codes).trim(), 'TOO_MANY_VALUES TOO_MANY_VALUES ALTERED');
});
