import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { withoutCalc } from '../../../test/harness/libreoffice.ts';
import { rowsIn } from '../../../test/harness/list-steps.ts';
import { sheetNames } from '../formats/xlsx.ts';
import { exportList } from './export.ts';

const rows = [
  { name: '=1+1', count: -3.5, cents: 123_456_789_012n, day: '2026-03-29', state: 'open' },
  { name: '00123 <Sète> & "Mèze"', count: 0, cents: -5n, day: '2014', state: 'open' },
  { name: 'Inconnu', count: null, cents: null, day: null, state: null },
];

async function file(format: 'xlsx' | 'csv', query = ''): Promise<Uint8Array> {
  const column = (type: string, id: keyof (typeof rows)[0]) => ({
    type,
    id,
    head: id,
    value: (row: (typeof rows)[0]) => row[id],
  });
  const columns = [
    column('text', 'name'),
    column('number', 'count'),
    column('money', 'cents'),
    column('date', 'day'),
    { ...column('choice', 'state'), choices: [{ value: 'open', label: 'Ouvert' }] },
  ];
  const visit = { lang: 'fr', url: new URL(`http://localhost/?${query}`), ctx: { now: () => new Date(0) } };
  const response = await exportList(visit as never, { fileName: 'essai', rows, columns } as never, format);
  return new Uint8Array(await response.arrayBuffer());
}

test('an unknown value comes last in either order', async () => {
  for (const order of ['count', '-count', 'cents', '-day', 'state'])
    assert.equal((await rowsIn(await file('xlsx', `tri=${order}`))).at(-1)?.[0], 'Inconnu', order);
});

test('LibreOffice reads numbers, dates and empty cells as such, and no formula', {
  skip: withoutCalc,
}, async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'totem-export-'));
  t.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'book.xlsx'), await file('xlsx'));
  writeFileSync(join(folder, 'text.csv'), await file('csv'));
  const profile = `-env:UserInstallation=${pathToFileURL(join(folder, 'profile'))}`;
  const cells = (name: string, ...options: string[]): string[] => {
    execFileSync('soffice', [profile, '--headless', ...options, '--convert-to', 'fods', name], {
      cwd: folder,
      stdio: 'ignore',
      timeout: 180_000,
    });
    const xml = readFileSync(join(folder, name.replace(/\w+$/, 'fods')), 'utf8');
    assert.doesNotMatch(xml, /table:formula/);
    const typed =
      /office:value-type="(\w+)"(?:[^>]*? office:(?:date-)?value="([^"]*)")?[^>]*>\s*<text:p>(.*?)<\/text:p>/g;
    return [...xml.matchAll(typed)]
      .slice(5)
      .map(([, type, value, text]) => `${type === 'currency' ? 'float' : type} ${value ?? text}`);
  };
  const book = cells('book.xlsx');
  assert.deepEqual(book, [
    'string =1+1',
    'float -3.5',
    'float 1234567890.12',
    'date 2026-03-29',
    'string Ouvert',
    'string 00123 &lt;Sète&gt; &amp; &quot;Mèze&quot;',
    'float 0',
    'float -0.05',
    'string 2014',
    'string Ouvert',
    'string Inconnu',
  ]);
  // A CSV file has no types: its formula is guarded by an apostrophe, and a year alone is read as a number.
  // Without its dialog, LibreOffice must be told: commas, quotes, UTF-8.
  const text = cells('text.csv', '--infilter=CSV:44,34,76');
  assert.deepEqual([...(await file('csv')).slice(0, 3)], [0xef, 0xbb, 0xbf]);
  assert.match(text[0] ?? '', /^string (&apos;)?=1\+1$/);
  assert.deepEqual(text.slice(1), book.with(8, 'float 2014').slice(1));
});

test('sheet names are short, distinct and free of the signs that a spreadsheet refuses', () => {
  const long = 'Budget prévisionnel de la première année';
  assert.deepEqual(sheetNames(['Liste', 'liste', 'A/B: [c]?', "'x'", long, long, '?', 'History']), [
    'Liste',
    'liste (2)',
    'A B c',
    '’x’',
    'Budget prévisionnel de la premi',
    'Budget prévisionnel de la p (2)',
    '(2)',
    'History (2)',
  ]);
});
