import assert from 'node:assert/strict';
import { test } from 'node:test';
import { tableYears } from './years.rules.ts';

const counts = (byYear: Record<number, number>) =>
  Object.entries(byYear).map(([year, count]) => ({ year: Number(year), count }));
const entered = (byYear: Record<number, number>, enteredIn: number) => ({
  headcount: counts(byYear),
  turnover: counts(byYear),
  enteredIn: { first: 2026, last: enteredIn },
});

test('a new year takes away no column, and changes neither the main years nor those shown', () => {
  const cases: Record<number, number>[] = [
    { 2025: 9 },
    { 2023: 4 },
    { 2026: 3 },
    { 2024: 9, 2025: 2, 2026: 9 },
  ];
  for (const byYear of cases) {
    const december = tableYears(entered(byYear, 2026), [2024], 2026);
    const january = tableYears(entered(byYear, 2026), [2024], 2027);
    for (const figure of ['headcount', 'turnover'] as const) {
      const { main, shown, all } = december[figure];
      assert.deepEqual([january[figure].main, january[figure].shown], [main, shown]);
      assert.ok([...all, 2026].every((year) => january[figure].all.includes(year)));
    }
    assert.deepEqual(january.members, [2024, 2027, 2026, 2025]);
  }
});

test('a year stays in view until the next has half as many figures', () => {
  const shown = (next: number) =>
    new Set(tableYears(entered({ 2025: 10, 2026: next }, 2027), [], 2027).turnover.shown);
  assert.deepEqual(shown(4), new Set([2025, 2026]));
  assert.deepEqual(shown(5), new Set([2026]));
});
