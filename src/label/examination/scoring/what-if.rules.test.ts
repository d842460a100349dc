import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { WhatIf } from '../../model/score-scale.rules.ts';
import { rankedIf, readWhatIf } from './what-if.rules.ts';

const criteria = [
  { key: 'C1', weight: 1 },
  { key: 'C2', weight: 1 },
];
const scale = { min: 0, max: 5, step: 0.5 };
const plain: WhatIf = { weights: { C1: 1, C2: 1 }, threshold: null, places: null, budget: null, each: null };
const review = (dossier: string, C1: number, C2: number) => ({ dossier, expert: 'x', scores: { C1, C2 } });
const of = {
  dossiers: ['a', 'b', 'c', 'd'],
  criteria,
  reviews: [review('a', 5, 1), review('b', 3, 4), review('c', 4, 2)],
};

test('an address without anything is the edition itself; blanks and commas are read as people write them', () => {
  assert.deepEqual(readWhatIf({}, criteria, scale), { ok: true, value: plain });
  const typed = { 'poids-C1': '2,5', seuil: ' 3,5', places: '', budget: '100 000', cout: '30 000' };
  const read = readWhatIf(typed, criteria, scale);
  assert.deepEqual(read.ok && read.value, {
    ...{ weights: { C1: 2.5, C2: 1 }, threshold: 3.5, places: null, budget: 100_000, each: 30_000 },
  });
});

test('every fault is told at once, at its field', () => {
  const read = readWhatIf({ 'poids-C1': '-1', seuil: '6', places: '1,5', budget: '10' }, criteria, scale);
  assert.deepEqual(read.ok ? [] : read.refusals, [
    { field: 'poids-C1', code: 'NOT_A_WEIGHT' },
    { field: 'seuil', code: 'NOT_ON_SCALE' },
    { field: 'places', code: 'NOT_A_COUNT' },
    { field: 'cout', code: 'AMOUNTS_TOGETHER' },
  ]);
  const zero = readWhatIf({ 'poids-C1': '0', 'poids-C2': '0' }, criteria, scale);
  assert.deepEqual(zero.ok ? [] : zero.refusals, [{ field: 'poids-C1', code: 'WEIGHTS_ALL_ZERO' }]);
});

test('other weights give other ranks, beside the real ones', () => {
  const rows = rankedIf({ ...plain, weights: { C1: 1, C2: 0 } }, of);
  assert.deepEqual(
    rows.map(({ id, rank, rankIf, outcome }) => [id, rank, rankIf, outcome]),
    [
      ['a', 2, 1, null],
      ['c', 2, 2, null],
      ['b', 1, 3, null],
      ['d', null, null, null],
    ],
  );
});

const outcomes = (asked: Partial<WhatIf>) =>
  Object.fromEntries(rankedIf({ ...plain, ...asked }, of).map((one) => [one.id, one.outcome]));

test('a threshold, a number of labels or a budget says who would be kept; equals at the limit are not told apart', () => {
  assert.deepEqual(outcomes({ threshold: 3.5 }), { a: 'below', b: 'kept', c: 'below', d: 'unknown' });
  assert.deepEqual(outcomes({ places: 1 }), { a: 'full', b: 'kept', c: 'full', d: 'unknown' });
  assert.deepEqual(outcomes({ places: 2 }), { a: 'tie', b: 'kept', c: 'tie', d: 'unknown' });
  assert.deepEqual(outcomes({ budget: 100, each: 30 }), { a: 'kept', b: 'kept', c: 'kept', d: 'unknown' });
  assert.deepEqual(outcomes({ places: 3, budget: 100, each: 90 }), {
    ...{ a: 'full', b: 'kept', c: 'full', d: 'unknown' },
  });
});
