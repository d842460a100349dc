import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { goFirst, pause, transactionScope } from './sequence.ts';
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
    for (const end = performance.now() + 2000; !hasRun && performance.now() < end;) yield;
    return hasRun;
  }
  assert.equal(await runStepsWithPauses(untilItRan()), true);
});

test('a pause lasts until the requests that go first are answered, or two seconds at most', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  t.mock.method(performance, 'now', () => 0);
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

test('long work waits for such requests half of the time at most, and never in a transaction', async (t) => {
  let now = 0;
  t.mock.method(performance, 'now', () => now);
  const waitsFor = async (requestMs: number): Promise<boolean> => {
    const request = Promise.withResolvers<boolean>();
    goFirst(request.promise);
    const waited = Promise.race([pause().then(() => false), request.promise]);
    for (let turn = 0; turn < 5; turn += 1) await nextTurn();
    now += requestMs;
    request.resolve(true);
    await nextTurn();
    return waited;
  };
  assert.equal(await transactionScope.run({ open: true }, () => waitsFor(0)), false);
  const waits: boolean[] = [];
  for (const requestMs of [100, 60, 60, 0]) waits.push(await waitsFor(requestMs));
  assert.deepEqual(waits, [true, false, false, true]);
});
