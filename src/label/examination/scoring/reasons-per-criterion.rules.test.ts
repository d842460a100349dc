import assert from 'node:assert/strict';
import { test } from 'node:test';
import { reasonsPerCriterion } from './reasons-per-criterion.rules.ts';

const scale = { min: 0, max: 5, step: 0.5 };
const criteria = [{ key: 'C1', name: { fr: 'Écosystème', en: 'Ecosystem' } }];
const reasons = (...scores: (number | null)[]) => {
  const opinions = scores.map((score, rank) => ({ criterion: 'C1', score, reason: `Raison ${9 - rank}` }));
  const [one] = reasonsPerCriterion({ criteria, scale, opinions, names: [] });
  assert.ok(one);
  return one;
};

const cases = [
  [[4, 3.5, 3.5], 'strong', 3.7],
  [[3, 2.5], 'fair', 2.8],
  [[2, 2.5, 2], 'weak', 2.2],
  [[0, 0], 'weak', 0],
  [[2, 4], 'divided', 3],
  [[null, null], 'unknown', null],
  [[], 'unknown', null],
  [[4, null], 'strong', 4],
] as const;
for (const [scores, verdict, mean] of cases) {
  test(`scores ${JSON.stringify(scores)} read as « ${verdict} »`, () => {
    const one = reasons(...scores);
    assert.deepEqual([one.verdict, one.mean], [verdict, mean]);
  });
}

test('the sentence is said in both languages, with how many opinions it rests on', () => {
  assert.deepEqual(reasons(3, 2.5).said, {
    fr: 'C1. Écosystème\u00a0: point à consolider, 2,8 sur 5 en moyenne (2 avis).',
    en: 'C1. Ecosystem: needs strengthening, 2.8 out of 5 on average (2 reviews).',
  });
  assert.match(reasons(null).said.fr, /aucun expert ne s’est prononcé/);
});

test('no name of an expert is left in what they wrote, and the order of remarks says nothing of who wrote them', () => {
  const opinions = [
    { criterion: 'C1', score: 4, reason: 'Vu sur place. Signé : EXPERT 1 (fictif)' },
    { criterion: 'C1', score: 4, reason: 'Masse critique réelle' },
  ];
  const [one] = reasonsPerCriterion({ criteria, scale, opinions, names: ['Expert 1 (fictif)', ''] });
  assert.deepEqual(one?.remarks, ['Masse critique réelle', 'Vu sur place. Signé : […]']);
});
