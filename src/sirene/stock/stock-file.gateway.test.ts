import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import iconv from 'iconv-lite';
import { isSiren } from '#kit/base/siren.ts';
import { UnknownEncoding } from '#kit/tables/decode-text.ts';
import type { Encoding } from '#kit/tables/encoding.ts';
import { SheetFault } from '#kit/tables/sheet.ts';
import { filesFolder } from '../../../test/harness/files-folder.ts';
import { parquetOf } from '../../../test/harness/parquet-writer.ts';
import { manyUnits, stockCsv, unitColumns } from '../../../test/harness/stock-files.ts';
import { odsOf, odsTable } from '../../../test/harness/table-forms.ts';
import { packedZip, workbookOf } from '../../../test/harness/workbook.ts';
import { readHeader } from './columns.rules.ts';
import { StockFileFault } from './file-fault.rules.ts';
import { readerOf } from './rows.rules.ts';
import { openStockFile } from './stock-file.gateway.ts';

const folder = filesFolder();
let written = 0;
async function opened(content: string | Uint8Array, encoding?: Encoding) {
  written += 1;
  const path = join(folder, `stock-${written}`);
  writeFileSync(path, content);
  return openStockFile(path, 'legal_units', encoding);
}
async function rowsOf(content: string | Uint8Array, encoding?: Encoding) {
  const file = await opened(content, encoding);
  const header = readHeader(file.header);
  assert.ok(header.ok);
  const siren = header.value.at('siren');
  const name = header.value.at('denominationUniteLegale');
  const rows: (string | undefined)[][] = [];
  for await (const { records } of file.batches())
    for (const { line, cells } of records) rows.push([`${line}`, cells[siren], cells[name]]);
  return rows;
}

test('the same rows in CSV and in parquet, whatever the groups of rows', async () => {
  const units = [...manyUnits(9000)];
  const csv = (await rowsOf(stockCsv(unitColumns, units))).map(([line, ...cells]) => [
    `${Number(line) - 1}`,
    ...cells,
  ]);
  assert.equal(csv.length, 9000);
  for (const groupRows of [2500, 100_000])
    assert.deepEqual(await rowsOf(parquetOf(unitColumns, units, groupRows)), csv);
});

test('a row of a CSV file is given back whole', async () => {
  const file = await opened(
    gzipSync('\ufeffsiren;denominationUniteLegale;nomUniteLegale\n1;"A;B";SECRET\n2;C;SECRET\n'),
  );
  for await (const { records } of file.batches()) {
    const [first, second] = records;
    assert.ok(first && second);
    assert.deepEqual(second.cells, ['2', 'C', 'SECRET']);
    assert.deepEqual(first.cells, ['1', 'A;B', 'SECRET']);
  }
});

/** Makes a file large enough to be streamed. */
const padding = `3,${'A'.repeat(1000)}\n`.repeat(1100);

test('a large file is read in the named encoding, wherever its first accent is', async () => {
  const text = `Export du répertoire\r\rsiren,denominationUniteLegale\r${padding},\r4,Cimétal 5" Numérique\r`;
  for (const encoding of ['utf-8', 'utf-16le', 'windows-1252', 'macintosh'] as const)
    for (const content of [text, text.replace('é', 'e')]) {
      const rows = await rowsOf(iconv.encode(content, encoding), encoding);
      assert.deepEqual([rows.length, rows.at(-1)], [1101, ['1105', '4', 'Cimétal 5" Numérique']], encoding);
    }
  assert.equal((await rowsOf(text, 'windows-1252')).at(-1)?.[2], 'Cimétal 5" Numérique', 'UTF-8 comes first');
  await assert.rejects(rowsOf(iconv.encode(text.replace('é', 'e'), 'windows-1252')), UnknownEncoding);
});

const table = [
  ['siren', 'denominationUniteLegale', 'dateCreationUniteLegale'],
  ['999001001', 'Cimétal', '2012-03-14'],
];
const text = table.map((row) => `${row.join(',')}\n`).join('');
const forms = {
  text: Buffer.from(text),
  gzip: gzipSync(text),
  zip: packedZip({ 'LISEZMOI.txt': '', 'StockEtablissement.csv': '', 'StockUniteLegale.csv': text }),
  xlsx: workbookOf({ Liste: table }),
  ods: odsOf(odsTable(table)),
  parquet: Buffer.from(
    parquetOf(unitColumns, [{ siren: '999001001', denominationUniteLegale: 'Cimétal' }], 1),
  ),
};

test('every format gives the same row', async () => {
  for (const [form, content] of Object.entries(forms))
    assert.deepEqual(
      (await rowsOf(content)).map((row) => row.slice(1)),
      [['999001001', 'Cimétal']],
      form,
    );
});

test('a mutated file gives rows or a named refusal', async () => {
  const edits = fc.array(fc.tuple(fc.nat(), fc.nat(2), fc.uint8Array({ maxLength: 2 })), {
    minLength: 1,
    maxLength: 3,
  });
  const property = fc.property(
    fc.constantFrom(...Object.values(forms)),
    edits,
    fc.boolean(),
    async (form, changes, packed) => {
      const bytes = [...(packed ? forms.text : form)];
      for (const [at, removed, added] of changes) bytes.splice(at % bytes.length, removed, ...added);
      try {
        const file = await opened(packed ? gzipSync(Buffer.from(bytes)) : Buffer.from(bytes));
        const header = readHeader(file.header);
        if (!header.ok) return;
        const reader = readerOf(header.value, { id: '', personsReason: null });
        for await (const { records } of file.batches())
          for (const row of records.map(({ cells }) => reader.read(cells)))
            assert.ok(row.fate !== 'kept' || isSiren(String(row.cells[0])));
      } catch (error) {
        if (![StockFileFault, SheetFault, UnknownEncoding].some((kind) => error instanceof kind)) throw error;
      }
    },
  );
  await fc.assert(property, { seed: 16, numRuns: 400 });
});

const faults: Readonly<Record<string, string | Uint8Array>> = {
  EMPTY: gzipSync(''),
  ARCHIVE: gzipSync('siren,denominationUniteLegale\n1,A\n').subarray(0, 30),
  HEADING_REPEATED: 'siren,denominationUniteLegale,SIREN\n1,A,2\n',
  NOT_UTF8: Buffer.from(`siren,denominationUniteLegale\n1,\xc3\x89cole\n${padding}2,\xc9cole\n`, 'latin1'),
  ARCHIVE_CONTENT: packedZip({ 'a.csv': 'siren', 'b.csv': 'siren' }),
  ARCHIVE_TOO_LARGE: packedZip({ 'a.csv': '\n'.repeat(51_000_000) }),
  QUOTE_OPEN: gzipSync('siren,denominationUniteLegale\n1,"never closed\n2,other\n'),
  PARQUET_UNREADABLE: 'PAR1 and nothing that follows',
};
for (const [code, content] of Object.entries(faults)) {
  test(`a file that cannot be read says why: ${code}`, async () => {
    await assert.rejects(
      async () => {
        const file = await opened(content);
        for await (const batch of file.batches()) assert.ok(batch.records.length > 0);
      },
      (error) => error instanceof StockFileFault && error.code === code,
    );
  });
}

test('a parquet compressed with Brotli is read', async () => {
  const file = await opened(parquetOf(unitColumns, [...manyUnits(10)], 10, 'brotli'));
  let rows = 0;
  for await (const { records } of file.batches()) rows += records.length;
  assert.equal(rows, 10);
});

test('a parquet cut short is said, not read half', async () => {
  const whole = parquetOf(unitColumns, [...manyUnits(10)], 5);
  await assert.rejects(opened(whole.slice(0, whole.length - 40)), StockFileFault);
});
