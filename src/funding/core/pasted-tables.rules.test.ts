import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setApart, textParts, withCellsMarked, withPastedTables } from './pasted-tables.rules.ts';

const head = ['Échéance', 'Capital', 'Intérêts'];
const rows = [
  ['30/06/2029', '30 000,00', '2 250,00'],
  ['30/06/2030', '30 000,00 €', '750,00'],
];
const joined = (separator, all = [head, ...rows]) => all.map((row) => row.join(separator)).join('\n');

test('cells are found between tabs, semicolons, bars or wide spaces, and the prose around them stays', () => {
  for (const separator of ['\t', '\t\t', ';', ' ; ', ' | ', '   '])
    assert.deepEqual(
      textParts(`Avant :\n${joined(separator)}\n\nAprès ; fin.`),
      ['Avant :', { head, rows }, 'Après ; fin.'],
      JSON.stringify(separator),
    );
  assert.deepEqual(textParts('| A | B |\n|---|--:|\n| x | 1 |'), [{ head: ['A', 'B'], rows: [['x', '1']] }]);
});

test('each cell stays in its column when some are empty, trimmed or on several lines', () => {
  assert.deepEqual(textParts('An 2029\t2030\nCapital\t1,5\t2\nTotal\t\t3\nNote\t4'), [
    {
      head: ['', 'An 2029', '2030'],
      rows: [
        ['Capital', '1,5', '2'],
        ['Total', '', '3'],
        ['Note', '4', ''],
      ],
    },
  ]);
  assert.deepEqual(textParts('Date\t"Capital\ndû"\n2029\t5'), [
    { head: ['Date', 'Capital dû'], rows: [['2029', '5']] },
  ]);
  assert.deepEqual(textParts(joined('\t', rows)), [{ head: null, rows }]);
  assert.deepEqual(textParts(joined('\t', [rows[0]])), [{ head: null, rows: [rows[0]] }]);
});

test('sentences, lists and indented lines are not tables', () => {
  for (const text of [
    'Trois échéances ; un différé de 12 mois.\nUne caution ; aucun frais.',
    '30 000 € ;\n20 000 € ;',
    '-\tune caution\n-\tun nantissement',
    '1.\tDifféré\n2.\tCaution',
    '\tPremier alinéa.\n\tSecond alinéa.',
    'Fin de phrase.  Suite.\nAutre phrase.  Suite.\n',
    'Différé :\t12 mois',
  ])
    assert.deepEqual(textParts(text), [text]);
});

test('a clause keeps its opening words out of the table, and a cell keeps the columns apart', () => {
  const text = `Motifs : ${setApart(joined('\t', rows))}`;
  assert.partialDeepStrictEqual(withPastedTables([{ kind: 'paragraph', text }], 'fr'), [
    { kind: 'paragraph', text: 'Motifs :' },
    { kind: 'table', rows },
  ]);
  const wide = [[...'abcdefghi'], [...'123456789']];
  assert.deepEqual(withPastedTables([{ kind: 'paragraph', text: joined('\t', wide) }], 'fr'), [
    { kind: 'paragraph', text: joined(' | ', wide) },
  ]);
  assert.equal(withCellsMarked(joined('\t')), joined(' | '));
});
