import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { readPdfFault } from './pdf-fault.ts';

const whole = readFileSync(new URL('../../../example/convention-fictive.pdf', import.meta.url));

async function* chunksOf(bytes, size) {
  for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
}

test('a PDF that is cut short or encrypted is told from a whole one, however it arrives', async () => {
  const after = (text) => Buffer.concat([whole, Buffer.from(text)]);
  for (const [bytes, fault] of [
    [whole, null],
    [after('\0'.repeat(5000)), null],
    [whole.subarray(0, 300), 'pdfCut'],
    [whole.subarray(0, -20), 'pdfCut'],
    [after('\n90 0 obj\n<< /Type'), 'pdfCut'],
    [after('\ntrailer\n<< /Encrypt 90 0 R >>\n%%EOF\n'), 'pdfEncrypted'],
  ])
    for (const size of [3, 100, 1e6])
      assert.deepEqual(await readPdfFault(chunksOf(bytes, size)), { size: bytes.length, fault });
});
