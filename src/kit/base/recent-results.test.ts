import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dropUnusedValues } from './memory-room.ts';
import { PreparedMap } from './prepared-places.ts';
import { pinnedRecentResults, recentResults } from './recent-results.ts';

test('recent results are dropped when memory is short, unless they are pinned', () => {
  const [recent, pinned] = [recentResults<string>(3), pinnedRecentResults<string>(3)];
  const readBoth = (value: string) => [recent('key', () => value), pinned('key', () => value)];
  readBoth('first');
  dropUnusedValues(60_000);
  assert.deepEqual(readBoth('second'), ['first', 'first']);
  dropUnusedValues(0);
  assert.deepEqual(readBoth('third'), ['third', 'first']);
});

test('fewer results are kept when their keys or texts are long', () => {
  for (const [length, keyLength, kept] of [
    [10, 1, 10],
    [150_000, 1, 6],
    [1, 150_000, 6],
    [2_000_000, 1, 4],
  ]) {
    const recent = recentResults<string>(10);
    const keys = Array.from({ length: 12 }, (_, rank) => String(rank).padEnd(keyLength));
    for (const key of keys) recent(key, () => 'x'.repeat(length));
    const firstLost = keys.toReversed().findIndex((key) => recent(key, () => 'lost') === 'lost');
    assert.equal(firstLost, kept);
  }
});

test('a place that something holds stays the same object after its part is dropped', () => {
  const communes = new PreparedMap<object>('communes');
  const grenoble = communes.get('38185');
  assert.ok(grenoble);
  dropUnusedValues(0);
  assert.equal(communes.get('38185'), grenoble);
});
