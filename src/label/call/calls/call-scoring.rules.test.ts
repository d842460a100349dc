import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readCallFile } from './call-file.rules.ts';
import { scoringFaults, weightsSum } from './call-scoring.rules.ts';

type Given = readonly [weight: number | null, threshold?: number | null];
const scale = { min: 0, max: 5, step: 1 };
const criteria = (...given: readonly Given[]) =>
  given.map(([weight, threshold = null], rank) => ({ key: `C${rank + 1}`, weight, threshold }));

const cases: readonly [string, Parameters<typeof scoringFaults>[0], readonly string[]][] = [
  [
    'nothing weighted, nothing scored',
    { criteria: criteria([null], [null]), scale: null, threshold: null },
    [],
  ],
  ['weights that make 100 %', { criteria: criteria([60, 3], [40]), scale, threshold: 2.5 }, []],
  ['a sum of 90 %', { criteria: criteria([60], [30]), scale, threshold: null }, ['WEIGHTS_SUM 90']],
  [
    'one criterion forgotten: named, and the sum is not blamed',
    { criteria: criteria([60], [null], [null]), scale, threshold: null },
    ['WEIGHTS_PARTIAL C2, C3'],
  ],
  [
    'thresholds above and below the scale, and for the whole',
    { criteria: criteria([null, 6], [null, -1], [null, 5]), scale, threshold: 5.5 },
    ['THRESHOLD_OFF_SCALE C1', 'THRESHOLD_OFF_SCALE C2', 'THRESHOLD_OFF_SCALE whole'],
  ],
  [
    'a threshold and no scale',
    { criteria: criteria([null, 0]), scale: null, threshold: null },
    ['THRESHOLD_WITHOUT_SCALE C1'],
  ],
  [
    'a scale upside down',
    { criteria: [], scale: { min: 5, max: 0, step: 1 }, threshold: null },
    ['SCALE_EMPTY 5–0'],
  ],
  [
    'a step that misses the top',
    { criteria: [], scale: { ...scale, step: 2 }, threshold: null },
    ['SCALE_STEP 2'],
  ],
  ['tenths reach the top', { criteria: [], scale: { min: 0, max: 1, step: 0.1 }, threshold: null }, []],
];

for (const [name, given, expected] of cases) {
  test(`scoring: ${name}`, () =>
    assert.deepEqual(
      scoringFaults(given).map((one) => `${one.code} ${one.at}`),
      expected,
    ));
}

test('not weighted is unknown, never zero', () => {
  assert.equal(weightsSum(criteria([null], [null])), null);
  assert.equal(weightsSum(criteria([70], [30])), 100);
});

test('a draft that lacks other things is already told of its weights and thresholds', () => {
  const faults = (draft: object): string[] => {
    const read = readCallFile(draft);
    return read.ok
      ? []
      : read.refusals.flatMap((one) => (one.code === 'SHAPE' ? [] : `${one.code} ${one.at}`));
  };
  assert.deepEqual(faults({ criteria: criteria([60, 9], [30]), scale }), [
    'WEIGHTS_SUM 90',
    'THRESHOLD_OFF_SCALE C1',
  ]);
  assert.deepEqual(faults({ criteria: criteria([60, 3], [30]), scale: { min: 0 } }), ['WEIGHTS_SUM 90']);
  assert.deepEqual(faults({ criteria: criteria([60], [40]) }), []);
});
