import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { csvLine, disarmed, toCsv, unguarded } from './csv.ts';

test('what a cell holds comes back: commas, quotes, line breaks of each kind; null is empty, not zero', () => {
  const rows = [
    ['a,b', 'say "yes"', 'one\ntwo'],
    ['one\r\ntwo', 'one\rtwo', 'é'],
    [null, 0, ''],
  ] as const;
  assert.deepEqual(parse(toCsv(['x', 'y', 'z'], rows)), [
    ['x', 'y', 'z'],
    ['a,b', 'say "yes"', 'one\ntwo'],
    ['one\r\ntwo', 'one\rtwo', 'é'],
    ['', '0', ''],
  ]);
});

test('only a cell with a comma, a quote or a line end is quoted', async () => {
  const text = fc.string({ unit: fc.constantFrom(...'a ,"\r\n\t=\';é#\\\ufeff') });
  const written = (cell: string | number | null): string => {
    const safe = typeof cell === 'string' ? disarmed(cell) : String(cell ?? '');
    return /[",\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
  };
  await fc.assert(
    fc.property(fc.array(fc.oneof(text, fc.constant(null), fc.integer()), { minLength: 1 }), (row) =>
      assert.equal(csvLine(row), `${row.map(written).join(',')}\r\n`),
    ),
  );
});

test('a cell that a spreadsheet would run is kept from running, unless a standard wants it as it is', () => {
  assert.equal(toCsv(['x'], [['=1+1']]), "x\r\n'=1+1\r\n");
  assert.equal(toCsv(['x'], [['=1+1']], { raw: true }), 'x\r\n=1+1\r\n');
});

test('a guarded cell gives back what it held, whatever apostrophes it began with', () => {
  for (const cell of ['=1', "'=1", "''+1", "l'eau", "'Bonjour'", '-', '', '\tx']) {
    const [[back = ''] = []] = parse(toCsv([cell], [])) as string[][];
    const [, [guarded = ''] = []] = parse(toCsv(['x'], [[cell]])) as string[][];
    assert.equal(unguarded(guarded), cell);
    assert.equal(back, cell, 'a head is ours, and stays as it is');
  }
});
