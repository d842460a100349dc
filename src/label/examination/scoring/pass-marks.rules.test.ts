import assert from 'node:assert/strict';
import { test } from 'node:test';
import { missedMarks, rankScored } from '#jury/public.ts';
import { passMarksOf } from '../../model/score-scale.rules.ts';

test('an edition’s thresholds are pass marks, and an expert with no opinion gives no review', () => {
  const criteria = [
    { key: 'C1', name: { fr: 'Équipe', en: 'Team' }, weight: 1, threshold: 2 },
    { key: 'C2', name: { fr: 'Marché', en: 'Market' }, weight: 1, threshold: null },
  ];
  const reviews = [{ scores: { C1: 1.5, C2: 4.5 } }, { scores: { C1: null, C2: null } }];
  const [row] = rankScored([{ reviews }], criteria);
  assert.partialDeepStrictEqual(row, { mean: 3, scored: 1, abstained: 1 });
  assert.deepEqual(missedMarks(row, passMarksOf({ threshold: 3, criteria })), [
    { criterion: { fr: 'C1. Équipe', en: 'C1. Team' }, mean: 1.5, mark: 2, mustExceed: false },
  ]);
});
