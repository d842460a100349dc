import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type CompanyFact, type FactsByType, type FactType, factTypes } from '#register/public.ts';
import { type FactName, metricKeys, metrics } from '../metrics/catalogue.rules.ts';
import { measurerOf } from '../metrics/measure.rules.ts';
import { maskedToday } from './masking.rules.ts';

const reference = { asOf: '2025-12-31', year: 2025 };
const types = Object.keys(factTypes) as FactType[];

function fact(type: FactType, date: string, kind: string | null): CompanyFact {
  const cents = BigInt(date) * 1_000n;
  const value = { cents, euroCents: cents, currency: 'USD', number: 1 };
  const cited = { source: { title: `${type} ${date} ${kind}`, published: null }, readOn: '2025-12-31' };
  return { type, date, kind, until: null, repeats: [], ...value, ...cited } as unknown as CompanyFact;
}

function byType(facts: readonly CompanyFact[]): FactsByType {
  const lists = types.map((type) => [type, facts.filter((one) => one.type === type)]);
  return Object.fromEntries(lists);
}

test('whatever the metric, a frozen measure shows no value or source of a fact made confidential', () => {
  const all = ['2023', '2024', '2025'].flatMap((year) =>
    types.flatMap((type) =>
      (type === 'exit' ? ['ipo', 'acquisition'] : [null]).map((kind) => fact(type, year, kind)),
    ),
  );
  let masked = 0;
  for (const facts of [all, all.filter((one) => one.type !== 'exit')])
    for (const key of metricKeys) {
      const name = (metrics[key].period ? `${key}:3` : key) as FactName;
      const measure = (some: readonly CompanyFact[]) =>
        measurerOf(name, reference)({ facts: byType(some), activeFrom: null, activeUntil: null });
      for (const hidden of facts) {
        const rest = facts.filter((one) => one !== hidden);
        const frozen = { id: 'a', region: null, measures: { [name]: measure(facts) } };
        const today = new Map([['a', { confidential: [hidden], publicFacts: byType(rest) }]]);
        const shown = maskedToday([frozen], reference, today)[0]?.measures[name];
        assert.equal(shown?.value, measure(facts).value);
        if (shown?.confidential) masked += 1;
        else assert.deepEqual(shown, measure(rest), `${name} without ${hidden.source.title}`);
      }
    }
  assert.ok(masked > 50, `${masked} masked`);
});
