import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCache } from '#kit/cache/cache.ts';
import { heapLimit, idleLimit, memoryLimit, roomMaker, shrinkTo } from './memory-watch.ts';

const mebibyte = 2 ** 20;

test('the heap’s limit is the last one given, or else V8’s', () => {
  const limit = (options: string) => heapLimit(options, 448 * mebibyte) / mebibyte;
  assert.equal(limit(' --expose-gc'), 448);
  assert.equal(limit('--max-old-space-size=300 --max_old_space_size=256'), 256);
  assert.equal(limit('--max-old-space-size=0'), 448);
});

test('memory is the container’s limit, whatever the heap, or else twice the heap', () => {
  assert.deepEqual(
    [512, 2048, 0, null, 2 ** 64].map((container) => memoryLimit(400, container, 8192)),
    [512, 2048, 800, 800, 800],
  );
  assert.equal(memoryLimit(400, 0, 600), 600);
});

test('the fuller the heap or its buffers, the sooner unused values are dropped', () => {
  assert.deepEqual(
    [170, 180, 200, 220, 235].map((heap) => idleLimit(heap, 20, 256)),
    [null, 600_000, 60_000, 5_000, 0],
  );
  assert.equal(idleLimit(100, 230, 256), 0);
});

test('room for a child process costs the caches only when collecting garbage is not enough', async () => {
  const cache = createCache<string>(1);
  await cache.get('a', '1', async () => 'kept');
  const kept: boolean[] = [];
  const collect = async () => void kept.push(cache.peek('a') !== undefined);
  await shrinkTo(Infinity, collect);
  assert.deepEqual(kept, []);
  await shrinkTo(0, collect);
  assert.deepEqual(kept, [true, true, false]);
});

test('room is made by collecting garbage, then by dropping caches, and is then refused', async () => {
  const cache = createCache<string>(1);
  await cache.get('a', '1', async () => 'kept');
  let garbage = 20;
  const makeRoom = roomMaker(100, {
    usedBytes: () => 40 + garbage + (cache.peek('a') ? 30 : 0),
    collect: () => {
      garbage = 0;
    },
  });
  assert.deepEqual([makeRoom(1), garbage], [true, 20]);
  assert.deepEqual([makeRoom(10), garbage, await cache.peek('a')], [true, 0, 'kept']);
  assert.deepEqual([makeRoom(40), cache.peek('a')], [true, undefined]);
  assert.equal(makeRoom(60), false);
});
