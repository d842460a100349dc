import assert from 'node:assert/strict';
import { test } from 'node:test';
import { packedZip, workbookOf } from '../../../test/harness/workbook.ts';
import { UnknownEncoding } from './decode-text.ts';
import { headRows, lookAtSheets, openSheets } from './read-sheets.ts';
import { sheetsHold } from './search-sheets.ts';
import { columnLetters, columnNumber, type SheetFault, type SheetRow, sheetLimits } from './sheet.ts';

const text = (value: string) => new TextEncoder().encode(value);
const latin = (value: string) => new Uint8Array([...value].map((sign) => sign.codePointAt(0) ?? 0));
const utf16 = (value: string, order: 'le' | 'be', mark: 'marked' | 'bare') => {
  const bytes = Buffer.from((mark === 'marked' ? '\ufeff' : '') + value, 'utf16le');
  return order === 'le' ? new Uint8Array(bytes) : new Uint8Array(bytes.swap16());
};

async function rowsOf(bytes: Uint8Array, name = ''): Promise<SheetRow[]> {
  const rows: SheetRow[] = [];
  for await (const row of (await openSheets(bytes)).find((one) => one.name === name)?.rows() ?? [])
    rows.push(row);
  return rows;
}

async function faultOf(bytes: Uint8Array): Promise<[string, SheetFault['place']]> {
  const fault = await lookAtSheets(bytes).then(
    () => assert.fail('it was read'),
    (error: SheetFault) => error,
  );
  return [fault.code, fault.place];
}

const expected: SheetRow[] = [
  { line: 1, cells: ['Nom', 'Ville'] },
  { line: 2, cells: ['Élan « numérique »', 'Échirolles'] },
  { line: 4, cells: ['Cœur', 'deux\nlignes'] },
  { line: 6, cells: ['Fin', ''] },
];
const table = (separator: string, end: string) =>
  ['Nom;Ville', 'Élan « numérique »;Échirolles', ';', 'Cœur;"deux', 'lignes"', 'Fin;', '']
    .join(end)
    .replaceAll(';', separator);

for (const [what, bytes] of [
  ['UTF-8, semicolons, LF', text(table(';', '\n'))],
  ['UTF-8 with its mark, commas, CRLF', text(`\ufeff${table(',', '\r\n')}`)],
  ['tabs, returns alone', text(table('\t', '\r'))],
  ['bars', text(table('|', '\n'))],
  ['UTF-16 little-endian with its mark', utf16(table(';', '\r\n'), 'le', 'marked')],
  ['UTF-16 big-endian with its mark', utf16(table(';', '\n'), 'be', 'marked')],
] as const) {
  test(`the same table in ${what}: the same rows, with the lines of the file`, async () => {
    assert.deepEqual(await rowsOf(bytes), expected);
  });
}

async function questionOn(bytes: Uint8Array): Promise<[string[], number | null]> {
  const error: unknown = await lookAtSheets(bytes).catch((thrown: unknown) => thrown);
  assert.ok(error instanceof UnknownEncoding);
  return [error.readings.map((one) => `${one.encoding} ${one.text}`), error.changesAt];
}

test('a text that is not UTF-8 is asked about with one of its lines, then read as named', async () => {
  const bytes = latin('Nom;Ville\r\nÉlan;Die\r\nC\u009cur;Meylan \u0096 Inovallée\r\n');
  assert.deepEqual(await questionOn(bytes), [
    ['windows-1252 Élan;Die', 'macintosh …lan;Die', 'cp850 ╔lan;Die'],
    null,
  ]);
  const seen = await lookAtSheets(packedZip({ 'a.csv': 'Nom\nÉon', 'b.csv': Buffer.from(bytes) }), {
    encoding: 'windows-1252',
  });
  assert.equal(seen.notes.encoding, 'windows-1252');
  assert.deepEqual(
    seen.sheets.map(({ head }) => head.at(-1)?.cells),
    [['Éon'], ['Cœur', 'Meylan – Inovallée']],
  );
});

test('the line that is shown tells ISO-8859-15 from Windows-1252, if one does', async () => {
  const [readings] = await questionOn(latin('Nom\nÉlan\nC\u00bdur\n'));
  assert.deepEqual([readings[0], readings.at(-1)], ['windows-1252 C½ur', 'iso-8859-15 Cœur']);
});

test('a byte-order mark is believed, and UTF-16 without one is asked about', async () => {
  const marked = await lookAtSheets(utf16(table(';', '\n'), 'be', 'marked'), { encoding: 'windows-1252' });
  assert.deepEqual(marked.sheets[0]?.head, expected);
  const bare = utf16(table(';', '\n'), 'le', 'bare');
  assert.deepEqual(await questionOn(bare), [['utf-16le Nom;Ville'], null]);
  assert.deepEqual((await lookAtSheets(bare, { encoding: 'utf-16le' })).sheets[0]?.head, expected);
});

test('two lists pasted together: the question names the line at which the encoding changes', async () => {
  const [utf8, other] = [text('Nom\nÉlan\nFin\n'), latin('Éclair\n')];
  assert.equal((await questionOn(Buffer.concat([utf8, other])))[1], 4);
  assert.equal((await questionOn(Buffer.concat([other, utf8])))[1], 3);
});

test('an erased address is found in a file of any encoding', async () => {
  const list = 'Nom;Mail\nZoé;zoe@exemple.invalid\n';
  for (const bytes of [latin(list), utf16(list, 'le', 'bare'), utf16(list, 'be', 'bare')]) {
    assert.ok(await sheetsHold(bytes, ['zoe@exemple.invalid']));
    assert.ok(!(await sheetsHold(bytes, ['yann@exemple.invalid'])));
  }
  assert.ok(await sheetsHold(latin('Mail\nzo\u008e@exemple.invalid'), ['zoé@exemple.invalid']));
});

test('a character or a line end that two pieces of the file share is read whole', async () => {
  for (let shift = 0; shift < 8; shift += 1) {
    const start = text(`${`${'x'.repeat(32_762)}\r\n`.repeat(2)}${'y'.repeat(shift)}é🚀\r\n`);
    const { sheets } = await lookAtSheets(start);
    assert.deepEqual(sheets[0]?.head.slice(2), [{ line: 3, cells: [`${'y'.repeat(shift)}é🚀`] }]);
    assert.equal((await questionOn(Buffer.concat([start, latin('Éclair')])))[1], 4);
  }
});

test('titles above the header do not choose the separator', async () => {
  const rows = await rowsOf(
    text('Liste des membres, 2024, à jour\n\nNom;Ville\nA, B et C;Gap\nD;Die\nE;Lus\n'),
  );
  assert.deepEqual(rows[0], { line: 1, cells: ['Liste des membres, 2024, à jour'] });
  assert.deepEqual(rows[2], { line: 4, cells: ['A, B et C', 'Gap'] });
});

test('a quote inside a cell, formulas, HTML and direction marks are text', async () => {
  const rows = await rowsOf(text('a;b\nÉcran 12";=1+1\n<b>x</b>;\u202egpj\n'));
  assert.deepEqual(rows[1]?.cells, ['Écran 12"', '=1+1']);
  assert.deepEqual(rows[2]?.cells, ['<b>x</b>', '\u202egpj']);
});

test('three hundred columns are read, a thousand and one are not', async () => {
  const wide = (count: number) => text(`${Array.from({ length: count }, (_, at) => `c${at}`).join(';')}\n`);
  assert.equal((await rowsOf(wide(300)))[0]?.cells.length, 300);
  assert.deepEqual(await faultOf(wide(1001)), ['SHEET_TOO_MANY_COLUMNS', { line: 1 }]);
});

test('what cannot be read says why and where', async () => {
  assert.deepEqual(await faultOf(text('')), ['SHEET_EMPTY', {}]);
  assert.deepEqual(await faultOf(text('\n \n')), ['SHEET_EMPTY', {}]);
  assert.deepEqual(await faultOf(text('a;b\u0001\n')), ['SHEET_NOT_TEXT', {}]);
  assert.deepEqual(await faultOf(text('a;b\n1;2\n3;"ouvert\n4;5\n')), ['SHEET_QUOTE_OPEN', { line: 3 }]);
  assert.deepEqual(await faultOf(text(`a;b\n1;${'x'.repeat(sheetLimits.cellLength + 1)}\n`)), [
    'SHEET_CELL_TOO_LONG',
    { line: 2, column: 2 },
  ]);
  assert.deepEqual(await faultOf(text(`a\n${'x\n'.repeat(sheetLimits.rows + headRows)}`)), [
    'SHEET_TOO_MANY_ROWS',
    { line: sheetLimits.rows + headRows + 1 },
  ]);
});

test('a workbook: its sheets, numbers with all their digits, days, what formulas gave, merged titles', async () => {
  const bytes = workbookOf(
    {
      Notice: [['À lire']],
      'Membres 2024': [
        ['Liste', null, null],
        ['Nom', 'SIRET', 'Depuis', 'Code postal', 'Total'],
        ['Élan', 13000038300013, { day: 41640 }, 1000, { formula: 'A1', gave: '=1+1' }],
        [],
        ['<b>', 479806630.788375, null, null, null],
      ],
    },
    ['A1:C1'],
  );
  const seen = await lookAtSheets(bytes);
  assert.deepEqual(
    seen.sheets.map((sheet) => [sheet.name, sheet.rowCount]),
    [
      ['Notice', 1],
      ['Membres 2024', 4],
    ],
  );
  const rows = await rowsOf(bytes, 'Membres 2024');
  assert.deepEqual(rows[2], { line: 3, cells: ['Élan', '13000038300013', '2014-01-01', '1000', '=1+1'] });
  assert.equal(rows[3]?.line, 5);
  assert.equal(rows[3]?.cells[1], '479806630.788375');
});

test('an archive that swells is refused before it is unpacked, also when its directory lies', async () => {
  const bomb = { 'xl/workbook.xml': Buffer.alloc(60_000_000, 32) };
  assert.equal((await faultOf(packedZip(bomb)))[0], 'SHEET_ZIP_SWELLS');
  const lying = packedZip(bomb, { 'xl/workbook.xml': 1000 });
  assert.equal((await faultOf(lying))[0], 'SHEET_ZIP_SWELLS');
  const large = packedZip({ 'xl/a.xml': 'x' }, { 'xl/a.xml': sheetLimits.expandedBytes + 1 });
  assert.equal((await faultOf(large))[0], 'SHEET_ZIP_TOO_LARGE');
  assert.equal((await faultOf(text('PK\u0003\u0004 rien')))[0], 'SHEET_ZIP_DAMAGED');
});

test('an archive of more than 5,000 tiny parts is refused for their number', async () => {
  const parts = Object.fromEntries(Array.from({ length: 5001 }, (_, rank) => [`${rank}.csv`, 'a']));
  assert.equal((await faultOf(packedZip(parts)))[0], 'SHEET_ZIP_TOO_MANY_PARTS');
});

test('columns are lettered as spreadsheet programs do', () => {
  for (const [number, letters] of [
    [1, 'A'],
    [26, 'Z'],
    [27, 'AA'],
    [703, 'AAA'],
    [16384, 'XFD'],
  ] as const) {
    assert.equal(columnLetters(number), letters);
    assert.equal(columnNumber(letters), number);
  }
});
