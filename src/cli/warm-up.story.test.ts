import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as wait } from 'node:timers/promises';
import { createCache } from '#kit/cache/cache.ts';
import { onPeople } from '../../test/harness/world.ts';
import { givingWay, startWarmUp } from './warm-up.ts';

onPeople('the warm-up reads nothing while a request is being answered', async (world) => {
  let [quietMs, isReading] = [0, false];
  // Its first read asks for today's date, to find the teams.
  const now = () => {
    isReading = true;
    return world.parts.now();
  };
  const logged: unknown[] = [];
  const stop = startWarmUp(
    { ...world.parts, now, log: (line) => logged.push(line) },
    { quietMs: () => quietMs },
  );
  await wait(100);
  assert.equal(isReading, false);
  quietMs = 1000;
  while (!isReading && logged.length === 0) await wait(10);
  await stop();
  await world.visitor().get('/');
  assert.deepEqual(logged, []);
});

test('a load gives way to a request, until that request waits for it', async () => {
  const giveWay = givingWay({ quietMs: () => 0 });
  const cache = createCache<string>(1);
  const steps: string[] = [];
  const loading = cache.get('column', '1', async () => {
    await giveWay();
    steps.push('loaded');
    return 'values';
  });
  await wait(30);
  steps.push('asked');
  const asked = cache.get('column', '1', () => assert.fail('loaded twice'));
  await wait(30);
  steps.push('later');
  assert.deepEqual(await Promise.all([loading, asked]), ['values', 'values']);
  assert.deepEqual(steps, ['asked', 'loaded', 'later']);
});
