import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { formOf } from '#kit/http/form.ts';
import { Questions } from '#kit/imports/questions.ts';
import { ownField } from '#register/actors/fields/describe.rules.ts';
import { readBracket } from '#register/actors/figures/data/bracket.rules.ts';
import { readClipboard } from './clipboard.rules.ts';
import { groupedText } from './grid.rules.ts';
import { headcountField } from './headcount.rules.ts';
import { batchNotation } from './paste.rules.ts';

const own = (key, type) => ownField({ key, label: { fr: key, en: key }, type, choices: [], public: false });
const [number, other, date, text] = [
  own('n', 'number'),
  own('o', 'number'),
  own('d', 'date'),
  own('t', 'text'),
];
const sample = (name) =>
  readFileSync(new URL(`../../../../test/fixtures/lists/paste/${name}.tsv`, import.meta.url), 'utf8');

/** Each cell's value, its fault's code, or `?` while a question is open. Null answers stand for typed cells. */
function read(clipboard, fields, answers = {}, lang = 'fr') {
  const block = readClipboard(clipboard);
  const cells = block.flatMap((line) => line.map((cell, at) => ({ column: fields[at].key, text: cell })));
  const ask = answers && new Questions(formOf(new URLSearchParams(answers))).ask;
  const notationOf = batchNotation(cells, lang, ask);
  return block.flatMap((line) =>
    line.map((cell, at) => {
      const notation = notationOf(fields[at], cell);
      const value = notation && fields[at].parse(cell, notation);
      return value ? (value.ok ? value.value : value.refusals[0].code) : '?';
    }),
  );
}

test('the cells of a paste settle its numbers and dates, in any column', () => {
  for (const answers of [{}, null]) {
    assert.deepEqual(read(sample('thousands-comma'), [number], answers), ['12500', '1250000', '8000']);
    assert.deepEqual(read(sample('month-first-dates'), [date], answers), [
      '2026-03-04',
      '2026-11-25',
      '2026-12-01',
    ]);
  }
  assert.deepEqual(read('1.250\t3,5', [number, other], {}, 'en'), ['1250', '3.5']);
  assert.deepEqual(read('03/04/2026\tvu le 25/12/2026', [date, text]), ['?', 'vu le 25/12/2026']);
  assert.deepEqual(read('03/04/2026\t25/12/2026', [date, text]), ['2026-04-03', '25/12/2026']);
});

test('what a paste does not settle is asked, and what is typed follows the language', () => {
  const doubtful = '12,500\t03/04/2026\n7\t04/04/2026';
  assert.deepEqual(read(doubtful, [number, date]), ['?', '?', '7', '2026-04-04']);
  const answers = { decimals: '.', dates: 'month-first' };
  assert.deepEqual(read(doubtful, [number, date], answers), ['12500', '2026-03-04', '7', '2026-04-04']);
  assert.deepEqual(read(doubtful, [number, date], null), ['12.5', '2026-04-03', '7', '2026-04-04']);
  assert.deepEqual(read('25/03/2026\n03/25/2026\n01/02/2026', [date]), ['2026-03-25', '2026-03-25', '?']);
});

test('a headcount is a whole number or a bracket, which never becomes a number', () => {
  const headcount = [headcountField(2026)];
  assert.deepEqual(read(sample('headcount-thousands-comma'), headcount), ['1200', '35']);
  assert.deepEqual(read('1.200\n4,5\n19-10\n10-19-3', headcount), [
    '1200',
    ...Array(3).fill('HEADCOUNT_INVALID'),
  ]);
  const cases = [
    ['10-19', '10-19', 10, 19],
    ['10 à 19', '10-19', 10, 19],
    ['de 1 000 à 1 999 salariés', '1000-1999', 1000, 1999],
    ['1,001–5,000 employees', '1001-5000', 1001, 5000],
    ['1 ou 2 salariés', '1-2', 1, 2],
    ['<10', '<10', 0, 9],
    ['plus de 250', 'plus de 250', 251, Infinity],
    ['10 000 salariés et plus', '10 000 salariés et plus', 10_000, Infinity],
    ['50+', '50+', 50, Infinity],
  ];
  for (const [typed, value, low, high] of cases) {
    assert.deepEqual([...read(typed, headcount), readBracket(value)], [value, { low, high }]);
    for (const lang of ['fr', 'en'])
      assert.deepEqual(read(headcount[0].show(value, lang), headcount), [value]);
  }
});

test('a lone quote takes in no row, and a quoted line break stays', () => {
  assert.deepEqual(readClipboard(sample('opening-quote')), [
    ['"À rappeler', 'Nord'],
    ['Vu au salon', 'Sud'],
    ['Écran 27"', 'Est'],
  ]);
  assert.deepEqual(read(sample('two-lines'), [text]), ['Ligne 1\nLigne 2']);
});

test('a four-digit quantity is drawn like a sum, and a year or a code is not', () => {
  assert.deepEqual(
    ['4900', '-1200,5', '2024', '490', '36\u202f600', '1000 à 1999'].map((one) =>
      groupedText(one, { quantities: 'except years' }, 'fr'),
    ),
    ['4\u202f900', '-1\u202f200,5', '2024', '490', '36\u202f600', '1000 à 1999'],
  );
  assert.equal(groupedText('2024', { quantities: 'all' }, 'en'), '2,024');
  assert.equal(groupedText('4900', { quantities: 'none' }, 'fr'), '4900');
});
