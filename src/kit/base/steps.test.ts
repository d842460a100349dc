import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { goFirst, pause } from './sequence.ts';
import { runSteps, runStepsWithPauses, sortInSteps } from './steps.ts';

test('a sort in steps gives the order of the built-in one, ties included', () => {
  const items = Array.from({ length: 25_001 }, (_, at) => ({ at, key: (at * 7919) % 101 }));
  const compare = (a, b) => a.key - b.key;
  const places = (sorted) => sorted.map(({ at }) => at).join();
  assert.equal(places(runSteps(sortInSteps(items, compare))), places(items.toSorted(compare)));
});

test('other work runs between two long steps', async () => {
  let hasRun = false;
  setImmediate(() => {
    hasRun = true;
  });
  function* untilItRan() {
    for (const end = performance.now() + 2000; !hasRun && performance.now() < end; ) yield;
    return hasRun;
  }
  assert.equal(await runStepsWithPauses(untilItRan()), true);
});

test('a pause lasts until the requests that go first are answered, or two seconds at most', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  for (const end of ['answer', 'failure', 'limit']) {
    const request = Promise.withResolvers<void>();
    goFirst(request.promise).catch(() => {});
    let hasResumed = false;
    const paused = pause().then(() => {
      hasResumed = true;
    });
    for (let turn = 0; turn < 5; turn += 1) await nextTurn();
    assert.equal(hasResumed, false);
    if (end === 'answer') request.resolve();
    else if (end === 'failure') request.reject(new Error('refused'));
    else t.mock.timers.tick(2_000);
    await paused;
  }
});
