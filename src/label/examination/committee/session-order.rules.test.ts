import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawn } from '#jury/public.ts';
import { difference, type HeardItem, impossiblePins, sessionOrder } from './session-order.rules.ts';

const none = new Map<string, number>();

function paid(items: readonly HeardItem[], order: readonly string[]): number {
  const of = (key: string | undefined) => items.find((one) => one.key === key)?.keptOut ?? [];
  return order.slice(1).reduce((sum, key, index) => sum + difference(of(order[index]), of(key)), 0);
}

function* everyOrder(keys: readonly string[]): Generator<string[]> {
  if (keys.length === 0) yield [];
  for (const [index, key] of keys.entries())
    for (const rest of everyOrder(keys.toSpliced(index, 1))) yield [key, ...rest];
}

function invented(count: number, seed: number): HeardItem[] {
  const below = drawn(seed);
  return Array.from({ length: count }, (_, index) => ({
    key: `d${String(index).padStart(2, '0')}`,
    keptOut: ['a', 'b', 'c', 'd'].filter(() => below(3) === 0),
  }));
}

test('those who leave for one dossier leave for the next: two changes instead of six', () => {
  const items = [
    { key: 'angers', keptOut: ['e1'] },
    { key: 'brest', keptOut: [] },
    { key: 'caen', keptOut: ['e1', 'e2'] },
    { key: 'dijon', keptOut: [] },
  ];
  const found = sessionOrder(items, none, 1);
  assert.deepEqual(found, {
    order: ['brest', 'dijon', 'angers', 'caen'],
    changes: 2,
    alphabetical: 5,
    method: 'exact',
  });
});

test('without an interest the alphabetical order stays, and an empty session has an order', () => {
  const items = ['a', 'b', 'c'].map((key) => ({ key, keptOut: [] }));
  assert.deepEqual(sessionOrder(items, none, 1).order, ['a', 'b', 'c']);
  assert.deepEqual(sessionOrder([], none, 1), { order: [], changes: 0, alphabetical: 0, method: 'exact' });
});

test('up to ten dossiers nothing is better: every order of six was tried (JRY-18)', () => {
  for (let seed = 1; seed <= 12; seed += 1) {
    const items = invented(6, seed);
    const found = sessionOrder(items, none, seed);
    const least = Math.min(
      ...[...everyOrder(items.map((one) => one.key))].map((order) => paid(items, order)),
    );
    assert.equal(found.changes, least, `seed ${seed}`);
    assert.equal(paid(items, found.order), found.changes);
    assert.ok(found.changes <= found.alphabetical);
  }
  assert.equal(sessionOrder(invented(10, 3), none, 1).method, 'exact');
});

test('imposed positions hold, and the best is found around them', () => {
  for (let seed = 1; seed <= 6; seed += 1) {
    const items = invented(6, seed);
    const pinned = new Map([
      ['d04', 1],
      ['d01', 5],
    ]);
    const found = sessionOrder(items, pinned, seed);
    assert.equal(found.order[0], 'd04');
    assert.equal(found.order[4], 'd01');
    assert.equal(new Set(found.order).size, 6);
    const lawful = [...everyOrder(items.map((one) => one.key))].filter(
      (order) => order[0] === 'd04' && order[4] === 'd01',
    );
    assert.equal(found.changes, Math.min(...lawful.map((order) => paid(items, order))), `seed ${seed}`);
  }
});

test('beyond ten a seeded search: never worse than alphabetical, the same again for the same seed', () => {
  for (let seed = 1; seed <= 4; seed += 1) {
    const items = invented(24, seed);
    const pinned = new Map([['d07', 3]]);
    const found = sessionOrder(items, pinned, seed);
    assert.equal(found.method, 'searched');
    assert.equal(found.order[2], 'd07');
    assert.equal(new Set(found.order).size, 24);
    assert.ok(found.changes < found.alphabetical, `${found.changes} for ${found.alphabetical}`);
    assert.deepEqual(sessionOrder(items, pinned, seed), found);
  }
});

test('positions that cannot be are named', () => {
  const pins = new Map([
    ['a', 2],
    ['b', 2],
    ['c', 9],
    ['d', 0],
    ['e', 1.5],
    ['f', 1],
  ]);
  assert.deepEqual(impossiblePins(6, pins), ['b', 'c', 'd', 'e']);
});
