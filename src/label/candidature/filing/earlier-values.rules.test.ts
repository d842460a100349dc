import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Figure } from '#evidence/public.ts';
import { earlierValues } from './earlier-values.rules.ts';

const figure = (asOf: string | null, value: number | null, more = {}) =>
  ({ asOf, value, perimeter: { fr: 'Armor' }, unit: null, replacedBy: null, ...more }) as unknown as Figure;

test('only earlier, comparable and undisputed values are charted', () => {
  const recorded = [
    figure('2024', 4),
    figure('2020', 0),
    figure('2026', 9),
    figure('2025-03', 5),
    figure('2023', 3),
    figure('2023', 30),
    figure('2022', null),
    figure(null, 1),
    figure('2021', 1, { perimeter: { fr: 'France' } }),
    figure('2019', 1, { replacedBy: 'another' }),
    figure('2018', 1, { withdrawn: 'mistake' }),
    figure('2017', 1, { unit: { fr: 'sites' } }),
  ];
  assert.deepEqual(
    earlierValues(figure('2025', 6), recorded).map((one) => one.value),
    [0, 4],
  );
  assert.deepEqual(earlierValues(figure(null, 6), recorded), []);
});
