import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { FactName } from '../metrics/catalogue.rules.ts';
import type { Criteria, Criterion } from '../rule-sets/rule-set.rules.ts';
import { missingFactName } from './missing-facts.messages.ts';
import { missingFactsOf } from './missing-facts.rules.ts';
import { admissionsOf, contendersOf, type Measured, runAgain, runSelection } from './run.rules.ts';

const atLeast = (fact: FactName, value: string): Criterion => ({
  fact,
  op: '>=',
  thresholds: [{ value, source: '' }],
});
const rulesWith = (...criteria: Criterion[]): Criteria => ({
  eligibility: [],
  tracks: [{ id: 'a', title: { fr: 'A', en: 'A' }, criteria }],
});
const rules = rulesWith(atLeast('headcount', '10'), atLeast('turnover', '100'), atLeast('growth:3', '20'));

function company(id: string, values: Partial<Record<FactName, string>>): Measured {
  const measures = Object.fromEntries(Object.entries(values).map(([fact, value]) => [fact, { value }]));
  return { id, region: null, measures };
}

test('facts computed from one entry count together, and the most useful entry comes first', () => {
  const run = runSelection(rules, [
    company('no accounts', { headcount: '12' }),
    company('one year', { headcount: '12', turnover: '150' }),
    company('nothing', {}),
    company('no headcount', { turnover: '150', 'growth:3': '30' }),
    company('already out', { headcount: '3' }),
    {
      id: 'from zero',
      region: null,
      measures: { turnover: { value: '150' }, 'growth:3': { value: null, gap: 'zero_base' } },
    },
    { ...company('picked', {}), hand: { verdict: 'in', reason: 'Jury' } },
  ]);
  assert.deepEqual(
    missingFactsOf(run).map((one) => [missingFactName(one, 2025, 'en'), [...one.companies], one.settles]),
    [
      ['Turnover (2023 to 2025)', ['no accounts', 'one year', 'nothing'], 2],
      ['Headcount (2025)', ['nothing', 'no headcount', 'from zero'], 1],
    ],
  );
});

test('a fact settles nothing while its threshold is unknown', () => {
  const run = runSelection(rulesWith({ fact: 'headcount', op: '>=', thresholds: null }), [company('a', {})]);
  assert.deepEqual(
    missingFactsOf(run).map((one) => [one.companies.size, one.settles]),
    [[1, 0]],
  );
});

test('decisions by hand hold when other thresholds are tried', () => {
  const run = runSelection(rulesWith(atLeast('headcount', '10')), [
    { ...company('aside', { headcount: '50' }), hand: { verdict: 'out', reason: 'Closed' } },
    { ...company('picked', {}), hand: { verdict: 'in', reason: 'Jury' } },
    company('small', { headcount: '6' }),
  ]);
  const lower = runAgain(run, contendersOf(run), rulesWith(atLeast('headcount', '5')));
  assert.deepEqual(admissionsOf(lower), [
    ['picked', 'hand-picked'],
    ['small', 'a'],
  ]);
});
