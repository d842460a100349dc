import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assignCovering, type Coverage, type Pair, pairKey } from './cover.rules.ts';
import type { Instance } from './instance.rules.ts';

function drawnFrom(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

/** Three dossiers, four experts, conflicts and needs drawn; small enough to try every assignment. */
function drawn(seed: number, objective: Instance['objective']) {
  const draw = drawnFrom(seed * 7919 + 1);
  const dossiers = ['d1', 'd2', 'd3'].map((id) => ({ id, reviews: 1 + draw(2) }));
  const experts = ['e1', 'e2', 'e3', 'e4'].map((id) => ({ id, min: draw(2), max: 2 }));
  const pairs = dossiers.flatMap((dossier) =>
    experts.flatMap((expert) =>
      draw(6) === 0 ? [] : [{ dossier: dossier.id, expert: expert.id, cost: draw(9) }],
    ),
  );
  const coverages: Coverage[] = dossiers.map((one) => ({
    dossier: one.id,
    need: 'finance',
    experts: new Set(experts.filter(() => draw(2) === 0).map((expert) => expert.id)),
  }));
  const instance: Instance = { objective, seed: 1, dossiers, experts, pairs };
  const taken = draw(2) === 0 ? pairs.slice(0, 1) : [];
  return { instance, coverages, taken };
}

/** Every way, counted one by one: the least total, or the least worst, that keeps all of it. */
function oracle(instance: Instance, taken: readonly Pair[], coverages: readonly Coverage[]): number | null {
  const { pairs, dossiers, experts, objective } = instance;
  let least: number | null = null;
  for (let bits = 0; bits < 2 ** pairs.length; bits += 1) {
    const chosen = pairs.filter((_, at) => (bits >> at) & 1);
    const count = (kind: keyof Pair, id: string) => chosen.filter((one) => one[kind] === id).length;
    const isKept =
      dossiers.every((one) => count('dossier', one.id) === one.reviews) &&
      experts.every((one) => count('expert', one.id) >= one.min && count('expert', one.id) <= one.max) &&
      taken.every((one) => chosen.some((other) => pairKey(other) === pairKey(one))) &&
      coverages.every((one) =>
        chosen.some((pair) => pair.dossier === one.dossier && one.experts.has(pair.expert)),
      );
    if (!isKept) continue;
    const sums = dossiers.map((one) =>
      chosen.filter((pair) => pair.dossier === one.id).reduce((sum, pair) => sum + pair.cost, 0),
    );
    const value = objective === 'fair' ? Math.max(...sums) : sums.reduce((sum, one) => sum + one, 0);
    if (least === null || value < least) least = value;
  }
  return least;
}

for (const objective of ['cost', 'fair'] as const)
  test(`with needs and pairs taken by hand, nothing does better (${objective}): every way is tried beside it`, () => {
    const outcomes = { yes: 0, no: 0 };
    for (let seed = 1; seed <= 60; seed += 1) {
      const { instance, taken, coverages } = drawn(seed, objective);
      const best = oracle(instance, taken, coverages);
      const found = assignCovering(instance, taken, coverages);
      assert.equal(found.feasible, best !== null, `seed ${seed}`);
      outcomes[found.feasible ? 'yes' : 'no'] += 1;
      if (!found.feasible) continue;
      assert.ok(found.proven, `seed ${seed}`);
      assert.equal(objective === 'fair' ? found.worst : found.cost, best, `seed ${seed}`);
      assert.deepEqual(assignCovering(instance, taken, coverages), found, 'the same again (JRY-10)');
    }
    assert.ok(outcomes.yes > 10 && outcomes.no > 5, JSON.stringify(outcomes));
  });

test('what is missing is named', () => {
  const instance: Instance = {
    ...{ objective: 'fair', seed: 1 },
    dossiers: [{ id: 'd', reviews: 1 }],
    experts: [{ id: 'e', min: 0, max: 1 }],
    pairs: [{ dossier: 'd', expert: 'e', cost: 0 }],
  };
  const need = { dossier: 'd', need: 'finance', experts: new Set<string>() };
  const found = assignCovering(instance, [], [need]);
  assert.deepEqual(found, { feasible: false, kind: 'needs', missing: [need], certain: true });
  assert.equal(assignCovering({ ...instance, pairs: [] }, [], []).feasible, false);
});
