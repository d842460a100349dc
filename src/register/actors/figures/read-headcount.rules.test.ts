import assert from 'node:assert/strict';
import { test } from 'node:test';
import { exactHeadcountField, headcountField } from '#register/team-table/table/headcount.rules.ts';
import { readBracket } from './data/bracket.rules.ts';
import { readHeadcount } from './read-headcount.rules.ts';

const brackets: readonly (readonly [string, number, number])[] = [
  ['+250', 250, Infinity],
  ['+ 1 000 collaborateurs', 1000, Infinity],
  ['250+', 250, Infinity],
  ['1001+ employees', 1001, Infinity],
  ['10K+', 10_000, Infinity],
  ['plus de 50', 51, Infinity],
  ['>10', 11, Infinity],
  ['11-50 employees', 11, 50],
  ['1k-5k', 1000, 5000],
  ['10 à 19 salariés', 10, 19],
  ['Entre 3 et 5 salarié(s)', 3, 5],
  ['PME (10 à 249 salariés)', 10, 249],
  ['<10', 0, 9],
  ['-10', 0, 9],
  ['5 or fewer', 0, 5],
];

test('a bracket is never an exact number, imported or typed', () => {
  for (const [text, low, high] of brackets) {
    assert.deepEqual(readBracket(text), { low, high }, text);
    assert.deepEqual(readHeadcount(text), { ok: true, value: { is: 'words', words: text } });
    const typed = headcountField(2025).parse(text);
    assert.deepEqual(typed.ok && readBracket(String(typed.value)), { low, high }, text);
    assert.equal(exactHeadcountField(2025).parse(text).ok, false, text);
  }
});

test('a number followed by its noun is exact, and other texts are no bracket', () => {
  for (const text of ['12', '12 employees', '12 salariés'])
    assert.deepEqual(readHeadcount(text), { ok: true, value: { is: 'number', number: '12' } });
  for (const text of ['12', 'env. 40', '50-10', '+33612345678', '10-20 M€', '+5 %', '2024-01-05'])
    assert.equal(readBracket(text), null, text);
});
