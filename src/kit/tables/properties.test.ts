import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { caseBytes } from '../../../test/harness/cases.ts';
import { odsOf, odsTable, textOf } from '../../../test/harness/table-forms.ts';
import { packedZip, workbookOf } from '../../../test/harness/workbook.ts';
import { present } from '../base/result.ts';
import { UnknownEncoding } from './decode-text.ts';
import { type Encoding, encodingNamed } from './encoding.ts';
import { sheetFaultSentence } from './messages.ts';
import { headingReader, openTable } from './read-table.ts';
import { SheetFault } from './sheet.ts';
import { openZip } from './zip.ts';

const seed = 20_261_225;
const header = ['Nom', 'Commune', 'Note'];
const known = headingReader({ name: ['nom'], town: ['commune'], note: ['note'] });

/** The header and the rows, each as wide as the header. */
async function read(bytes: Uint8Array, encoding?: Encoding): Promise<string[][]> {
  const table = await openTable(bytes, { known, encoding });
  const rows = [[...table.header.cells]];
  for await (const { cells } of table.rows(() => {}))
    rows.push(table.header.cells.map((_, at) => cells[at] ?? ''));
  return rows;
}

const french = [
  'Cimétal',
  'Systèmes',
  'Échirolles',
  'Rhône',
  'à',
  'François',
  'SOCIÉTÉ',
  'Noël',
  'Forêt',
  '« Été »',
];
const awkward = [
  'a,b',
  'c; d',
  'e|f',
  'g\th',
  '12"',
  '"cité"',
  'deux\nlignes',
  '<b>&amp;',
  '=1+1',
  '007',
  '1,5',
];
const cell = (words: readonly string[]) =>
  fc.array(fc.constantFrom(...words), { maxLength: 3 }).map((some) => some.join(' '));
const tableOf = (words: readonly string[]) =>
  fc.array(
    fc.tuple(
      cell(words).map((name) => `Vélorix ${name}`.trim()),
      cell(words),
      cell(words),
    ),
    {
      minLength: 1,
      maxLength: 8,
    },
  );
const above = fc.constantFrom<string[][]>(
  [],
  [['Annuaire']],
  [
    ['Liste des membres, 2025', '', ''],
    ['', '', ''],
  ],
);
const below = fc.constantFrom<string[][]>(
  [],
  [['', '', '']],
  [
    ['Total', '', '12'],
    ['Source : enquête', '', ''],
  ],
);
const textForm = (encodings: readonly string[]) =>
  fc.record({
    encoding: fc.constantFrom(...encodings),
    mark: fc.boolean(),
    separator: fc.constantFrom(';', ',', '\t', '|'),
    lineEnd: fc.constantFrom('\n', '\r\n', '\r'),
    quoteAll: fc.boolean(),
  });

for (const [encodings, words] of [
  [
    ['utf-8', 'utf-16le', 'utf-16be'],
    [...french, ...awkward, 'Łódź', '東京', '🚀', 'cœur'],
  ],
  [
    ['windows-1252', 'macintosh'],
    [...french, ...awkward, 'cœur', 'l’Isère', '–', '5 €'],
  ],
  [
    ['cp850', 'iso-8859-15'],
    [...french, ...awkward],
  ],
] as const)
  test(`a table saved as text in ${encodings.join(', ')} reads back the same`, async () => {
    const property = fc.property(
      tableOf(words),
      above,
      below,
      textForm(encodings),
      fc.boolean(),
      async (rows, titles, notes, form, zipped) => {
        const bytes = textOf([...titles, header, ...rows, ...notes], form);
        assert.deepEqual(
          await read(zipped ? packedZip({ 'a.csv': bytes }) : bytes, encodingNamed(form.encoding)),
          [header, ...rows],
        );
      },
    );
    await fc.assert(property, { seed, numRuns: 200 });
  });

test('a table saved as XLSX or ODS reads back the same', async () => {
  const property = fc.property(
    tableOf([...french, ...awkward, '🚀']),
    above,
    below,
    async (rows, titles, notes) => {
      const all = [...titles, header, ...rows, ...notes];
      assert.deepEqual(await read(workbookOf({ Notice: [['À lire']], Liste: all })), [header, ...rows]);
      assert.deepEqual(await read(odsOf(odsTable(all))), [header, ...rows]);
    },
  );
  await fc.assert(property, { seed, numRuns: 80 });
});

const pieces = [
  '',
  '"',
  '\n',
  '\r',
  ';',
  '\u0000',
  '\u00ff',
  '<',
  '>',
  '&#x110000;',
  '9999999',
  '-1',
  '1e99',
  'XFD',
  '/>',
];
const edits = fc.array(fc.tuple(fc.nat(1e6), fc.nat(4), fc.constantFrom(...pieces)), {
  minLength: 1,
  maxLength: 4,
});

function mutated(bytes: Uint8Array, changes: readonly (readonly [number, number, string])[]): Buffer {
  return changes.reduce((now: Buffer, [place, removed, added]) => {
    const at = place % (now.length + 1);
    return Buffer.concat([now.subarray(0, at), Buffer.from(added, 'latin1'), now.subarray(at + removed)]);
  }, Buffer.from(bytes));
}

async function readsOrRefuses(bytes: Uint8Array): Promise<void> {
  try {
    const rows = await read(bytes).catch((error: unknown) => {
      if (!(error instanceof UnknownEncoding)) throw error;
      return read(bytes, present(error.readings[0], 'a question has a reading').encoding);
    });
    assert.ok(rows.flat().every((text) => !text.includes('\u0000')));
  } catch (error) {
    if (!(error instanceof SheetFault)) throw error;
    assert.match(sheetFaultSentence(error, 'fr'), /\p{L}{4}/u);
  }
}

for (const name of [
  'actors/clean.csv',
  'actors/mac-roman.csv',
  'members/unicode-text.txt',
  'actors/clean.xlsx',
])
  test(`mutated bytes of ${name} give a table or a named refusal`, async () => {
    const bytes = caseBytes(name);
    await fc.assert(
      fc.property(edits, (changes) => readsOrRefuses(mutated(bytes, changes))),
      { seed, numRuns: 200 },
    );
  });

for (const name of ['hyperlinks.xlsx', 'merged-commune.xlsx', 'list.ods'])
  test(`mutated XML inside ${name} gives a table or a named refusal`, async () => {
    const archive = await openZip(caseBytes(`actors/${name}`), { bytes: 1e6 });
    const parts: Record<string, Buffer> = {};
    for (const part of archive.names) for await (const piece of archive.read(part)) parts[part] = piece;
    const property = fc.property(fc.constantFrom(...archive.names), edits, (part, changes) =>
      readsOrRefuses(packedZip({ ...parts, [part]: mutated(parts[part] ?? Buffer.of(), changes) })),
    );
    await fc.assert(property, { seed, numRuns: 150 });
  });

const data = new URL('../../../../shared/data/', import.meta.url);
const skip = !existsSync(data) && 'the public data is not beside this folder';

test('every CSV of the public data reads as a strict parser reads it', { skip }, async () => {
  const names = readdirSync(data, { recursive: true, encoding: 'utf8' }).filter((one) =>
    one.endsWith('.csv'),
  );
  assert.ok(names.length > 0);
  for (const name of names) {
    const bytes = readFileSync(new URL(name, data));
    const [first = ''] = bytes.toString('utf8', 0, 2000).split('\n');
    const strict: string[][] = parse(bytes, { bom: true, delimiter: first.includes(';') ? ';' : ',' });
    const expected = strict
      .map((row) => row.map((text) => text.replace(/\r\n?/g, '\n').replaceAll('\ufeff', '').trim()))
      .filter((row) => row.some((text) => text !== ''));
    const rows = await read(bytes);
    assert.equal(rows.length, expected.length, name);
    for (const [at, row] of rows.entries()) assert.equal(row.join('\t'), expected[at]?.join('\t'), name);
  }
});
