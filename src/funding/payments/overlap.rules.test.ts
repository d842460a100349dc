import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { markRepeats, statementsAfterGap } from './overlap.rules.ts';

/** Day of April, cents, then the bank's reference and the end-to-end id. */
type Line = readonly [day: number, cents: number, reference?: string, endToEndId?: string];
type Given = readonly [opening: number, closesOn: number, ...lines: Line[]];

function stored(given: readonly Given[]) {
  const date = (day: number) => `2025-04-${`${day}`.padStart(2, '0')}`;
  const statements = given.map(([opening, closesOn], at) => ({
    id: `${at}`,
    iban: 'FR76',
    opening: BigInt(opening),
    closesOn: date(closesOn),
  }));
  const lines = given.flatMap(([, , ...own], at) =>
    own.map(([day, cents, reference, endToEndId = null], rank) => ({
      ...{ id: `${at}.${rank}`, statementId: `${at}`, day: date(day), cents: BigInt(cents) },
      ...{ references: reference ? [reference] : [], endToEndId, label: 'Frais' },
    })),
  );
  return [statements, lines] as const;
}

const counted = (...given: Given[]): string =>
  markRepeats(...stored(given))
    .flatMap((one) => (one.repeats ? [] : one.id))
    .join(' ');
const gaps = (...given: Given[]): string => [...statementsAfterGap(...stored(given))].join(' ');

test('a movement of two overlapping statements counts once, whatever its references', () => {
  assert.equal(counted([100, 2, [2, -10, 'A']], [100, 30, [2, -10, 'A'], [20, -7, 'B']]), '0.0 1.1');
  assert.equal(counted([100, 30, [1, -5], [2, -10], [20, -7]], [95, 2, [2, -10]]), '0.0 0.1 0.2');
  assert.equal(counted([95, 2, [2, -10, '1']], [100, 30, [1, -5, '1'], [2, -10, '2']]), '0.0 1.0');
});

test('two true identical movements stay two', () => {
  assert.equal(counted([100, 2, [2, -10], [2, -10]]), '0.0 0.1');
  assert.equal(counted([100, 2, [2, -10, '1']], [90, 2, [2, -10, '1']]), '0.0 1.0');
  assert.equal(counted([100, 2, [2, -10, 'B']], [100, 30, [2, -10, 'A'], [2, -10, 'B']]), '0.0 1.0');
  assert.equal(counted([100, 2, [2, -10], [2, -10]], [100, 30, [2, -10], [2, -10]]), '0.0 0.1');
  // An order that the bank debits twice in one day.
  assert.equal(counted([100, 2, [2, -10, 'A', 'ORDER']], [90, 2, [2, -10, 'B', 'ORDER']]), '0.0 1.0');
  // The balance comes back to where it was: the references decide.
  assert.equal(counted([100, 2, [2, -10, 'A'], [2, 10, 'B']], [100, 2, [2, -10, 'C']]), '0.0 0.1 1.0');
  const [statements, lines] = stored([
    [100, 2, [2, -10]],
    [100, 2, [2, -10]],
  ]);
  const apart = statements.map((one) => ({ ...one, iban: one.id }));
  assert.ok(markRepeats(apart, lines).every((one) => !one.repeats));
});

test('the line that names an order counts, also against the total of its batch', () => {
  assert.equal(counted([100, 2, [2, -10]], [100, 30, [2, -10, 'A', 'ORDER']]), '1.0');
  const transfers: Given = [100, 30, [2, -10, 'A', 'ONE'], [2, -20, 'A', 'TWO'], [2, -1]];
  assert.equal(counted([100, 2, [2, -30], [2, -1]], transfers), '0.1 1.0 1.1');
  assert.equal(counted(transfers, [100, 2, [2, -30], [2, -1]]), '0.0 0.1 0.2');
});

test('a statement is missing only when no earlier one leads to the opening balance', () => {
  const month: Given = [100, 30, [2, -10], [20, -7]];
  assert.equal(gaps([100, 2, [2, -10]], month, [90, 10], [90, 20, [20, -7]]), '');
  assert.equal(gaps([100, 2, [2, -10]], [83, 25, [25, -1]]), '1');
  assert.equal(gaps([100, 2, [2, -10]], [83, 25, [25, -1]], [100, 30, [2, -10], [20, -7], [25, -1]]), '');
  assert.equal(gaps([100, 2, [2, -10]], [100, 3, [3, -1]]), '1');
});

test('statements of any whole days of an account, in any order, count each movement once', async () => {
  const history = fc.array(fc.tuple(fc.integer({ min: 1, max: 6 }), fc.constantFrom(-10, 10, -20)), {
    maxLength: 14,
  });
  const periods = fc.array(fc.tuple(fc.integer({ min: 1, max: 6 }), fc.nat(5)), { maxLength: 5 });
  const property = fc.property(history, periods, (all, spans) => {
    const given = spans.map(([from, length]): Given => {
      const opening = all.reduce((sum, [day, cents]) => (day < from ? sum + cents : sum), 100);
      return [opening, from + length, ...all.filter(([day]) => day >= from && day <= from + length)];
    });
    const covered = all.filter(([day]) =>
      spans.some(([from, length]) => day >= from && day <= from + length),
    );
    const kept = markRepeats(...stored(given)).filter((one) => !one.repeats);
    assert.deepEqual(
      kept.map((one) => `${Number(one.day.slice(8))} ${one.cents}`).sort(),
      covered.map((one) => one.join(' ')).sort(),
    );
  });
  await fc.assert(property, { seed: 402, numRuns: 500 });
});
