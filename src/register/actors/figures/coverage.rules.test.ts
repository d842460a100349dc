import assert from 'node:assert/strict';
import { test } from 'node:test';
import { incompleteYears } from './coverage.rules.ts';

const company = (values: Record<number, number>, closedIn: number | null = null) => ({
  byYear: new Map(Object.entries(values).map(([year, value]) => [Number(year), BigInt(value)])),
  closedIn,
});

test('a total never falls because answers are missing, but a real fall stays', () => {
  const withSmall = (later: number) => [
    ...incompleteYears([company({ 2025: 100, 2026: later }), company({ 2025: 10 })]),
  ];
  assert.deepEqual(withSmall(105), [[2026, 115n]]);
  assert.deepEqual([withSmall(120), withSmall(80)], [[], []]);
  assert.deepEqual(withSmall(30), [[2026, 40n]]);
});

test('a closed company is not missing, and a silent one only for two years', () => {
  const steady = company({ 2023: 5, 2024: 5, 2025: 5, 2026: 5 });
  assert.deepEqual([...incompleteYears([steady, company({ 2023: 90 })]).keys()], [2024, 2025]);
  assert.deepEqual([...incompleteYears([steady, company({ 2023: 90 }, 2024)])], []);
});
