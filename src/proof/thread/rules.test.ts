import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Item, itemsShown, linesBetween, type Step, shortened } from './rules.ts';

const step = (...from: Item['from'][]): Step => ({
  name: 'source',
  empty: '',
  items: from.map((one, index) => ({
    id: String(index),
    title: '',
    value: '',
    details: [],
    href: '',
    from: one,
  })),
});

test('a line joins an item to those it rests on, and is dotted beside an empty step', () => {
  assert.deepEqual(linesBetween(step([], []), step(['1'])), [
    { path: 'M0 75C50 75 50 50 100 50', dotted: false },
  ]);
  for (const lines of [
    linesBetween(step(), step('all')),
    linesBetween(step([]), step()),
    linesBetween(step(), step([])),
  ])
    assert.deepEqual([...new Set(lines.map((line) => line.dotted))], [true]);
});

test('beyond six items, the last box stands for the others and takes their lines', () => {
  const many = step([], [], [], [], [], [], [], []);
  assert.equal(itemsShown(many).length, 5);
  assert.deepEqual(linesBetween(many, step(['5', '7'])), [
    { path: 'M0 91.7C50 91.7 50 50 100 50', dotted: false },
  ]);
});

test('a long text is not cut inside a number', () => {
  for (const number of ['1,000,000', '1\u202f000\u202f000'])
    assert.equal(shortened(`${'a'.repeat(100)} ${number} jobs`), `${'a'.repeat(100)}…`);
});
