import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { NumbersByKey } from './numbers-by-key.ts';

test('after any additions, removals and renumberings, each key has the numbers that a Map would', async () => {
  const keys = ['', 'é', '\0', ...Array.from({ length: 30 }, (_, at) => `key ${at}`)];
  const change = fc.record({
    act: fc.constantFrom('add', 'add', 'add', 'remove', 'remove', 'renumber'),
    key: fc.oneof(fc.constantFrom(...keys), fc.constant('key 1')),
    number: fc.integer({ min: -1, max: 3 }),
  });
  await fc.assert(
    fc.property(fc.array(change, { minLength: 100, maxLength: 300 }), (changes) => {
      const [numbers, model] = [new NumbersByKey(), new Map(keys.map((key) => [key, [] as number[]]))];
      for (const { act, key, number } of changes) {
        const list = model.get(key) ?? [];
        if (act === 'renumber') {
          numbers.renumber((one) => 2 - one);
          for (const [name, all] of model)
            model.set(
              name,
              all.map((one) => 2 - one),
            );
          continue;
        }
        numbers[act](key, number);
        if (act === 'add') list.push(number);
        else if (list.includes(number)) list.splice(list.lastIndexOf(number), 1);
      }
      for (const [key, list] of model)
        assert.deepEqual([numbers.get(key), numbers.count(key)], [list, list.length]);
    }),
    { numRuns: 40 },
  );
});

test('200,000 keys that differ little are told apart', () => {
  const numbers = new NumbersByKey();
  for (let at = 0; at < 200_000; at += 1) numbers.add(`siren ${at}`, at);
  let alone = 0;
  for (let at = 0; at < 400_000; at += 1) if (numbers.count(`siren ${at}`) === 1) alone += 1;
  assert.equal(alone, 200_000);
});
