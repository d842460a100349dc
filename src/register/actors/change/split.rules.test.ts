import assert from 'node:assert/strict';
import { test } from 'node:test';
import { comparedSince, type Headcount, type ListedEmployer } from './headcounts.rules.ts';
import { type ComparedCompany, countedOnce, splitOf, tallyOf } from './split.rules.ts';
import { percentDone, splitRows } from './text.rules.ts';

const jobs = (year: number, value: number, high: number | null = value): Headcount => ({
  year,
  value,
  high,
  enteredOn: `${year}-12-20`,
});

function company(headcounts: Headcount[], more: Partial<ListedEmployer> = {}): ComparedCompany {
  const named = { slug: 'a', name: 'A', siren: null, foundedOn: null, closedOn: null, isListed: true };
  return comparedSince({ ...named, headcounts, ...more }, { day: '2026-03-01', today: '2029-01-05' });
}

const companies = [
  company([jobs(2025, 100), jobs(2026, 105), jobs(2028, 120)]),
  company([jobs(2025, 7)]),
  company([jobs(2028, 4.5)], { foundedOn: '2027' }),
  company([jobs(2028, 300)], { foundedOn: '2026' }),
  company([jobs(2025, 10, 19), jobs(2028, 18)]),
  company([jobs(2025, 30)], { closedOn: '2028-06' }),
  company([jobs(2025, 2)], { isListed: false }),
  company([]),
];

test('each company is in one part, and only exact figures measured twice give the rate', () => {
  assert.partialDeepStrictEqual(splitOf([tallyOf(companies)]), {
    before: { value: 149, ceiling: 158, known: 5, of: 7, inBrackets: 1 },
    after: { value: 449.5, known: 5, of: 6 },
    change: 300.5,
    parts: {
      same: { change: 20, companies: 2 },
      founded: { change: 4.5, companies: 1 },
      listed: { change: 308, companies: 2 },
      closed: { change: -32, companies: 2 },
    },
    growth: { companies: 1, rate: 0.2 },
  });
  const rows = splitRows(splitOf([tallyOf(companies)]), 'fr');
  assert.partialDeepStrictEqual(
    [rows[0], rows.at(-1)],
    [
      { companies: 1, change: 20 },
      { companies: 1, change: null },
    ],
  );
});

test('the parts of any group add up to its change, and two groups to their whole', () => {
  for (let mask = 0; mask < 2 ** companies.length; mask += 1) {
    const tallies = [0, 1].map((bit) => tallyOf(companies.filter((_, rank) => ((mask >> rank) & 1) === bit)));
    assert.deepEqual(splitOf(tallies), splitOf([tallyOf(companies)]));
    const { parts, change } = splitOf(tallies.slice(1));
    if (change !== null)
      assert.equal(
        Object.values(parts).reduce((sum, one) => sum + one.change, 0),
        change,
      );
  }
});

test('unknown is not zero, an old figure is not a measurement, and an open bracket has no ceiling', () => {
  const split = (...headcounts: Headcount[]) => splitOf([tallyOf([company(headcounts)])]);
  assert.partialDeepStrictEqual(split(jobs(2028, 5)), { before: null, change: null });
  assert.partialDeepStrictEqual(split(jobs(2025, 5)), { isMeasured: false, growth: null });
  assert.partialDeepStrictEqual(split(jobs(2025, 5), jobs(2028, 5)), {
    isMeasured: true,
    growth: { rate: 0 },
  });
  assert.partialDeepStrictEqual(split(jobs(2025, 5), jobs(2028, 250, null)), {
    after: { value: 250, ceiling: null },
    growth: null,
  });
  assert.deepEqual([0.414, 0.999, 1].map(percentDone), [41, 99, 100]);
});

test('a company that moved between two directories is the same company', () => {
  const moved = countedOnce(company([jobs(2025, 10)], { isListed: false }), company([jobs(2028, 12)]));
  assert.deepEqual(splitOf([tallyOf([moved])]).parts.same, { change: 2, companies: 1 });
});
