import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Pair, pairKey } from './cover.rules.ts';
import { type Spread, spread } from './spread.rules.ts';

const named = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, rank) => prefix + rank);
const base: Spread = {
  applications: named('a', 30),
  jurors: named('j', 5),
  readers: 2,
  kept: [],
  barred: new Set(),
  preferred: new Set(),
};
const counts = (pairs: readonly Pair[], by: keyof Pair): number[] =>
  [...new Set([...Map.groupBy(pairs, (one) => one[by]).values()].map((all) => all.length))].sort(
    (a, b) => a - b,
  );

test('each application has its jurors and loads are even, across the parts of a large call too', () => {
  for (const [size, loads] of [
    [30, [12]],
    [251, [100, 101]],
  ] as const) {
    const pairs = spread({ ...base, applications: named('a', size) });
    assert.deepEqual([counts(pairs, 'dossier'), counts(pairs, 'expert')], [[2], loads]);
  }
});

test('applications that arrive one by one end up evenly spread', () => {
  const kept: Pair[] = [];
  for (let size = 1; size <= 30; size += 1)
    kept.push(...spread({ ...base, applications: named('a', size), kept }));
  assert.deepEqual([counts(kept, 'dossier'), counts(kept, 'expert')], [[2], [12]]);
});

test('conflicts are never assigned, even when they leave too few jurors or unequal loads', () => {
  const barred = new Set([
    ...named('j', 4).map((expert) => pairKey({ dossier: 'a0', expert })),
    ...named('a', 28).map((dossier) => pairKey({ dossier, expert: 'j0' })),
  ]);
  for (const readers of [2, null]) {
    const pairs = spread({ ...base, readers, barred });
    assert.ok(pairs.every((one) => !barred.has(pairKey(one))));
    assert.deepEqual(counts(pairs, 'dossier'), readers ? [1, 2] : [1, 4, 5]);
  }
});

test('a new juror takes a share, and nothing else moves', () => {
  const preferred = new Set(spread(base).map(pairKey));
  const pairs = spread({ ...base, jurors: named('j', 6), preferred });
  assert.deepEqual(counts(pairs, 'expert'), [10]);
  assert.equal(pairs.filter((one) => !preferred.has(pairKey(one))).length, 10);
});
