// Whatever the list of organisations exports, importing it again changes nothing, even after a spreadsheet saved it.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import * as fc from 'fast-check';
import { toCsv } from '#kit/formats/csv.ts';
import { canCheck } from '../../../test/current-test.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../../../test/harness/import-steps.ts';
import { withoutCalc } from '../../../test/harness/libreoffice.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { countRemarks } from './changes/summary.queries.ts';

const codes = ['0476000000', '007', '12E3', '3/4', '12345678901234567890', '50%', '18:30', '1,500'];
const awkward = [
  '=1+1',
  '+33 1 99 00 00 01',
  'true',
  '(12)',
  '1.10',
  '2024-03-04',
  '03/04/2024',
  '1-2',
  '$5',
  '.5',
  'a;b',
  'a "b"',
  'a\nb',
  '-',
  '5 €',
  '9:05',
];
const decimal = fc
  .tuple(fc.integer({ min: -999_999, max: 999_999 }), fc.constantFrom('', ',5', ',1250', ',05'))
  .map(([whole, rest]) => `${whole}${rest}`);
const day = fc
  .date({ min: new Date('1950-01-01'), max: new Date('2025-12-31'), noInvalidDate: true })
  .map((date) => date.toISOString().slice(0, 10));
const date = fc.tuple(day, fc.constantFrom(4, 7, 10, 10)).map(([text, length]) => text.slice(0, length));
const choices = ['Or', '007', '1/2', 'Mécanique, métaux', '10 %'];

/** Each column's heading, field and values. */
const columns: readonly (readonly [string, string, fc.Arbitrary<string>])[] = [
  [
    'Texte',
    'column:text:new',
    fc.oneof(fc.constantFrom(...awkward), fc.stringMatching(/^[\d/:.,%E -]{1,8}$/), fc.string()),
  ],
  [
    'Nombre',
    'column:number:new',
    fc.oneof(decimal, fc.constantFrom('1,2340', '1234', '0,0000001', '123456789012345')),
  ],
  ['Jour', 'column:date:new', date],
  ['Coche', 'column:boolean:new', fc.constantFrom('oui', 'non')],
  ['Choix', 'column:choice:new', fc.constantFrom(...choices)],
  ['Liste', 'column:choices:new', fc.subarray(choices).map((some) => some.join(' | '))],
  ['Page', 'column:link:new', fc.constantFrom('https://a.example/b?c=1,2#d', 'http://a.example')],
  ['Création', 'active_from', date],
  ['Effectif 2025', 'figure:effectif', fc.integer({ min: 0, max: 5000 }).map(String)],
  ['Ville', 'commune', fc.constantFrom('Sète', 'Bourg-en-Bresse', 'Ajaccio')],
];

/** Opens the files in LibreOffice, which takes all that it can for numbers and dates, and saves each as CSV. */
async function savedByLibreOffice(
  files: ReadonlyMap<string, Uint8Array>,
): Promise<[string, Uint8Array<ArrayBuffer>][]> {
  if (!canCheck(withoutCalc)) return [];
  const folder = mkdtempSync(join(tmpdir(), 'totem-export-again-'));
  try {
    for (const [name, bytes] of files) writeFileSync(join(folder, name), bytes);
    const profile = `-env:UserInstallation=${pathToFileURL(join(folder, 'profile'))}`;
    const format = 'csv:Text - txt - csv (StarCalc):44,34,76';
    // The options for reading text files cannot be given with workbooks.
    for (const [extension, ...reading] of [['csv', '--infilter=CSV:44,34,76,1,,1033,false,true'], ['xlsx']]) {
      const names = [...files.keys()].filter((name) => name.endsWith(`.${extension}`));
      const options = [
        profile,
        '--headless',
        ...reading,
        '--convert-to',
        format,
        '--outdir',
        'saved',
        ...names,
      ];
      await promisify(execFile)('soffice', options, { cwd: folder });
    }
    return [...files.keys()]
      .map((name) => name.replace(/\w+$/, 'csv'))
      .map((name) => [`saved-${name}`, new Uint8Array(readFileSync(join(folder, 'saved', name)))]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

onPeople('an export comes back without a change, also once LibreOffice has saved it', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const row = fc.tuple(...columns.map(([, , values]) => fc.option(values, { nil: '' })));
  const texts = [...codes, ...awkward];
  const rows = (await fc.sample(row, { numRuns: 50, seed: 1 })).map(([text = '', ...others], at) => [
    `Essai ${at}`,
    texts[at] ?? text,
    ...others,
  ]);
  const file = toCsv(['Nom', ...columns.map(([heading]) => heading)], rows, { raw: true });
  const fields = Object.fromEntries(columns.map(([, field], at) => [`c${at + 1}`, field]));
  await confirmImport(lead, await checkColumns(lead, await sendOwnFile(lead, file), fields));

  const exports = new Map<string, Uint8Array<ArrayBuffer>>();
  for (const lang of ['', '/en'])
    for (const format of ['csv', 'xlsx']) {
      const answer = await lead.raw(`${lang}/territoire/acteurs.${format}`);
      exports.set(`${lang.slice(1) || 'fr'}-${format}.${format}`, new Uint8Array(await answer.arrayBuffer()));
    }
  const results: Record<string, unknown> = {};
  const files = [...exports, ...(await savedByLibreOffice(exports))];
  for (const [name, bytes] of files) {
    const preview = await checkColumns(lead, await sendOwnFile(lead, bytes, name));
    const id = /imports\/([^/]+)/.exec(preview.path)?.[1] ?? '';
    const remarks = await countRemarks(world.ctx, id);
    results[name] = [preview.status, ...remarks.map(({ code, line, text }) => `${code} ${line} ${text}`)];
  }
  assert.deepEqual(results, Object.fromEntries(files.map(([name]) => [name, [200]])));
});
