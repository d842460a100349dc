import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { fieldRefusals } from '#kit/forms/messages.ts';
import { bankCase, camt053, cfonb120 } from '../../../test/harness/bank-statement.ts';
import { packedZip } from '../../../test/harness/workbook.ts';
import { bankRefusals } from './messages.ts';
import { balanceFault, type Statement } from './statement.rules.ts';
import { readStatementFiles, zipLimits } from './statement-file.rules.ts';

async function statements(content: string | Buffer, name = 'releve'): Promise<Statement[]> {
  const read = await readStatementFiles({ name, bytes: Buffer.from(content) }, 'windows-1252');
  assert.ok(read.ok, read.ok ? '' : read.refusals.map((one) => `${one.code} ${one.text}`).join());
  return read.value.flatMap((one) => one.statements);
}

async function movements(content: string | Buffer): Promise<string[]> {
  return (await statements(content))
    .flatMap((one) => one.movements)
    .map((one) => `${one.cents} ${one.label}`);
}

async function refusals(content: string | Buffer, name = 'releve'): Promise<string> {
  const read = await readStatementFiles({ name, bytes: Buffer.from(content) });
  return read.ok ? 'read' : read.refusals.map((one) => `${one.code} ${one.text ?? ''}`.trim()).join('; ');
}

const clean = bankCase('clean.xml').toString();
const day = '2026-11-23';
const cfonb = cfonb120({
  day,
  opening: -19_040n,
  lines: [
    { cents: -3221n, label: 'PRLV ÉNERGIE', details: ['LIBECHEANCE 11', 'NBEALPES ENERGIE', 'IBEFR00ZZZ'] },
    { cents: 90_000n, details: [`LCC${'x'.repeat(66)}conv`, 'LC2ention 17', 'NPYVELORIX', 'RCNabc-1'] },
  ],
});

test('a camt.053 label has every part that the bank gave', async () => {
  const inDetail = (xml: string) => clean.replace(/<TxDtls>.*?<\/TxDtls>/, `<TxDtls>${xml}</TxDtls>`);
  const lines = ['a', 'b', 'c'].map((one) => one.repeat(140));
  for (const [file, label] of [
    [inDetail(`<RmtInf><Ustrd>${lines.join('</Ustrd><Ustrd>')}</Ustrd></RmtInf>`), lines.join(' ')],
    [inDetail('<RmtInf><Strd><CdtrRefInf><Ref>RF18 5390</Ref></CdtrRefInf></Strd></RmtInf>'), 'RF18 5390'],
    [
      inDetail('<RmtInf><Ustrd>Un</Ustrd></RmtInf><AddtlTxInf>/LIB/Deux/LIB/trois</AddtlTxInf>'),
      'Un, Deux trois',
    ],
    [inDetail('<RltdPties><Cdtr><Pty><Nm>Banque</Nm></Pty></Cdtr></RltdPties>'), 'Banque'],
    [
      clean.replace('</Ntry>', `<AddtlNtryInf>${'n'.repeat(400)}</AddtlNtryInf></Ntry>`),
      `Frais de tenue de compte, ${'n'.repeat(400)}`,
    ],
    // Details without amounts: the batch stays whole, with the wording of each.
    [
      clean.replace('</TxDtls>', '</TxDtls><TxDtls><AddtlTxInf>Carte</AddtlTxInf></TxDtls>'),
      'Frais de tenue de compte, Carte',
    ],
  ] as const)
    assert.equal((await movements(file))[0], `-1250 ${label}`);
});

test('camt.053 is read in later versions, in an envelope and in other encodings', async () => {
  for (const file of [
    ...['09', '11', '13'].map((version) => clean.replace('001.02', `001.${version}`)),
    `${clean.replace('<Document', '<Envelope><AppHdr/><Document')}</Envelope>`,
    `\r\n${clean}`,
    Buffer.from(clean.replace('UTF-8', 'ISO-8859-1'), 'latin1'),
    Buffer.from(`\ufeff${clean.replace('UTF-8', 'UTF-16')}`, 'utf16le'),
  ])
    assert.deepEqual(await movements(file), ['-1250 Frais de tenue de compte', '130025 Intérêts créditeurs']);
});

test('CFONB 120 is read with any line end or none, in any usual encoding', async () => {
  for (const file of [
    cfonb,
    ...['\n', '\r', '', '\r\n\r\n'].map((end) => cfonb.replaceAll('\r\n', end)),
    cfonb.replace(/ +\r/g, '\r'),
    `\ufeff${cfonb}\x1a`,
    Buffer.from(cfonb, 'latin1'),
    Buffer.from(`\ufeff${cfonb}`, 'utf16le'),
  ])
    assert.deepEqual(await movements(file), [
      '-3221 ALPES ENERGIE, PRLV ÉNERGIE, ECHEANCE 11',
      `90000 VELORIX, VIREMENT, ${'x'.repeat(66)}convention 17`,
    ]);
  const [first, second] = await statements(
    cfonb + cfonb120({ day, lines: [], rib: '20041010050500013M026' }),
  );
  assert.deepEqual(
    [first?.opening, first?.closing, first?.movements[1]?.endToEndId],
    [-19_040n, 67_739n, 'ABC-1'],
  );
  // The example of the IBAN registry, whose account has a letter.
  assert.equal(second?.iban, 'FR1420041010050500013M02606');
});

test('a faulty CFONB 120 file is refused with the record at fault', async () => {
  const records = cfonb.split('\r\n');
  for (const [file, expected] of [
    [records.slice(0, 4).join('\n'), 'STATEMENT_UNFINISHED'],
    [records.slice(1).join('\n'), 'RECORD_MISPLACED 1'],
    [records.toSpliced(1, 1).join('\n'), 'RECORD_MISPLACED 2'],
    [cfonb.replace('322J', '3221'), 'RECORD_UNREADABLE 2, positions 91–104'],
    [cfonb.replace('231126', '310226'), 'RECORD_UNREADABLE 1, positions 35–40'],
    [cfonb.replace('322J', '322K'), `OUT_OF_BALANCE CFONB ${day}/${day}`],
    [cfonb.replaceAll('EUR', 'XPF'), 'AMOUNT_CURRENCY'],
  ] as const)
    assert.equal(await refusals(file), expected);
});

test('a zip gives its statements in the order of their names, without what accompanies them', async () => {
  const zip = packedZip({
    'nov/10.dat': cfonb,
    'nov/9.XML': clean,
    'nov/': '',
    '__MACOSX/._9.XML': '\0\x05',
    'releve.pdf': '%PDF-1.7',
    'lisezmoi.txt': 'Vos relevés',
    'index.xml': '<index/>',
  });
  assert.deepEqual(
    (await statements(zip)).map((one) => one.closesOn),
    ['2025-03-03', day],
  );
});

test('a zip that is damaged, too large or holds a faulty statement is refused whole', async () => {
  const large = Buffer.alloc(zipLimits.unpackedBytes + 1);
  const many = Object.fromEntries(Array.from({ length: zipLimits.files + 1 }, (_, at) => [`${at}.xml`, '']));
  const locked = packedZip({ 'a.xml': clean });
  locked.writeUInt16LE(1, locked.indexOf('PK\x01\x02') + 8);
  for (const [zip, expected] of [
    [packedZip({ 'a.xml': clean, 'b.xml': clean.slice(0, 500) }), 'NOT_XML; ZIP_FILE_REFUSED b.xml'],
    [
      packedZip({ 'a.xml': clean, 'b.zip': bankCase('statements.zip') }),
      'ZIP_NESTED; ZIP_FILE_REFUSED b.zip',
    ],
    [
      packedZip({ 'a.xml': clean, 'b.ofx': bankCase('export.ofx') }),
      'EXPORT_NOT_READ OFX; ZIP_FILE_REFUSED b.ofx',
    ],
    [packedZip({ 'a.pdf': '%PDF-' }), 'ZIP_WITHOUT_STATEMENT'],
    [packedZip({ 'a.xml': large }), 'ZIP_TOO_LARGE'],
    [packedZip({ 'a.xml': large }, { 'a.xml': 100 }), 'ZIP_TOO_LARGE'],
    [packedZip(many), 'ZIP_TOO_LARGE'],
    [bankCase('statements.zip').subarray(0, 300), 'ZIP_DAMAGED'],
    [locked, 'ZIP_ENCRYPTED'],
  ] as const)
    assert.equal(await refusals(zip), expected);
});

test('other exports are named in their refusal', async () => {
  for (const [content, name, expected] of [
    ['<?xml version="1.0"?><?OFX OFXHEADER="200"?><OFX/>', 'a.xml', 'EXPORT_NOT_READ OFX'],
    ['!Type:Bank\nD03/12/2025', 'a.qif', 'EXPORT_NOT_READ QIF'],
    [':20:1\n:25:123\n:60F:C251201EUR1,00', 'a.sta', 'EXPORT_NOT_READ MT940'],
    [packedZip({ 'xl/workbook.xml': '<workbook/>' }), 'a.xlsx', 'EXPORT_NOT_READ XLSX'],
    ['%PDF-1.7', 'a.pdf', 'NOT_A_STATEMENT'],
  ] as const)
    assert.equal(await refusals(content, name), expected);
});

const messages = { ...fieldRefusals, ...bankRefusals };
const seed = 20_251_224;

test('any amounts read back the same from camt.053, CFONB 120 and a zip', async () => {
  const amount = fc.bigInt({ min: -(10n ** 12n), max: 10n ** 12n });
  const property = fc.property(amount, fc.array(amount, { maxLength: 6 }), async (opening, amounts) => {
    const given = {
      iban: 'FR7600000000000000000001067',
      day,
      opening,
      lines: amounts.map((cents) => ({ cents })),
    };
    const read = await statements(packedZip({ a: camt053(given), b: cfonb120(given) }));
    const expected = [given.iban, opening, amounts];
    assert.deepEqual(
      read.map((one) => [one.iban, one.opening, one.movements.map(({ cents }) => cents)]),
      [expected, expected],
    );
  });
  await fc.assert(property, { seed, numRuns: 60 });
});

test('a mutated file gives balanced statements or a refusal that has a message', async () => {
  const samples = [
    Buffer.from(clean),
    Buffer.from(cfonb),
    bankCase('version-10.xml'),
    packedZip({ a: clean, b: cfonb }),
  ];
  const tokens = [
    '0',
    '9',
    'A',
    '}',
    ' ',
    '\n',
    '\0',
    '<',
    '&',
    'é',
    '😀',
    '.',
    '-',
    '</Ntry>',
    '<!DOCTYPE a>',
  ];
  const inserted = fc.oneof(
    fc.uint8Array({ maxLength: 4 }),
    fc.constantFrom(...tokens).map((one) => Buffer.from(one)),
  );
  const edit = fc.tuple(fc.noBias(fc.nat(5000)), fc.constantFrom(0, 1, 1, 1, 2, 122, 5000), inserted);
  const outcomes = new Set<string>();
  const edits = fc.array(edit, { minLength: 1, maxLength: 3 });
  const property = fc.property(fc.constantFrom(...samples), edits, async (sample, changes) => {
    let bytes = sample;
    for (const [position, removed, added] of changes) {
      const at = position % (bytes.length + 1);
      bytes = Buffer.concat([bytes.subarray(0, at), added, bytes.subarray(at + removed)]);
    }
    const read = await readStatementFiles({ name: 'releve', bytes }, 'windows-1252');
    outcomes.add(read.ok ? 'read' : (read.refusals[0]?.code ?? ''));
    if (!read.ok)
      return assert.ok(read.refusals.length > 0 && read.refusals.every((one) => one.code in messages));
    for (const statement of read.value.flatMap((one) => one.statements)) {
      assert.equal(balanceFault(statement), null);
      // PostgreSQL stores neither a NUL nor half a surrogate pair.
      for (const text of statement.movements.flatMap((one) => [one.label, ...one.references]))
        assert.ok(text.isWellFormed() && !text.includes('\0'));
    }
  });
  await fc.assert(property, { seed, numRuns: 2500 });
  for (const outcome of [
    'read',
    'NOT_XML',
    'UNREADABLE',
    'RECORD_UNREADABLE',
    'ZIP_DAMAGED',
    'OUT_OF_BALANCE',
  ])
    assert.ok(outcomes.has(outcome), `no mutation led to ${outcome}`);
});
