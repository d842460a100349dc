import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatShortAmount } from '#kit/base/money.ts';
import { noFacts } from '#register/actors/figures/data/count-once.rules.ts';
import { type Actor, type CompanyFact, headlineText, raisedToDate, yearText } from '#register/public.ts';
import { type Champion, championOf, filtered, readFilters } from './rules.ts';
import { cohortTotal } from './totals.rules.ts';

const today = '2026-06-01';
const millions = (count: number): bigint => BigInt(count) * 100_000_000n;
const plain = (text: string | null): string | undefined => text?.replace(/\s/g, ' ');

/** Amounts in millions of euros by date; null is undisclosed. */
type Amounts = Readonly<Record<string, number | null>>;

function company(name: string, turnover: Amounts, round: Amounts = {}): Champion {
  const facts = (type: string, amounts: Amounts): CompanyFact[] =>
    Object.entries(amounts).map(([date, count]) => {
      const cents = count === null ? null : millions(count);
      const empty = { number: null, until: null, parties: [], repeats: [], disputed: false };
      return { ...empty, type, date, cents, euroCents: cents } as unknown as CompanyFact;
    });
  const actor = {
    name,
    otherNames: [],
    commune: null,
    activeUntil: null,
    kind: 'startup',
    domains: [],
    subdomains: [],
    summary: { fr: null, en: null },
  } as unknown as Actor;
  return championOf(
    actor,
    { ...noFacts, turnover: facts('turnover', turnover), round: facts('round', round) },
    undefined,
    today,
  );
}

test('amounts are written to three digits, in the reader’s language', () => {
  const cents = [0n, 85_000_000n, 1_254_000_000n, 99_990_000_000n];
  assert.deepEqual(
    cents.map((one) => formatShortAmount(one, 'en')),
    ['€0', '€850k', '€12.5M', '€1bn'],
  );
  assert.deepEqual(
    cents.map((one) => plain(formatShortAmount(one, 'fr'))),
    ['0 €', '850 k€', '12,5 M€', '1 Md€'],
  );
  assert.equal(plain(formatShortAmount(millions(3), 'en', 'USD')), 'USD 3M');
});

test('there is no growth from zero or across a missing year, and an old figure says so', () => {
  const text = (turnover: Amounts) => headlineText(company('A', turnover).headlines.turnover, 'en');
  assert.equal(text({ 2024: 4, 2025: 5 }).growth, '+25%');
  assert.equal(text({ 2024: 4, 2025: 3 }).growth, '−25%');
  assert.equal(text({ 2024: 0, 2025: 5 }).growth, null);
  assert.equal(text({ 2023: 4, 2025: 5 }).growth, null);
  assert.equal(text({ 2019: 4 }).note, '2019, old figure');
  assert.equal(text({}).value, null);
});

test('an undisclosed round makes the sum a minimum, and a round to come is left out', () => {
  const raised = (round: Amounts) => plain(headlineText(company('A', {}, round).headlines.round, 'en').value);
  assert.equal(raised({ 2020: 2, 2024: 5, 2027: 90 }), '€7M');
  assert.equal(raised({ 2020: 2, 2024: null }), '≥ €2M');
  assert.equal(raised({ 2024: null }), 'undisclosed');
});

test('a cohort’s growth compares the same companies, and one early report does not move its year', () => {
  const cohort = [
    company('A', { 2024: 10, 2025: 15, 2026: 20 }),
    company('B', { 2025: 100 }),
    company('C', { 2025: 1 }),
    company('D', {}),
  ];
  const { year, total, companies, growth, years } = cohortTotal(cohort, 'turnover', today);
  assert.deepEqual([year, total, companies, growth], [2025, millions(116), 3, 50]);
  assert.deepEqual(
    years.map((one) => yearText('turnover', one, 'en')),
    [null, null, '€10M', '€116M', '€20M'],
  );
  assert.equal(cohortTotal(cohort, 'round', today).total, null);
});

test('unknown sorts after zero and after a fall; search ignores accents', () => {
  const cohort = [
    company('Aube', {}),
    company('Brûlé (fictive)', { 2024: 5, 2025: 0 }),
    company('Cime', { 2024: 1, 2025: 2 }),
  ];
  const names = (query: string) =>
    filtered(cohort, readFilters(new URLSearchParams(query))).map((one) => one.name);
  assert.deepEqual(names('sort=turnover'), ['Cime', 'Brûlé', 'Aube']);
  assert.deepEqual(names('sort=growth'), ['Cime', 'Brûlé', 'Aube']);
  assert.deepEqual(names('sort=other'), ['Aube', 'Brûlé', 'Cime']);
  assert.deepEqual(names('q=BRULE'), ['Brûlé']);
  assert.deepEqual(
    cohort.map((one) => one.fictitious),
    [false, true, false],
  );
});

test('a stated total to date is on the card and in the cohort’s funds, and in no year', () => {
  const { actor, facts } = company('A', {}, { 2024: 2 });
  const stated = { period: '2025', readOn: today, content: { is: 'money', cents: millions(31) } };
  const champion = championOf(actor, { ...facts, [raisedToDate]: stated }, undefined, today);
  assert.equal(headlineText(champion.headlines.round, 'en').value, '€31M');
  const { total, years } = cohortTotal([champion], 'round', today);
  assert.deepEqual([total, years.at(-1).total], [millions(31), millions(2)]);
});

test('a total that includes later rounds says how much of it was stated', () => {
  const { actor, facts } = company('A', {}, { 2024: 21 });
  const stated = { period: '2023', readOn: today, content: { is: 'money', cents: millions(19) } };
  const champion = championOf(actor, { ...facts, [raisedToDate]: stated }, undefined, today);
  const { value, note } = headlineText(champion.headlines.round, 'en');
  assert.equal(value, '€40M');
  assert.match(note, /€19M/);
});
