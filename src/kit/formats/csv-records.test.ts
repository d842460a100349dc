import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parse } from 'csv-parse/sync';
import { detectSeparator } from '../tables/separator.ts';
import { CsvQuoteOpen, CsvRecords } from './csv-records.ts';

/** Read in pieces of this many signs. */
async function read(text: string, size: number) {
  const records = new CsvRecords(detectSeparator);
  const found = [];
  for (let at = 0; at < text.length; at += size)
    found.push(...(await records.read(text.slice(at, at + size))));
  return [...found, ...(await records.read(null))];
}

const texts: Readonly<Record<string, string>> = {
  plain: 'a,b\n1,2\n3,4\n',
  'without a last line end': 'a,b\n1,2',
  'carriage returns': 'a,b\r\n1,2\r\n,\r\n',
  'a line break, a quote and a separator in quotes': 'a,b\n"one\ntwo","say ""yes"", twice"\n3,4\n',
  'a carriage return in quotes': 'a,b\r\n"one\r\ntwo",2\r\n',
  'carriage returns alone': 'a,b\r1,2\r"3",4\r',
  'an empty cell in quotes': 'a,b\n"",""\n',
};

for (const [name, text] of Object.entries(texts)) {
  test(`read as a whole text is, whatever the pieces: ${name}`, async () => {
    const expected = parse(text.replaceAll('\r\n', '\n'), { relax_column_count: true });
    for (const size of [1, 2, 3, 7, 1000]) {
      assert.deepEqual(
        (await read(text, size)).map((one) => one.cells),
        expected,
        `pieces of ${size}`,
      );
    }
  });
}

test('each record knows its line, line breaks in quotes and empty lines counted', async () => {
  const records = await read('a,b\n"one\ntwo",2\n\n3,4\n', 5);
  assert.deepEqual(
    records.map((one) => one.line),
    [1, 2, 5],
  );
});

test('a quote in the middle of a cell opens nothing', async () => {
  assert.deepEqual(
    (await read('a,b\n5" disk,1\n3" disk,2\n', 4)).map((one) => one.cells[0]),
    ['a', '5" disk', '3" disk'],
  );
});

test('the header says the separator', async () => {
  assert.deepEqual((await read('a;b\n1,5;2\n', 100))[1]?.cells, ['1,5', '2']);
  assert.deepEqual((await read('a\tb\n1\t2\n', 100))[1]?.cells, ['1', '2']);
});

test('a quote that is never closed is said with its line, and the file is not held in memory', async () => {
  await assert.rejects(
    () => read('a,b\n1,2\n"3,4\n5,6\n', 4),
    (error) => error instanceof CsvQuoteOpen && error.line === 3,
  );
  const records = new CsvRecords(detectSeparator);
  await records.read('a,b\n"');
  await assert.rejects(async () => {
    for (let piece = 0; piece < 300; piece += 1) await records.read('x'.repeat(50_000));
  }, CsvQuoteOpen);
});

test('commas in cells of several lines, and decimal commas, are no separator', () => {
  const row = 'Bruyane;"Une usine, ouverte en 2024\nà Nantes, puis\nà Rezé, enfin";1,5\n';
  const table = `Nom;Description;Fonds\n${row.repeat(3)}`;
  for (const head of [table, `Liste, en M€\n${table}Source : nous, 2026\n`, table.slice(0, -20)])
    assert.equal(detectSeparator(head), ';', head);
  assert.equal(detectSeparator('Nom,Notes\nBruyane,"a;b\nc;d\ne;f\ng;h"\n'), ',');
});

test('spaces after a closing quote are ignored, and those inside quotes are kept', async () => {
  const text = 'a;b\n"Dupont; fils" ;"dit ""oui"" ; puis ""non"""  \n"Le Chat" SAS;"x" ';
  for (const size of [1, 2, 5, 1000])
    assert.deepEqual(
      (await read(text, size)).slice(1).map((one) => one.cells),
      [
        ['Dupont; fils', 'dit "oui" ; puis "non"'],
        ['"Le Chat" SAS', 'x'],
      ],
    );
});
