import assert from 'node:assert/strict';
import { test } from 'node:test';
import { shownFigures } from './ranking.rules.ts';
import { juryResults, reviewScore, sharedRanks } from './results.rules.ts';

const criteria = [
  { key: 'C1', weight: 1 },
  { key: 'C2', weight: 3 },
];
const scale = { min: 0, max: 5, step: 0.5 };

test('a criterion on which an expert does not pronounce is left out of the mean, and is no zero', () => {
  assert.equal(reviewScore({ C1: 2, C2: 4 }, criteria), 3.5);
  assert.equal(reviewScore({ C1: 2, C2: null }, criteria), 2);
  assert.equal(reviewScore({ C1: 0 }, criteria), 0);
  assert.equal(reviewScore({}, criteria), null);
  assert.equal(reviewScore({ C1: 4 }, [{ key: 'C1', weight: 0 }]), null);
});

test('a dossier that nobody scored has no figure; its criteria say how many did not pronounce', () => {
  const reviews = [
    { dossier: 'a', expert: 'x', scores: { C1: 3, C2: null } },
    { dossier: 'a', expert: 'y', scores: { C1: 4, C2: null } },
  ];
  const { dossiers, calibration } = juryResults({ dossiers: ['a', 'b'], criteria, scale, reviews });
  assert.deepEqual(dossiers[0]?.criteria, [
    { criterion: 'C1', mean: 3.5, scored: 2, abstained: 0 },
    { criterion: 'C2', mean: null, scored: 0, abstained: 2 },
  ]);
  assert.equal(dossiers[0]?.figures?.raw, 3.5);
  assert.equal(dossiers[1]?.figures, null);
  assert.equal(calibration?.identifiable, true);
  assert.equal(juryResults({ dossiers: ['a'], criteria, scale, reviews: [] }).calibration, null);
});

test('where no difference between dossiers can be told, no interval and no calibrated rank pretend to', () => {
  const score = (dossier: string, expert: string, C1: number) => ({ dossier, expert, scores: { C1 } });
  const reviews = [
    score('a', 'x', 4),
    score('a', 'y', 2),
    score('b', 'x', 2),
    score('b', 'y', 4),
    score('b', 'z', 3.5),
  ];
  const { dossiers, calibration } = juryResults({ dossiers: ['a', 'b'], criteria, scale, reviews });
  assert.ok(calibration?.notes.some((note) => note.code === 'DOSSIERS_ALIKE'));
  for (const { figures } of dossiers) {
    assert.deepEqual([figures?.low, figures?.high, figures?.rank], [null, null, null]);
    assert.ok(figures?.raw !== undefined && !figures.flags.includes('RANK_CHANGES'));
  }
});

test('experts who share no dossier cannot be compared, and ranks stay within their group', () => {
  const reviews = [
    { dossier: 'a', expert: 'x', scores: { C1: 2, C2: 2 } },
    { dossier: 'b', expert: 'y', scores: { C1: 5, C2: 5 } },
  ];
  const { dossiers, calibration } = juryResults({ dossiers: ['a', 'b'], criteria, scale, reviews });
  assert.equal(calibration?.identifiable, false);
  assert.deepEqual(
    dossiers.map((one) => one.figures?.rawRank),
    [1, 1],
  );
});

test('equal means share a rank, raw and calibrated, and the next rank is skipped', () => {
  const means = new Map([
    ['a', 0.1 + 0.2],
    ['b', 4],
    ['c', 0.3],
    ['d', 0],
    ['e', null],
  ]);
  assert.deepEqual(
    [...sharedRanks(means)].map(([id, { rank }]) => id + rank),
    ['b1', 'a2', 'c2', 'd4'],
  );
  const given = { a: [3, 4], b: [5, 5], c: [4, 3], d: [1, 2] };
  const reviews = Object.entries(given).flatMap(([dossier, scores]) =>
    scores.map((score, expert) => ({ dossier, expert: `e${expert}`, scores: { C1: score } })),
  );
  const of = {
    dossiers: Object.keys(given),
    criteria: [{ key: 'C1', weight: 1 }],
    scale: { min: 0, max: 5, step: 1 },
  };
  assert.deepEqual(
    juryResults({ ...of, reviews }).dossiers.map(({ figures }) => `${figures?.rawRank} ${figures?.rank}`),
    ['2 2', '1 1', '2 2', '4 4'],
  );
});

test('adjusted scores that are shown as equal share a rank, and what is shown stays within the scale', () => {
  const ten = { min: 0, max: 10, step: 1 };
  const given = { a: [10, 9], b: [7.201, 7.2], c: [7.2, 7.2], d: [0, 1] };
  const reviews = Object.entries(given).flatMap(([dossier, scores]) =>
    scores.map((C1, at) => ({ dossier, expert: `e${at}`, scores: { C1 } })),
  );
  const results = juryResults({ dossiers: Object.keys(given), criteria, scale: ten, reviews });
  const exact = results.dossiers.map((one) => one.figures);
  assert.deepEqual(
    exact.map((one) => one?.rank),
    [1, 2, 3, 4],
  );
  assert.ok((exact[0]?.high ?? 0) > 10 && (exact[3]?.low ?? 0) < 0, 'files for programs keep the estimate');
  const shown = [...shownFigures(results, ten).values()];
  assert.deepEqual(
    shown.map((one) => [one.rawRank, one.rank]),
    [
      [1, 1],
      [2, 2],
      [2, 2],
      [4, 4],
    ],
  );
  assert.deepEqual(
    shown.flatMap((one) => one.flags),
    [],
  );
  assert.deepEqual([shown[0]?.high, shown[3]?.low], [10, 0]);
});
