import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { dropUnusedValues } from '../base/memory-room.ts';
import { createCache, createPinnedCache } from './cache.ts';
import { keepAlive } from './in-use.ts';
import { exchangeRows, replaceRows } from './sorted-rows.ts';

const unused = () => assert.fail('not expected');

test('concurrent readers share one load, and updates follow one another', async () => {
  const cache = createCache<string>(1);
  const slow = (text: string) => setImmediate(text);
  const update = ({ value, version }: { value: string; version: string }) =>
    slow(`${value}, since ${version}`);
  const values = await Promise.all([
    cache.get('a', '1', () => slow('loaded'), unused),
    cache.get('a', '1', unused, unused),
    cache.get('a', '2', unused, update),
    cache.get('a', '2', unused, unused),
    cache.get('a', '3', unused, update),
  ]);
  assert.deepEqual(values, [
    'loaded',
    'loaded',
    'loaded, since 1',
    'loaded, since 1',
    'loaded, since 1, since 2',
  ]);
});

test('after a failed update the value is loaded again', async () => {
  const cache = createCache<string>(1);
  await cache.get('a', '1', async () => 'first');
  const failed = cache.get('a', '2', unused, () => Promise.reject(new Error('lost')));
  const next = cache.get('a', '3', async () => 'second', unused);
  await assert.rejects(failed, /lost/);
  assert.equal(await next, 'second');
  await assert.rejects(cache.get('a', '4', () => Promise.reject(new Error('lost'))));
  assert.equal(await cache.get('a', '4', async () => 'third', unused), 'third');
});

test('the least recently used key goes first, and a new version takes no more room', async () => {
  const cache = createCache<string>(2);
  for (const [key, version] of ['a1', 'b1', 'a2', 'a3', 'c1'])
    await cache.get(`${key}`, `${version}`, async () => `${version}`);
  assert.deepEqual(await Promise.all(['a', 'b', 'c'].map(cache.peek)), ['3', undefined, '1']);
});

test('when memory is short, values that are unused go, but not pinned ones nor those that load', async () => {
  const [cache, pinned] = [createCache<string>(3), createPinnedCache<string>(1)];
  await cache.get('old', '1', async () => 'old');
  await pinned.get('old', '1', async () => 'pinned');
  dropUnusedValues(60_000);
  assert.equal(await cache.peek('old'), 'old');
  const loading = cache.get('new', '1', () => setImmediate('new'));
  dropUnusedValues(0);
  await loading;
  assert.deepEqual(await Promise.all([cache.peek('old'), cache.peek('new'), pinned.peek('old')]), [
    undefined,
    'new',
    'pinned',
  ]);
  assert.equal(await cache.get('old', '1', async () => 'again'), 'again');
});

test('a dropped value that a request still holds is not loaded twice, unless it is outdated or deleted', async () => {
  const cache = createCache<{ rows: number[] }>(3);
  const load = async () => {
    const value = { rows: [1] };
    keepAlive(value.rows, value);
    return value;
  };
  const { rows } = await cache.get('rows', '1', load);
  dropUnusedValues(0);
  assert.equal((await cache.get('rows', '1', load)).rows, rows);
  dropUnusedValues(0);
  const newer = await cache.get('rows', '2', load);
  assert.notEqual(newer.rows, rows);
  dropUnusedValues(0);
  cache.delete('rows');
  assert.notEqual(await cache.get('rows', '2', load), newer);
});

test('replaced rows keep the order, and the array when nothing differs', () => {
  const rows = [2, 4, 6, 8];
  const replace = (outdated: number[], fresh: number[]) =>
    replaceRows(
      rows,
      (one) => outdated.includes(one),
      fresh,
      (a, b) => a - b,
    );
  assert.deepEqual(replace([4], [9, 1, 5]), [1, 2, 5, 6, 8, 9]);
  assert.deepEqual(replace([2, 8], []), [4, 6]);
  assert.equal(replace([4, 6], [6, 4]), rows);
});

test('a list that kept its rows over equal copies still loses them when the copies change', () => {
  const byId = (a: { id: number }, b: { id: number }): number => a.id - b.id;
  for (const changed of [1, 20]) {
    const rows = Array.from({ length: 30 }, (_, id) => ({ id, town: 'Meylan' }));
    const copies = structuredClone(rows.slice(0, changed));
    const kept = exchangeRows(rows, rows.slice(0, changed), copies, byId);
    const moved = copies.map(({ id }) => ({ id, town: 'Eybens' }));
    assert.deepEqual(exchangeRows(kept, copies, moved, byId), [...moved, ...rows.slice(changed)]);
  }
});
