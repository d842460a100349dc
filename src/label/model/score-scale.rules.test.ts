import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keptScore, pointsOf, scoresOf } from '#jury/public.ts';
import type { CallContent } from './call-content.rules.ts';
import { scaleOf, weightsOf } from './score-scale.rules.ts';

const content = (scale?: unknown) => ({ scale }) as unknown as CallContent;

const usual = { min: 0, max: 5, step: 0.5 };

test('an edition without a scale is scored from 0 to 5 by halves', () => {
  for (const none of [null, { min: 0, max: 0, step: 1 }, { min: 0, max: 5, step: 0.01 }])
    assert.deepEqual(scaleOf(content(none)), usual);
  assert.deepEqual(scaleOf(content({ min: 1, max: 4, step: 1 })), { min: 1, max: 4, step: 1 });
});

for (const scale of [
  usual,
  { min: 1, max: 4, step: 1 },
  { min: 0, max: 20, step: 1 },
  { min: 0, max: 10, step: 0.1 },
]) {
  test(`a score from ${scale.min} to ${scale.max} by ${scale.step} comes back from its hundredths`, () => {
    for (const points of scoresOf(scale)) {
      const kept = keptScore(points, scale);
      assert.ok(kept !== null && Number.isInteger(kept) && kept >= 0 && kept <= 100);
      assert.equal(pointsOf(kept, scale), points);
    }
    assert.equal(scoresOf(scale).at(-1), scale.max);
  });
}

test('what is off the scale is no score', () => {
  for (const points of [-0.5, 5.5, 0.3, Number.NaN]) assert.equal(keptScore(points, usual), null);
});

test('criteria weigh the same unless the edition weighs them all', () => {
  const weighed = (...weights: (number | null)[]) =>
    weightsOf({
      criteria: weights.map((weight, at) => ({ key: `C${at}`, weight })),
    } as unknown as CallContent).map((one) => one.weight);
  assert.deepEqual(weighed(null, null), [1, 1]);
  assert.deepEqual(weighed(70, 30), [70, 30]);
  assert.deepEqual(weighed(70, null), [1, 1]);
});
