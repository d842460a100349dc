import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { formContent } from '#kit/fields/field-form.ts';
import { readValues } from '#kit/fields/submitted.ts';
import { asTexts } from '#kit/forms/form-spec.ts';
import { formOf } from '#kit/http/form.ts';
import type { Company, CompanyFact, FactType } from '#register/public.ts';
import { noFacts } from '../../register/actors/figures/data/count-once.rules.ts';
import { changesBetween } from '../evaluator/select.rules.ts';
import { type FactName, metricKeys, metricOf } from '../metrics/catalogue.rules.ts';
import { type Measure, measurerOf } from '../metrics/measure.rules.ts';
import { criteriaField, trackFields } from '../rule-sets/fields.component.ts';
import { listEditions } from '../rule-sets/queries.ts';
import { type Criteria, type Edition, everyCriterion, factsNamed } from '../rule-sets/rule-set.rules.ts';
import { parseThreshold } from '../rule-sets/threshold.rules.ts';
import { reasonText } from './messages.ts';
import { admissionsOf, contendersOf, type Run, runAgain, runSelection } from './run.rules.ts';
import { type Trace, traceOf } from './trace.rules.ts';
import { conflictingSources, whatIfFields } from './what-if.component.ts';

const editions = await listEditions();
const reference = { asOf: '2024-12-31', year: 2024 };
const source = {
  slug: 's',
  title: 'Comptes',
  publisher: 'p',
  url: null,
  published: null,
  consulted: '2025-01-01',
  licence: null,
};

function edition(id: string): Edition {
  const found = editions.find((one) => one.id === id);
  assert.ok(found, id);
  return found;
}

function fact(
  type: FactType,
  date: string,
  millions: number | null,
  more: Partial<CompanyFact> = {},
): CompanyFact {
  const cents = millions === null ? null : BigInt(Math.round(millions * 1e8));
  const blank = {
    until: null,
    kind: null,
    number: null,
    country: null,
    city: null,
    note: null,
    parties: [],
    repeats: [],
  };
  const flags = { separate: false, confidential: false, disputed: false, fromFigures: false };
  return {
    ...blank,
    ...flags,
    id: '',
    rank: 0,
    type,
    date,
    cents,
    euroCents: cents,
    currency: 'EUR',
    source,
    mark: 'S',
    readOn: '2025-01-01',
    ...more,
  };
}

/** Up to 2024. */
function accounts(millions: readonly number[], type: FactType = 'turnover'): CompanyFact[] {
  return millions.map((one, index) => fact(type, String(2025 - millions.length + index), one));
}

const stated = (type: FactType, number: number): CompanyFact => fact(type, '2020', null, { number });
const dollars = (millions: number): CompanyFact =>
  fact('valuation', '2024-03', millions, { currency: 'USD', euroCents: null });

/** French, unlisted and independent, unless its facts say otherwise. */
function company(...own: CompanyFact[]): Company {
  const all = [stated('head_office_in_france', 1), stated('listed', 0), stated('held_share', 0), ...own];
  const facts = { ...noFacts, ...Object.groupBy(all, (one) => one.type) };
  return {
    id: '',
    slug: '',
    name: '',
    kind: 'startup',
    siren: null,
    communeCode: null,
    domains: [],
    activeFrom: '2022-06-01',
    activeUntil: null,
    facts,
  };
}

const measure = (name: FactName, one: Company): Measure => measurerOf(name, reference)(one);

/** Every assessed criterion is answered yes. */
function run(rules: Criteria, ...companies: Company[]): Run {
  const measuresOf = (one: Company): Record<string, Measure> =>
    Object.fromEntries(
      factsNamed(rules).map((name) => [name, metricOf(name).assessed ? { value: '1' } : measure(name, one)]),
    );
  return runSelection(
    rules,
    companies.map((one, index) => ({ id: String(index), region: null, measures: measuresOf(one) })),
  );
}

function trace(rules: Criteria, ...companies: Company[]): Trace {
  const done = run(rules, ...companies);
  assert.ok(done.decisions[0]);
  return traceOf(done, done.decisions[0]);
}

function readAnswers(fields, answers: Record<string, string>, lang = 'fr') {
  return readValues(fields, { form: formOf(new URLSearchParams(answers)), lang, today: '2026-01-01' });
}

async function whatIf(rules: Criteria, answers: Record<string, string>): Promise<Criteria> {
  const read = await readAnswers(whatIfFields(rules, 'fr'), answers);
  assert.ok(read.ok);
  return read.value;
}

const trackOf = (rules: Criteria, one: Company): string | null | undefined =>
  run(rules, one).decisions[0]?.track;
const first = await whatIf(edition('2019-next40-120'), { 'places-raised': '40', 'places-growth': '40' });

test('CHP-01 the nine editions hold the published figures, each with its source, and what is unknown is null', () => {
  const numbers = (one: Edition): string[] => [
    ...everyCriterion(one)
      .flatMap((criterion) => criterion.thresholds ?? [])
      .concat(one.figures.flatMap((figure) => figure.values))
      .filter((reading) => one.sources.includes(reading.source))
      .map((reading) => reading.value.replace(/000000$/, 'M')),
    ...one.tracks.map((track) => String(track.ranking?.places)),
  ];
  const expected = {
    '2014-pass': '49 100 50 3 5',
    '2019-next40-120': '40 327 250 83 123 10M 20M 3M 50 25 75',
    '2021-next40-120': '1000M 100M 5M 30 2',
    '2022-next40-120': '1000M 100M 5M 30 2',
    '2023-french-tech-2030': '39.9 150M 5M 842 844 125 25 50',
    '2023-next40-120': '40M 20M 40 10M 25',
    '2024-next40-120': '20 100M 15 60',
    '2025-french-tech-2030': '2012 3M',
    '2025-next40-120': '6',
  };
  for (const [id, wanted] of Object.entries(expected))
    assert.deepEqual(
      wanted.split(' ').filter((one) => !numbers(edition(id)).includes(one)),
      [],
      id,
    );
  const unknown = edition('2025-next40-120');
  assert.deepEqual([...new Set(everyCriterion(unknown).map((one) => one.thresholds))], [null]);
  assert.equal(
    trace(unknown, company(fact('round', '2024', 500), ...accounts([1, 2, 3], 'net_turnover'))).reason,
    'threshold_unknown',
  );
});

test('CHP-02 an edition is only data: every file of the folder passes through the forms unchanged, in both languages', async () => {
  for (const lang of ['fr', 'en'] as const) {
    const readBack = (fields, saved) =>
      readAnswers(fields, asTexts(formContent(fields, { saved }, lang).saved), lang);
    for (const { eligibility, tracks } of editions) {
      assert.deepEqual(await readBack(criteriaField([]), eligibility), { ok: true, value: eligibility });
      for (const { title, criteria, ranking } of tracks) {
        const value = { title, criteria, ranking };
        assert.deepEqual(await readBack(trackFields([]), value), { ok: true, value });
      }
    }
  }
});

test('each fault of a track is beside its field, and a removed condition is not read', async () => {
  const row = (rank: number, answers: Record<string, string>) =>
    Object.fromEntries(Object.entries(answers).map(([name, text]) => [`criterion-${rank}-${name}`, text]));
  const faults = async (answers: Record<string, string>) =>
    (await readAnswers(trackFields([]), { titleFr: 'Voie', ...answers })).refusals?.map(
      ({ field, code }) => `${field} ${code}`,
    );
  assert.deepEqual(
    await faults({
      ...row(1, { fact: 'growth', period: '1', op: '>', value: '5 €' }),
      ...row(2, { fact: 'listed', period: '3', op: '>', value: 'oui', rival: 'non' }),
      ...row(3, { fact: 'luck', remove: 'yes' }),
      places: '3',
    }),
    [
      'criterion-1-period COUNT_INVALID',
      'criterion-1-value WRONG_UNIT',
      'criterion-2-period PERIOD_UNUSED',
      'criterion-2-source SOURCES_DIFFER',
      'criterion-2-rivalSource SOURCES_DIFFER',
      'criterion-2-op EQUALS_ONLY',
      'places NEEDS_RANKING',
    ],
  );
  assert.deepEqual(await faults({ 'rank-fact': 'raised', 'rank-period': '99' }), [
    'rank-period PERIOD_INVALID',
  ]);
  assert.deepEqual(await faults({ 'rank-fact': 'turnover' }), ['places REQUIRED']);
});

const raisedFifteen = company(fact('round', '2024-02', 15), ...accounts([1, 1, 1]));

test('CHP-03 the conflict of 2019-20 is a list, and gives one result for each source', async () => {
  const results = conflictingSources(first).map(async (url, index) => {
    const { verdict, tracks } = trace(await whatIf(first, { source: String(index + 1) }), raisedFifteen);
    assert.equal(tracks[0]?.checks[0]?.criterion.thresholds?.[0]?.source, url);
    return `${new URL(url).hostname} ${verdict}`;
  });
  assert.deepEqual(await Promise.all(results), ['reemind.fr in', 'linformaticien.com out']);
});

test('CHP-04 15 M€ raised in 2019-20 depends on the source', () => {
  const result = trace(first, raisedFifteen);
  assert.equal(result.verdict, 'undecided');
  assert.match(reasonText(result, 'fr'), /^Dépend de la source : Fonds levés sur 2 ans/);
});

test('CHP-05 growth of exactly 50 % fails "> 50 %", and 30 % passes "≥ 30 %"', async () => {
  assert.equal(trackOf(first, company(...accounts([4, 6, 9]))), null);
  assert.equal(trackOf(first, company(...accounts([4, 6, 9.00000001]))), 'growth');
  const rules = await whatIf(edition('2021-next40-120'), { 'places-next40-growth': '5' });
  assert.equal(trackOf(rules, company(...accounts([10, 13, 16.9]))), 'next40-growth');
  assert.equal(trackOf(rules, company(...accounts([10, 13, 16.89999999]))), null);
});

test('CHP-06 a turnover of exactly 10 M€ falls under "up to 10 M€"', () => {
  assert.equal(trackOf(first, company(...accounts([5, 7, 10]))), null);
  assert.equal(trackOf(first, company(...accounts([5, 7, 10.00000001]))), 'growth');
});

test('CHP-07 past 3 M€ only in the last year, 74 % in one year fails and 75 % in both passes', () => {
  assert.equal(trackOf(first, company(...accounts([1, 1.74, 6]))), null);
  assert.equal(trackOf(first, company(...accounts([1, 1.75, 3.0625]))), 'growth');
});

test('CHP-08 a unicorn enters unranked in 2021 and 2023, must rank in 2024; 100 M€ no longer suffices in 2023', async () => {
  const unicorn = company(dollars(1200), fact('round', '2023', 30));
  assert.equal(trackOf(edition('2021-next40-120'), unicorn), 'unicorn');
  assert.equal(trackOf(edition('2023-next40-120'), unicorn), 'unicorn');
  const richer = (count: number): Company[] =>
    Array.from({ length: count }, (_, index) => company(fact('round', '2023', 200 + index)));
  assert.equal(trace(edition('2024-next40-120'), unicorn, ...richer(20)).tracks[0]?.outcome, 'outranked');
  const funded = company(dollars(500), fact('round', '2023', 101), ...accounts([1, 1, 1]));
  assert.equal(trackOf(edition('2021-next40-120'), funded), 'large-rounds');
  assert.equal(
    trace(await whatIf(edition('2023-next40-120'), { 'places-next40-raised': '1' }), funded, ...richer(41))
      .verdict,
    'out',
  );
});

test('CHP-09 average growth over three closed years is computed from the accounts', () => {
  assert.ok(factsNamed(edition('2022-next40-120')).includes('growth:3'));
  assert.deepEqual(measure('growth:3', company(...accounts([99, 10, 20, 15]))), {
    value: '37.5',
    sources: ['Comptes'],
  });
});

test('CHP-10 without turnover excluding gross volume, 2024 leaves a company undecided', () => {
  const rules = { ...edition('2024-next40-120'), tracks: edition('2024-next40-120').tracks.slice(1, 2) };
  const result = trace(rules, company(...accounts([100, 200, 400])));
  assert.equal(result.verdict, 'undecided');
  assert.match(
    reasonText(result, 'en'),
    /Turnover excluding gross volume \(no data for the 2024 financial year\)/,
  );
  assert.equal(trackOf(rules, company(...accounts([100, 200, 400], 'net_turnover'))), 'next40-growth');
});

test('CHP-11 39.90 % held passes and 39.91 % fails; 2023 adds rounds, debt and turnover, 2025 takes one of them', () => {
  const [in2023, in2025] = [edition('2023-french-tech-2030'), edition('2025-french-tech-2030')];
  const mixed = [fact('round', '2023-04', 2), fact('debt', '2024', 1), ...accounts([0, 1, 1])];
  assert.equal(trace(in2023, company(...mixed, stated('held_share', 3990))).verdict, 'in');
  assert.match(
    reasonText(trace(in2023, company(...mixed, stated('held_share', 3991))), 'en'),
    /^Not eligible: .*39.9% \(gap: 0.01\spt\)/,
  );
  assert.equal(trace(in2023, company(...mixed.slice(1))).verdict, 'out');
  assert.equal(trace(in2025, company(...mixed)).verdict, 'out');
  assert.equal(trace(in2025, company(fact('round', '2023-01-01', 3))).verdict, 'in');
  assert.equal(trace(in2025, company(...accounts([1, 2]))).verdict, 'in');
});

test('CHP-14 a what-if gives entrants, leavers and unchanged', async () => {
  const companies = [
    company(fact('round', '2024', 30)),
    company(fact('round', '2024', 8)),
    company(...accounts([10, 13, 17])),
  ];
  const after = await whatIf(first, { 'seuil-raised-1': '5 M€', 'seuil-growth-7': '40 %' });
  const changes = changesBetween(run(first, ...companies).decisions, run(after, ...companies).decisions);
  assert.deepEqual(
    [changes.entrants, changes.leavers, changes.unchanged].map((all) => all.map((one) => one.company.id)),
    [['1'], ['2'], ['0']],
  );
});

test('a what-if on the contenders alone admits the same companies as on all', async () => {
  let admitted = 0;
  for (const rules of editions) {
    const value = fc.option(fc.constantFrom('0', '1', '50', '9000000000'), { freq: 6 });
    const measures = fc.record(
      Object.fromEntries(factsNamed(rules).map((name) => [name, fc.record({ value })])),
    );
    const eased = (one: Criteria['eligibility'][number]) => ({
      ...one,
      thresholds: [{ value: '1', source: '' }],
    });
    const other: Criteria = {
      eligibility: rules.eligibility.map(eased),
      tracks: rules.tracks.map(({ criteria, ranking, ...track }) => ({
        ...track,
        criteria: criteria.map(eased),
        ...(ranking && { ranking: { ...ranking, places: 5 } }),
      })),
    };
    const companies = (await fc.sample(measures, { seed: 17, numRuns: 2000 })).map((one, id) => ({
      id: String(id),
      region: String(id % 3),
      measures: one,
    }));
    const before = runSelection(rules, companies);
    const expected = admissionsOf(runSelection(other, companies));
    assert.deepEqual(admissionsOf(runAgain(before, contendersOf(before), other)), expected, rules.id);
    admitted += expected.length;
  }
  assert.ok(admitted > 0);
});

test('CHP-18 no rule can name a person’s age, school or any other fact outside the catalogue', async () => {
  assert.deepEqual(
    metricKeys.filter((key) => /founder|ceo|school|universit|gender|women|birth|^age$/.test(key)),
    [],
  );
  const read = await readAnswers(criteriaField([]), {
    'criterion-1-fact': 'founder_age',
    'criterion-1-op': '<',
    'criterion-1-value': '35',
  });
  assert.deepEqual(read, {
    ok: false,
    refusals: [{ field: 'criterion-1-fact', code: 'UNKNOWN_FACT', text: 'founder_age' }],
  });
});

test('a fact that cannot be computed is unknown, with the reason', () => {
  const gap = (name: FactName, ...facts: CompanyFact[]): string => {
    const { value, gap, year } = measure(name, company(...facts));
    return [value, gap, year].filter((one) => one != null).join(' ');
  };
  assert.equal(gap('growth:3', ...accounts([0, 1, 2])), 'zero_base 2022');
  assert.equal(gap('growth:2', ...accounts([1, 0])), '-100');
  assert.equal(
    gap('growth:3', fact('turnover', '2022', 1), fact('turnover', '2024', 2)),
    'missing_year 2023',
  );
  assert.equal(
    gap('turnover', fact('turnover', '2024', 2, { currency: 'CHF', euroCents: null })),
    'foreign_currency 2024',
  );
  assert.equal(gap('valuation', dollars(10)), 'foreign_currency');
  assert.equal(gap('valuation_usd', fact('valuation', '2024', 10)), 'foreign_currency');
  assert.equal(gap('valuation', fact('valuation', '2020', 10)), 'stale');
  assert.equal(gap('raised:3'), 'not_recorded');
  assert.equal(gap('raised:3', fact('round', '2017-06', 23), fact('round', '2025', 4)), 'not_recorded');
  assert.equal(gap('raised:3', fact('grant', '2024', 5)), 'not_recorded');
  assert.equal(gap('raised:3', fact('round', '2024', null), fact('round', '2023', 5)), 'undisclosed');
  assert.equal(
    gap('raised:3', fact('round', '2021-12-31', 1), fact('round', '2022-01-01', 2), fact('round', '2025', 4)),
    '2000000',
  );
  const straddling = company(fact('round', '2021', 1));
  assert.equal(measurerOf('raised:3', { asOf: '2024-06-30', year: 2023 })(straddling).gap, 'imprecise_date');
  assert.equal(gap('listed', fact('exit', '2023', 50, { kind: 'ipo' })), '1');
  for (const date of ['2024', '2024-06']) {
    const recorded = (name, asOf) =>
      measurerOf(name, { asOf, year: 2023 })(
        company(
          fact('round', date, 1, { readOn: '2024-06-10' }),
          fact('exit', date, 1, { kind: 'acquisition', readOn: '2024-06-10' }),
        ),
      ).value;
    assert.deepEqual(
      [recorded('raised', '2024-06-10'), recorded('acquired', '2024-06-10')],
      ['1000000', '1'],
    );
    assert.deepEqual([recorded('raised', '2024-06-09'), recorded('acquired', '2024-06-09')], [null, null]);
  }
  assert.equal(gap('company_age'), '2');
});

test('a threshold is read in its unit, and another currency is refused', () => {
  const read = (text: string, lang: 'fr' | 'en'): string => {
    const result = parseThreshold('value', text, 'EUR', lang);
    return result.ok ? result.value : result.refusals.map((one) => one.code).join();
  };
  assert.deepEqual(
    ['1,5 M€', '1,500', '40 000 000', '2 Md', '5 M$', '5 CHF', '5 %', 'cinq'].map((one) => read(one, 'fr')),
    [
      '1500000',
      'NUMBER_AMBIGUOUS',
      '40000000',
      '2000000000',
      'WRONG_UNIT',
      'WRONG_UNIT',
      'WRONG_UNIT',
      'NUMBER_INVALID',
    ],
  );
  assert.deepEqual(
    ['€5 M', '1,500', '€1,250M', '1,250 M€', '500.000'].map((one) => read(one, 'en')),
    ['5000000', '1500', '1250000000', 'NUMBER_AMBIGUOUS', 'NUMBER_AMBIGUOUS'],
  );
});

test('a trace does not depend on the value of a confidential figure, its own or a competitor’s', () => {
  const criteria = [{ fact: 'turnover', op: '>=', thresholds: [{ value: '5000000', source: '' }] }] as const;
  const rules: Criteria = {
    eligibility: [],
    tracks: [{ id: 't', title: { fr: 't', en: 't' }, criteria, ranking: { by: 'turnover', places: 2 } }],
  };
  const traces = (admitted: number, refused: number): Trace[] => {
    const secret = [admitted, refused].map((one) =>
      company(fact('turnover', '2024', one, { confidential: true })),
    );
    const done = run(rules, ...secret, company(...accounts([20])), company(...accounts([6])));
    return done.decisions.map((one) => traceOf(done, one));
  };
  assert.deepEqual(
    traces(11, 1).map((one) => one.verdict),
    ['in', 'out', 'in', 'out'],
  );
  assert.deepEqual(traces(11, 1), traces(37, 4));
});
