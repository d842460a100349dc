import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Measurable, measure } from '#register/actors/figures/measure.rules.ts';
import { perimeterOf } from '#register/actors/places/in-perimeter.rules.ts';
import { companiesChange, jobsChange, largestEmployerShare, largestRaiserShare } from './figures.rules.ts';

const day = '2026-06-01';
const jobs = (byYear: Record<number, number>) =>
  Object.entries(byYear).map(([year, value]) => ({ year: Number(year), value, high: value }));
const measured = (...companies: object[]) => {
  const blank = { kind: 'startup', communeCode: '38185', foundedOn: null, closedOn: null };
  const all = companies.map((one) => ({ ...blank, headcounts: [], localJobs: [], raised: [], ...one }));
  return measure(all as Measurable[], perimeterOf(['38185']), day);
};

test('the change in companies is foundings less closures, and a company without a date changes nothing', () => {
  const recent = [{ foundedOn: '2026-02' }, { foundedOn: '2026-03' }, { closedOn: '2026-01-10' }, {}];
  assert.deepEqual(companiesChange(measured(...recent), day), { change: 1, years: 1 });
  assert.deepEqual(companiesChange(measured({ foundedOn: '2024' }), day), { change: 1, years: 3 });
  assert.equal(companiesChange(measured({}, { foundedOn: '2010' }), day), null);
});

test('the change in jobs compares the same companies in two years', () => {
  const both = { headcounts: jobs({ 2024: 10, 2025: 14 }) };
  const newcomer = { headcounts: jobs({ 2025: 300 }) };
  assert.deepEqual(jobsChange(measured(both, newcomer)), { year: 2025, companies: 1, before: 10, after: 14 });
  assert.equal(jobsChange(measured(newcomer)), null);
});

test('a sum names the share of one company only above a third', () => {
  const sized = (...sizes: number[]) =>
    measured(
      ...sizes.map((size) => ({
        headcounts: jobs({ 2025: size }),
        raised: [{ year: 2025, cents: BigInt(size) }],
      })),
    );
  assert.deepEqual(
    [largestEmployerShare(sized(5, 5, 5)), largestRaiserShare(sized(5, 5, 5), 2025)],
    [null, null],
  );
  assert.deepEqual(
    [largestEmployerShare(sized(6, 3, 3)), largestRaiserShare(sized(6, 3, 3), 2025)],
    [0.5, 0.5],
  );
  assert.equal(largestRaiserShare(sized(6, 3, 3), 2024), null);
});
