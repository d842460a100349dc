import assert from 'node:assert/strict';
import { test } from 'node:test';
import { uniqueNames } from './archive.rules.ts';

test('a name in a zip leaves no folder, opens on Windows and hides no extension', () => {
  const cases = {
    '../../etc/passwd': '_.._etc_passwd',
    'C:\\devis?.pdf': 'C__devis_.pdf',
    'NUL.pdf': '_NUL.pdf',
    'photo\u202Egnp.exe': 'photognp.exe',
    'bilan\n2026 .pdf': 'bilan 2026.pdf',
    '.pdf': '_.pdf',
    [`${'é'.repeat(200)}.docx`]: `${'é'.repeat(45)}.docx`,
  };
  assert.deepEqual(Object.keys(cases).map(uniqueNames('files')), Object.values(cases));
});

test('two names never differ only by case, accent encoding or a replaced sign', () => {
  assert.deepEqual(
    ['Devis (2).pdf', 'Devis.pdf', 'devis.PDF', 'é?.pdf', 'e\u0301*.pdf'].map(uniqueNames('files')),
    ['Devis (2).pdf', 'Devis.pdf', 'devis (3).PDF', 'é_.pdf', 'é_ (2).pdf'],
  );
  assert.deepEqual(['Ondine S.A.', 'ondine s.a', '..'].map(uniqueNames('folders')), [
    'Ondine S.A',
    'ondine s.a (2)',
    '_',
  ]);
});
