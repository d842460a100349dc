import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isRewritten } from '#kit/tables/rewritten.ts';
import { columnType } from './column-types.rules.ts';

test('a new column takes the type that keeps all its values', () => {
  for (const [expected, ...cells] of [
    ['boolean', 'checked'],
    ['boolean', 'x', 'X'],
    ['boolean', 'O', 'N'],
    ['text', 'F'],
    ['number', '0', '1'],
    ['number', '1 200,50 €', '-3 €'],
    ['text', '12 €', '$12'],
    ['text', '12', '007'],
    ['text', '12', '10 à 15'],
    ['text', '12345678901234567890'],
    ['date', '11/25/2024', '2024-03'],
    ['text', '3/4'],
    ['link', 'https://a.example/b', 'www.a.example'],
    ['choice', 'Or', 'or', 'Argent', 'Or'],
    ['choice', 'Gap, Alpes', 'Gap, Alpes', 'Sète, Hérault', 'Sète, Hérault'],
    ['choices', 'Or, Argent', 'Or', 'Argent'],
    ['text', 'A+', 'A-', 'A+', 'A-'],
  ])
    assert.equal(columnType('Divers', cells), expected, cells.join(' / '));
});

test('a cell that a spreadsheet rewrote is told from one that was edited', () => {
  for (const [original, saved, edited] of [
    ['0476000000', '476000000', '476000001'],
    ['12E3', '1.20E+04', '12'],
    ['3/4', '04/03/26', '05/03/26'],
    ['12345678901234567890', '1,23457E+19', '1,23E+18'],
    ['50%', '50.00%', '50'],
    ['18:30', '06:30:00 PM', '06:30'],
    ['1,500', '1,5', '15'],
    ['true', 'VRAI', 'FAUX'],
  ] as const)
    assert.deepEqual([isRewritten(original, saved), isRewritten(original, edited)], [true, false], original);
});
