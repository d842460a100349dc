import assert from 'node:assert/strict';
import { test } from 'node:test';
import { noFacts } from '#register/actors/figures/data/count-once.rules.ts';
import { raisedToDate } from '#register/public.ts';
import { maskedToday } from '../cohorts/masking.rules.ts';
import { type Measure, measurerOf } from '../metrics/measure.rules.ts';
import { runSelection } from './run.rules.ts';

const reference = { asOf: '2026-06-30', year: 2025 };
const cited = { source: { title: 'Presse' }, readOn: '2026-12-31', number: null };
const euros = (date: string, amount: number | null) => {
  const cents = amount === null ? null : BigInt(amount * 100);
  return { ...cited, date, cents, euroCents: cents };
};
const measured = (fact, facts: object): Measure =>
  measurerOf(fact, reference)({ facts: { ...noFacts, ...facts }, activeFrom: '2020', activeUntil: null });

function verdicts(...measures: Measure[]): string {
  const tracks = [{ id: 't', criteria: [], ranking: { by: 'raised', places: 2 } }];
  const companies = measures.map((raised, id) => ({ id: String(id), region: null, measures: { raised } }));
  const { decisions } = runSelection({ eligibility: [], tracks }, companies);
  return decisions.map((one) => one.verdict).join(' ');
}

test('a lower bound takes a place, and loses one only if its upper end does', () => {
  const exact = [{ value: '30' }, { value: '20' }];
  const within = (low: string, high: string | null) => ({
    value: null,
    range: { low, high, isRanked: true },
  });
  assert.equal(verdicts(...exact, within('25', null)), 'in out in');
  assert.equal(verdicts(...exact, within('5', null), within('5', '20')), 'in in undecided undecided');
  assert.equal(verdicts(...exact, within('5', '19')), 'in in out');
  // As a snapshot of formula 4 holds a bracket.
  assert.equal(verdicts(...exact, { value: null, range: { low: '50', high: '99' } }), 'in in undecided');
});

test('whatever a sum lacks, the rest is its lower bound', () => {
  const known = euros('2025-03', 7);
  for (const other of [euros('2024', null), euros('2026', 9), { ...euros('2024', 9), euroCents: null }])
    assert.equal(measured('raised', { round: [known, other] }).range?.low, '7');
  assert.equal(measured('raised', { round: [euros('2024', null)] }).range, undefined);
  const facts = { round: [known], turnover: [euros('2025', 3)] };
  assert.equal(measured('total_turnover:3', facts).range?.low, '3');
  assert.equal(measured('resources:3', facts).range?.low, '10');
  assert.partialDeepStrictEqual(measured('company_age', {}).range, { low: '5', high: '6' });
});

test('a stated total counts without a period only, and keeps its confidentiality', () => {
  const stated = { ...cited, period: '2025', content: { is: 'money', cents: 3100n }, confidential: true };
  const facts = { round: [euros('2024', null), euros('2026-02', 4)], [raisedToDate]: stated };
  assert.partialDeepStrictEqual(measured('raised', facts), { value: '35', confidential: true });
  assert.equal(measured('raised:2026', facts).value, '4');
});

test('a frozen lower bound or earlier headcount is masked once its fact is confidential', () => {
  const round = [euros('2023', null), euros('2024', 2)];
  const raised = measured('raised', { round: [...round, euros('2025', 7)] });
  const headcount = measured('headcount', { headcount: [{ ...cited, date: '2023', number: 12 }] });
  assert.partialDeepStrictEqual(headcount, { value: '12', year: 2023 });
  const confidential = [
    { type: 'round', date: '2025' },
    { type: 'headcount', date: '2023' },
  ];
  const today = new Map([['a', { confidential, publicFacts: { ...noFacts, round } }]]);
  const masked = (measures) => maskedToday([{ id: 'a', measures }], reference, today)[0].measures;
  assert.deepEqual(masked({ raised, headcount }), {
    raised: { ...raised, confidential: true },
    headcount: { ...headcount, confidential: true },
  });
  const { range: _range, ...ofFormula4 } = raised;
  assert.deepEqual(masked({ raised: ofFormula4 }), { raised: ofFormula4 });
});
