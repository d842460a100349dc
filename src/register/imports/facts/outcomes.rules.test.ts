import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import { batchesByCount } from '#register/actors/figures/data/batches.rules.ts';
import { countOnce } from '#register/actors/figures/data/count-once.rules.ts';
import type { FactReport } from '#register/actors/figures/data/fact.rules.ts';
import { yearKey } from '#register/actors/model/figure.rules.ts';
import { readFacts, wholePlan } from '../../../../test/harness/facts-file.ts';

const today = '2026-11-23';
const cited = { title: 'T', publisher: 'P', url: null, published: null, licence: null };
const source = { ...cited, readOn: today, mark: 'S' } as const;
const index = new ActorIndex(
  ['Alpha', 'Bravo', 'Delta'].map((name) => ({
    id: name,
    slug: name.toLowerCase(),
    state: 'listed' as const,
    name,
    names: [name],
    sirens: [],
    aliases: [],
    communeCode: null,
  })),
);

async function draftOf(lines: readonly string[]) {
  const { table } = await readFacts(['Entreprise;Type;Date;Valeur;Confidentiel', ...lines].join('\n'));
  return { table, source, confidential: false };
}

test('the plan is the same whatever the size of its batches', async () => {
  const earlier = await draftOf([
    'Alpha;Effectif;2022;10;',
    'Bravo;Effectif;2022;20;',
    'Delta;Effectif;2022;30;',
  ]);
  const { facts } = await wholePlan(earlier, { index }, today);
  const [alpha, bravo, delta] = facts.map(
    ({ content, actor }): FactReport => ({
      ...content,
      id: `stored ${actor.id}`,
      source: { ...cited, slug: 't', consulted: today },
      mark: 'S',
      readOn: today,
      rank: 1,
      disputed: false,
      fromFigures: false,
    }),
  );
  assert.ok(alpha && bravo && delta);
  const register = {
    index,
    companies: [
      { id: 'Alpha', facts: countOnce([alpha]) },
      { id: 'Bravo', facts: countOnce([bravo]) },
    ],
    removed: [{ ...delta, actor: 'Delta', wasImported: true }],
    confidential: new Set([yearKey('Delta', 'headcount', '2024')]),
  };
  const expected = [
    ['Alpha;Effectif;2023;11;', 'known'],
    ['Bravo;Effectif;2022;20;', 'known'],
    ['Delta;Effectif;2022;30;', 'removed'],
    ['Bravo;Levée;2024-03-14;2 M€;', 'new'],
    ['Alpha;Effectif;2022;10;oui', 'hidden stored Alpha'],
    ['Delta;Effectif;2024;31;', 'withheld'],
    ['Alpha;Levée;2024-03-14;2 M€;', 'new'],
    ['Bravo;Levée;2024-04-02;2 M€;', 'repeat'],
    ['Alpha;Effectif;2022;10;oui', 'known'],
    ['Bravo;Levée;2024-03-14;2 M€;', 'known'],
    ['Alpha;Effectif;2023;11;oui', 'new'],
  ] as const;
  const draft = await draftOf(expected.map(([line]) => line));
  for (const size of [1, 7, 9, 1_000]) {
    const plan = await wholePlan(draft, register, today, size);
    assert.deepEqual(
      plan.facts.map(({ line, outcome, replaces }) => [line, [outcome, ...replaces].join(' ')]),
      expected.map(([, outcome], rank) => [rank + 2, outcome]),
      `batches of ${size}`,
    );
  }
});

test('a batch holds no more than its size, unless one item does', () => {
  assert.deepEqual(
    batchesByCount([2, 3, 1, 9, 4, 1], (count) => count, 5),
    [[2, 3], [1], [9], [4, 1]],
  );
});

test('a line with no value is counted, unless it has an error', async () => {
  const file = ['Entreprise;Effectif 2024;Effectif 2025', 'Alpha;;12', 'Bravo;;', 'Unknown;;', 'Delta;;'];
  const { table } = await readFacts(file.join('\n'));
  const plan = await wholePlan({ table, source, confidential: false }, { index }, today);
  assert.deepEqual(
    [plan.facts.map(({ line }) => line), plan.faults.map(({ line }) => line), plan.linesWithoutValue],
    [[2], [4], [3, 5]],
  );
});
