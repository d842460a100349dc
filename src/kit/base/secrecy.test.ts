import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { countsOf, releaseCounts, releaseSum, sumOf } from './secrecy.ts';

const secrets = <T>(values: readonly T[]) => values.map((value, rank) => ({ actorId: `c${rank}`, value }));
const amount = fc.oneof(fc.bigInt(-2n, 9n), fc.bigInt(0n, 1000n));
const companies = fc.array(fc.record({ value: amount, confidential: fc.boolean() }), { maxLength: 9 });

test('three companies are needed, and 85 % is the most that one may hold', () => {
  const verdict = (...values: bigint[]) => releaseSum(secrets(values)).verdict;
  assert.equal(verdict(), 'none');
  assert.equal(verdict(85n, 10n, 5n), 'included');
  for (const values of [[5n], [5n, 5n], [5n, 5n, 0n], [0n, 0n, 0n], [86n, 10n, 4n], [50n, -45n, 5n]])
    assert.equal(verdict(...values), 'unsafe', String(values));
});

test('a reader who subtracts the public values from a total isolates no company', async () => {
  await fc.assert(
    fc.property(companies, (all) => {
      const hidden = all.filter((one) => one.confidential).map((one) => one.value);
      const open = all.filter((one) => !one.confidential);
      if (releaseSum(secrets(hidden)).verdict !== 'included') return;
      const remainder = Math.abs(Number(sumOf(all) - sumOf(open)));
      assert.ok(hidden.filter((value) => value !== 0n).length >= 3);
      for (const value of hidden) assert.ok(Math.abs(Number(value)) / remainder <= 0.85);
    }),
    { numRuns: 1000 },
  );
});

test('a reader who subtracts one edition from another learns nothing', async () => {
  const edit = fc.record({ rank: fc.nat(6), value: fc.option(amount) });
  await fc.assert(
    fc.property(fc.array(amount, { minLength: 3, maxLength: 6 }), fc.array(edit), (start, edits) => {
      const held = new Map(start.entries());
      const remainders = new Set<string>();
      let earlier: string | undefined;
      for (const { rank, value } of edits) {
        const now = [...held].map(([id, one]) => ({ actorId: `c${id}`, value: one }));
        const { fingerprint } = releaseSum(now, earlier);
        if (fingerprint) remainders.add(`${sumOf(now)} of ${[...held.keys()].sort()}`);
        earlier ??= fingerprint;
        if (value === null) held.delete(rank);
        else held.set(rank, value);
      }
      assert.ok(remainders.size <= 1);
    }),
  );
  const first = releaseSum(secrets([3n, 4n, 5n]));
  assert.deepEqual(releaseSum(secrets([3n, 4n, 5n]).reverse(), first.fingerprint), first);
  assert.equal(releaseSum(secrets([3n, 4n, 5n, 6n]), first.fingerprint).verdict, 'changed');
});

test('no cell of a breakdown, nor the total less a cell, holds one or two confidential answers, or nearly all', async () => {
  const codes = ['a', 'b', 'c'];
  const answer = fc.oneof(fc.constantFrom(['a'], ['b']), fc.subarray(codes, { minLength: 1 }));
  await fc.assert(
    fc.property(fc.array(answer, { maxLength: 30, size: 'max' }), fc.array(answer), (hidden, open) => {
      if (releaseCounts(secrets(hidden), codes).verdict !== 'included') return;
      const known = countsOf(secrets(open), codes);
      countsOf(secrets([...hidden, ...open]), codes).forEach((published, rank) => {
        const picked = published - (known[rank] ?? 0);
        for (const cell of [picked, hidden.length - picked]) assert.ok(cell === 0 || cell >= 3);
        assert.ok(picked / hidden.length <= 0.85);
      });
    }),
    { numRuns: 1000 },
  );
  const verdict = (letters: string) =>
    releaseCounts(secrets([...letters].map((one) => [one])), codes).verdict;
  assert.deepEqual(['aaabbb', 'aaabbbc', 'aaaa'].map(verdict), ['included', 'unsafe', 'unsafe']);
});

test('a value that was once public is added up, but protects nobody', () => {
  const withKnown = <T>(count: number, values: readonly T[]) =>
    secrets(values).map((one, rank) => ({ ...one, wasPublic: rank < count }));
  assert.equal(releaseSum(withKnown(2, [5n, 5n, 5n])).verdict, 'unsafe');
  assert.equal(releaseSum(withKnown(1, [90n, 90n, 5n, 5n])).verdict, 'unsafe');
  assert.equal(releaseSum(withKnown(1, [5n, 5n, 5n, 5n])).verdict, 'included');
  const answers = ['yes', 'yes', 'yes', 'yes', 'no', 'no', 'no'].map((code) => [code]);
  assert.equal(releaseCounts(withKnown(1, answers), ['yes', 'no']).verdict, 'included');
  assert.equal(releaseCounts(withKnown(2, answers), ['yes', 'no']).verdict, 'unsafe');
});
