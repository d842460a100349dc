import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sumCents } from '#kit/base/money.ts';
import { templateText } from '#register/imports/facts.messages.ts';
import { readFacts, type WholePlan, wholePlan } from '../../../../test/harness/facts-file.ts';
import type { KnownActor } from '../actors/known-actor.rules.ts';
import { ActorIndex } from '../actors/name-index.rules.ts';
import { withBuiltIn } from '../figures/built-in.rules.ts';
import { countOnce } from '../figures/data/count-once.rules.ts';
import type { Company, FactReport, FactType } from '../figures/data/fact.rules.ts';
import { reportsOf } from '../figures/data/fact.rules.ts';
import { combineFigures } from '../figures/data/figures.rules.ts';
import { isSameThing, SameThingIndex } from '../figures/data/same-thing.rules.ts';
import {
  currentFact,
  isStale,
  statusDefinitions,
  statusPeriods,
  totalOf,
} from '../figures/data/summary.rules.ts';
import { hasDuplicate } from '../figures/data/year-total.rules.ts';
import { latestKnownTotal } from '../figures/latest.rules.ts';
import { yearQuantity } from '../figures/totals.rules.ts';
import { factText } from './display.rules.ts';
import { factsCsv } from './export.rules.ts';
import { overviewOf } from './overview.rules.ts';
import { factAsGiven, type GivenFact, givenFact, readFact } from './read-fact.rules.ts';

const today = '2026-11-23';
const source = { title: 'T', publisher: 'P', url: null, published: null, licence: null };
let rank = 0;

function read(type: FactType, given: Partial<GivenFact>): ReturnType<typeof readFact> {
  return readFact(
    type,
    givenFact((field) => ({ date: '2024', ...given })[field] ?? ''),
    today,
  );
}

function report(
  type: FactType,
  date: string,
  value: string,
  given: Partial<GivenFact> = {},
  readOn = today,
): FactReport {
  const content = read(type, { date, value, ...given });
  assert.ok(content.ok);
  rank += 1;
  const cited = { source: { ...source, slug: 't', consulted: readOn }, mark: 'S', readOn } as const;
  return { ...content.value, ...cited, id: String(rank), rank, disputed: false, fromFigures: false };
}

test('amounts are read with their unit and currency, and only a fixed rate converts them', () => {
  for (const [value, ...expected] of [
    ['2,5 M€', 250_000_000n, 'EUR', 250_000_000n],
    ['€2.5M', 250_000_000n, 'EUR', 250_000_000n],
    ['3 millions d’euros', 300_000_000n, 'EUR', 300_000_000n],
    ['$12M', 1_200_000_000n, 'USD', null],
    ['1.2bn USD', 120_000_000_000n, 'USD', null],
    ['CHF 40 000', 4_000_000n, 'CHF', null],
    ['480 000 000 F CFP', 48_000_000_000n, 'XPF', 402_240_000n],
    ['n.c.', null, null, null],
    ['', null, null, null],
  ] as const) {
    const { cents, currency, euroCents } = report('round', '2024', value);
    assert.deepEqual([cents, currency, euroCents], expected, value);
  }
  assert.equal(report('round', '2024', '12 M$', { euros: '11 M€' }).euroCents, 1_100_000_000n);
  assert.equal(report('turnover', '31/03/2024', '0').cents, 0n);
  assert.equal(report('held_share', '2024', '39,91 %').number, 3991);
  assert.equal(report('headcount', '2024', '1,200').number, 1200);
});

test('each bad value names its cause', () => {
  const cases: [FactType, Partial<GivenFact>, string][] = [
    ['round', { value: '0' }, 'AMOUNT_TOO_SMALL'],
    ['round', { value: '2,5' }, 'AMOUNT_TOO_SMALL'],
    ['round', { value: '1,23E+07' }, 'NUMBER_ROUNDED'],
    ['round', { value: '10-20 M€' }, 'VALUE_NOT_EXACT'],
    ['round', { value: '¥ 5000000' }, 'CURRENCY_UNKNOWN'],
    ['round', { value: 'Z$ 5 000 000' }, 'NUMBER_UNREAD'],
    ['round', { value: '5 M€', currency: 'usd' }, 'CURRENCY_CONFLICT'],
    ['round', { value: '5 M€', euros: '4 M€' }, 'EUROS_UNEXPECTED'],
    ['round', { kind: 'IPO' }, 'KIND_UNKNOWN'],
    ['round', { date: '2027' }, 'DATE_TO_COME'],
    ['round', { confidential: 'peut-être' }, 'YES_OR_NO'],
    ['turnover', { value: '1 M€', date: '' }, 'DATE_MISSING'],
    ['turnover', { value: '' }, 'VALUE_MISSING'],
    ['turnover', { value: '-5000' }, 'VALUE_NEGATIVE'],
    ['headcount', { value: '12,5' }, 'HEADCOUNT_INVALID'],
    ['held_share', { value: '101' }, 'PERCENT_INVALID'],
    ['office', { country: 'France' }, 'COUNTRY_IS_FRANCE'],
    ['office', { country: 'Atlantide' }, 'COUNTRY_UNKNOWN'],
    ['office', { country: 'Germany', until: '2023' }, 'CLOSED_BEFORE_OPENING'],
  ];
  for (const [type, given, code] of cases) {
    const result = read(type, given);
    assert.deepEqual(result.ok ? [] : result.refusals.map((one) => one.code), [code], JSON.stringify(given));
  }
});

test('the correction form reads back the fact it shows', () => {
  for (const fact of [
    report('round', '2024-03', '1 234,56 $', {
      euros: '1100',
      kind: 'série B',
      parties: 'Dupont, Durand ;',
      separate: 'x',
    }),
    report('held_share', '2024', '0,07'),
    report('listed', '2024', 'non'),
    report('office', '2020', '', { country: 'États-Unis', city: 'Boston', until: '2024-02' }),
  ]) {
    const again = readFact(fact.type, factAsGiven(fact), today);
    assert.deepEqual({ ...fact, ...(again.ok ? again.value : again) }, fact);
  }
});

test('CHP-19: a round reported twice counts once', () => {
  const first = report('round', '2024-03-14', '60 M€', { kind: 'B' });
  for (const [other, count] of [
    [report('round', '2024-03-14', '58 M€'), 1],
    [report('round', '2024-04-02', '60 M€'), 1],
    [report('round', '2024', '60 M€'), 1],
    [report('round', '2024-03', ''), 1],
    [report('round', '2024-03', '5 M€', { kind: 'convertible' }), 2],
    [report('round', '2024', '5 M€'), 2],
    [report('round', '2024-09-14', '60 M€'), 2],
    [report('round', '2024-03-14', '60 M€', { separate: 'oui' }), 2],
  ] as const)
    assert.equal(countOnce([first, other]).round.length, count, factText(other, 'en'));
  assert.equal(totalOf(countOnce([first, report('round', '2024-03', '')]).round).euroCents, 6_000_000_000n);
});

test('two sources’ rounds of about the same amount and date count once', () => {
  const first = report('round', '2024-12', '10 M€', { kind: 'A' });
  const elsewhere = (one: FactReport): FactReport => ({ ...one, source: { ...one.source, title: 'Other' } });
  for (const [other, count] of [
    [elsewhere(report('round', '2025-01', '9 M€', { kind: 'seed' })), 1],
    [elsewhere(report('round', '2025-02-14', '11,1 M€')), 1],
    [elsewhere(report('round', '2024', '9,5 M€')), 1],
    [elsewhere(report('round', '2025-02-15', '9,5 M€')), 2],
    [elsewhere(report('round', '2025-01', '8,99 M€')), 2],
    [elsewhere(report('round', '2025-01', '9,5 M$')), 2],
    [elsewhere(report('round', '2025-01', '9,5 M€', { separate: 'oui' })), 2],
    [report('round', '2025-01', '9,5 M€'), 2],
  ] as const)
    for (const pair of [
      [first, other],
      [{ ...first, rank: other.rank + 1 }, other],
    ])
      assert.equal(countOnce(pair).round.length, count, factText(other, 'en'));
});

test('CHP-21: grants are totalled apart, and an unknown amount is not zero', () => {
  const facts = countOnce([
    report('round', '2024-03-14', '2 M€'),
    report('round', '2022', ''),
    report('round', '2021', '3 M$'),
    report('grant', '2024-03-14', '2 M€'),
    report('grant', '2024-03-14', '1 M€'),
    report('debt', '2024', ''),
  ]);
  assert.deepEqual(totalOf(facts.round), {
    euroCents: 200_000_000n,
    count: 3,
    undisclosed: 1,
    foreign: 1,
    isComplete: false,
  });
  assert.deepEqual([totalOf(facts.grant).euroCents, totalOf(facts.grant).isComplete], [300_000_000n, true]);
  assert.deepEqual([totalOf(facts.debt).euroCents, totalOf(facts.exit).euroCents], [null, null]);
});

test('CHP-20: a figure is stale after 24 months, and a dated report leaves it out', () => {
  const facts = countOnce([
    report('headcount', '2023', '40'),
    report('round', '2001', '1 M€'),
    report('listed', '1999', 'oui', {}, '2025-01-10'),
  ]);
  assert.equal(currentFact(facts, 'headcount', '2025-12-31')?.number, 40);
  assert.equal(currentFact(facts, 'headcount', '2026-01-01'), null);
  assert.deepEqual(
    ['2027-01-10', '2027-01-11'].map((day) => currentFact(facts, 'listed', day)?.number),
    [1, undefined],
  );
  assert.equal(
    facts.round.some((one) => isStale(one, today)),
    false,
  );
});

test('CHP-17: whether a unicorn survives a fall depends on the definition', () => {
  const periods = (...reports: FactReport[]) =>
    statusDefinitions.map((one) => statusPeriods(countOnce(reports), one));
  const high = report('valuation', '2021-06', '1,5 Md$');
  const open = [{ from: '2021-06', until: null }];
  assert.deepEqual(periods(high, report('valuation', '2023', '800 M$')), [
    [{ from: '2021-06', until: '2023' }],
    open,
  ]);
  assert.deepEqual(periods(high, report('exit', '2022-01', '', { kind: 'ipo' })), [
    [{ from: '2021-06', until: '2022-01' }],
    open,
  ]);
  assert.deepEqual(periods(report('valuation', '2021-06', '1 Md$')), [[], open]);
  assert.deepEqual(periods(report('valuation', '2021-06', '2 Md€')), [[], []]);
});

function actor(name: string, siren?: string): KnownActor {
  const slug = name.toLowerCase();
  return {
    id: slug,
    slug,
    state: 'listed',
    name,
    names: [name],
    sirens: siren ? [siren] : [],
    aliases: [],
    communeCode: null,
  };
}

function company(slug: string, reports: readonly FactReport[], siren: string | null = null): Company {
  const unknown = { communeCode: null, domains: [], activeFrom: null, activeUntil: null };
  return { id: slug, slug, name: slug, kind: 'startup', siren, ...unknown, facts: countOnce(reports) };
}

async function plan(text: string, companies: readonly Company[] = []): Promise<WholePlan> {
  const { table, questions } = await readFacts(text);
  assert.deepEqual(questions, []);
  const actors = [actor('Exemple', '552032534'), actor('Example'), actor('Fund A')];
  const list = { ...source, readOn: today, mark: 'S' } as const;
  return wholePlan(
    { table, source: list, confidential: false },
    { index: new ActorIndex(actors), companies },
    today,
  );
}

const lines = ({ facts }: WholePlan): string[] =>
  facts.map(
    ({ content, outcome }) =>
      `${factText(content, 'en')}${content.confidential ? ' (secret)' : ''}: ${outcome}`,
  );

test('both templates import whole, and their export imports as already stored', async () => {
  for (const text of Object.values(templateText)) {
    const { facts, faults } = await plan(text);
    assert.deepEqual([faults, new Set(facts.map((one) => one.content.type)).size], [[], 12]);
    const reports = facts.map((one) => ({ ...report('round', '2024', ''), ...one.content }));
    const stored = [company(facts[0]?.actor.id ?? '', reports)];
    const again = await plan((await Array.fromAsync(factsCsv(stored))).join(''), stored);
    assert.deepEqual([again.faults, again.facts.map((one) => one.outcome)], [[], Array(13).fill('known')]);
  }
});

test('a year’s total is exported without a kind, and is imported back from its own column', async () => {
  const stored = [
    company('exemple', [
      report('round', '2024', '2 M€', { kind: 'year_total' }),
      report('round', '2024-03', '1 M€', { kind: 'seed' }),
    ]),
  ];
  const file = (await Array.fromAsync(factsCsv(stored))).join('');
  const [heads, ...rows] = file
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(/[,;]/));
  assert.deepEqual([heads?.[6], heads?.at(-1)], ['kind', 'year_total']);
  assert.deepEqual(rows.map((cells) => `${cells[6]}|${cells.at(-1)}`).sort(), ['seed|false', '|true']);
  const kindsIn = async (text: string, companies: readonly Company[] = []): Promise<string[]> => {
    const { facts, faults } = await plan(text, companies);
    return [
      ...facts.map((one) => `${one.content.kind} ${one.outcome}`),
      ...faults.map((one) => one.code),
    ].sort();
  };
  assert.deepEqual(await kindsIn(file, stored), ['seed known', 'year_total known']);
  assert.deepEqual(await kindsIn(file), ['seed new', 'year_total new']);
  const short = 'Company;Date;Amount (€);Round;Year total\nExemple;2024;2000000;';
  assert.deepEqual(await kindsIn(`${short};true`), ['year_total new']);
  assert.deepEqual(await kindsIn(`${short}Seed;true`), ['KIND_OF_TOTAL']);
  assert.deepEqual(await kindsIn(`${short}Seed;3000000`), ['seed new']);
});

test('a file may have a column a year, with its unit in the heading', async () => {
  assert.deepEqual(
    lines(
      await plan(
        'SIREN;CA 2023 (k€);CA 2024 (M$);Effectif 2024;CA export 2024\n552 032 534;1 250,5;2;n.c.;9\n',
      ),
    ),
    ['Turnover, 2023, €1,250,500: new', 'Turnover, 2024, 2,000,000\u00a0USD: new'],
  );
});

test('a cell’s own currency comes before its heading’s', async () => {
  for (const heading of ['Valeur', 'Montant (kEUR)'])
    assert.deepEqual(lines(await plan(`Nom;Date;${heading}\nExemple;2024;5 M$\n`)), [
      'Funding round, 2024, 5,000,000\u00a0USD: new',
    ]);
});

test('a list of rounds needs no type column; grants and exits are told by their kind', async () => {
  const file = `Société,Date,Montant (M€),Tour,Investisseurs
Exemple,14/03/2024,2.5,Seed,"fund a, Other, Inc."
Exemple,14/03/2024,2.6,Seed,
Exemple,2023,0.3,Subvention,
Exemple,2025,,Rachat,
Nobody,2025,1,,
Exemple,,1,,
`;
  const planned = await plan(file);
  assert.deepEqual(lines(planned), [
    'Funding round (Seed), 14 March 2024, €2,500,000, Fund A, Other, Inc.: new',
    'Funding round (Seed), 14 March 2024, €2,600,000: repeat',
    'Grant, 2023, €300,000: new',
    'Exit (Acquisition), 2025, amount undisclosed: new',
  ]);
  assert.deepEqual(
    planned.facts[0]?.content.parties.map((one) => one.slug),
    ['fund a', null],
  );
  assert.deepEqual(
    planned.faults.map(({ line, code }) => `${line} ${code}`),
    ['6 COMPANY_UNKNOWN', '7 DATE_MISSING'],
  );
});

test('an import can make a fact confidential, and never makes one public', async () => {
  const stored = [
    company('exemple', [
      report('headcount', '2023', '10', { confidential: 'oui' }),
      report('headcount', '2024', '20'),
    ]),
  ];
  const file =
    'Nom;Année;Effectif;Donnée confidentielle ?\nExemple;2023;10;\nExemple;2024;20;x\nExemple;2025;30;\nExemple;2025;30;oui\n';
  assert.deepEqual(lines(await plan(file, stored)), [
    'Headcount, 2023, 10: known',
    'Headcount, 2024, 20 (secret): hidden',
    'Headcount, 2025, 30: known',
    'Headcount, 2025, 30 (secret): new',
  ]);
});

test('a file that cannot be understood is asked about', async () => {
  for (const [text, question] of [
    ['Date;Montant\n2024;5000', /Which column contains “Company”/],
    ['Nom;Date\nA;2024', /Entry type/],
    ['Nom;CA 2024;Chiffre d’affaires 2024\nA;1000;2000', /same figure for the same year/],
    ['Nom;Date;Montant en centimes\nA;2024;100000', /unit of column C/],
  ] as const) {
    const { questions } = await readFacts(text);
    assert.equal(questions.length, 1, text);
    assert.match(questions[0] ?? '', question);
  }
});

test('CHP-19: two companies with facts and one SIREN raise an alert', () => {
  const twins = ['a', 'b'].map((slug) => company(slug, [report('round', '2024', '1 M€')], '552032534'));
  assert.deepEqual(overviewOf(twins).duplicates, [{ company: twins[0], others: [twins[1]] }]);
});

test('the index finds what comparing every pair finds', () => {
  let seed = 1;
  const pick = <T>(...among: T[]): T => {
    seed = (seed * 48_271) % 2_147_483_647;
    return among[seed % among.length] as T;
  };
  const date = (): string =>
    `${pick(2020, 2023, 2024)}-${pick('01', '02', '03', '06', '11', '12')}-${pick('01', '15', '28')}`.slice(
      0,
      pick(4, 7, 7, 10, 10, 10),
    );
  const deal = (type: FactType): FactReport => {
    const [value = '', euros = ''] = pick(['1 M€'], ['2 M€'], ['3 M$'], ['3 M$', '2 M€'], ['n.c.']);
    const kind = type === 'round' ? pick('', 'seed', 'series_a') : '';
    return report(type, date(), value, { euros, kind, separate: pick('', '', '', '', 'yes') });
  };
  const office = (): FactReport => {
    const [opened = '', closed = ''] = [date(), date()].sort();
    const open = report('office', opened, '', { country: 'Japon', city: pick('Kōbe', 'kobe', 'Nara') });
    return { ...open, until: pick(null, closed, closed, closed) };
  };
  const makers = [
    () => deal('round'),
    () => deal('grant'),
    office,
    () => report('valuation', date(), '5 M€'),
  ];
  for (let run = 0; run < 1_200; run++) {
    const make = makers[run % makers.length] ?? office;
    const [ofAll, ofCounted] = [new SameThingIndex<FactReport>(), new SameThingIndex<FactReport>()];
    const [all, counted]: [FactReport[], FactReport[]] = [[], []];
    for (const fact of Array.from({ length: 12 }, make)) {
      const isSame = (one: FactReport): boolean => isSameThing(one, fact);
      assert.equal(ofAll.find(fact) !== undefined, all.some(isSame));
      assert.equal(ofCounted.find(fact), counted.find(isSame));
      if (!counted.some(isSame)) {
        counted.push(fact);
        ofCounted.add(fact);
      }
      all.push(fact);
      ofAll.add(fact);
    }
  }
});

test('twice the facts of one company and year take twice the work, to count and to preview', async () => {
  const rows: [FactType, (nth: number) => [value: string, city: string]][] = [
    ['round', (nth) => [String(10_000 + nth), '']],
    ['turnover', (nth) => [String(10_000 + nth), '']],
    ['office', (nth) => ['', `Ville ${nth}`]],
  ];
  for (const [type, row] of rows) {
    const readsFor = async (size: number): Promise<number> => {
      let reads = 0;
      const watched = <T extends object>(fact: T): T =>
        new Proxy(fact, {
          get: (target, key) => {
            reads += 1;
            return Reflect.get(target, key);
          },
        });
      const country = type === 'office' ? 'Japon' : '';
      const cells = Array.from({ length: size * 1.5 }, (_, nth) => row(nth));
      const reports = cells
        .slice(0, size)
        .map(([value, city]) => report(type, '2024', value, { country, city }));
      const stored = company('exemple', reports.map(watched));
      assert.equal(stored.facts[type].length, type === 'turnover' ? 1 : size);
      const file = cells
        .slice(size / 2)
        .map(([value, city]) => `Exemple;${type};2024;${value};${country};${city}`);
      const { facts } = await plan(`Company;Fact;Date;Value;Country;City\n${file.join('\n')}`, [
        { ...stored, facts: { ...stored.facts, [type]: stored.facts[type].map(watched) } },
      ]);
      assert.deepEqual(
        [...Map.groupBy(facts, (one) => one.outcome)].map(([outcome, some]) => [outcome, some.length]),
        [
          ['known', size / 2],
          [type === 'turnover' ? 'repeat' : 'new', size / 2],
        ],
      );
      return reads;
    };
    const [few, many] = [await readsFor(300), await readsFor(600)];
    assert.ok(many < few * 2.2, `${type}: ${few} reads, then ${many}`);
  }
});

test('a year’s total includes its rounds, and gives way to rounds that exceed it', () => {
  const total = (value: string, date = '2024'): FactReport =>
    report('round', date, value, { kind: 'Total de l’année' });
  const round = (date: string, value: string): FactReport => report('round', date, value);
  const cases: [FactReport[], number, boolean][] = [
    [[total('2 M€')], 2, false],
    [[total('2 M€'), round('2024-03-10', '1,5 M€')], 2, false],
    [[total('2 M€', '2024-12-31'), round('2024', '1,5 M€')], 2, false],
    [[total('2 M€'), round('2024-03', '1 M€'), round('2024-09', '1 M€')], 2, false],
    [[total('2 M€'), round('2024-03', '2 M€'), round('2024-09', '1 M€')], 3, true],
    [[total('2 M€'), round('2024-03', ''), round('2024-09', '$1M')], 2, false],
    [[total('2 M€'), round('2023-12-20', '2 M€'), round('2025-01-05', '2 M€')], 6, false],
    [[total('2 M€'), total('3 M€'), round('2024-03', '1 M€')], 3, true],
  ];
  for (const [reports, millions, isFlagged] of cases) {
    const { facts, years } = combineFigures(reports, []);
    const listed = facts.round.flatMap(reportsOf);
    const cents = BigInt(millions * 1e8);
    assert.partialDeepStrictEqual(totalOf(facts.round), { euroCents: cents, isComplete: true });
    assert.equal(sumCents(years.map((one) => yearQuantity(one) ?? 0n)), cents);
    assert.equal(sumCents(listed.map((one) => (one.counted && one.report.euroCents) || 0n)), cents);
    assert.deepEqual(
      new Map(listed.map(({ report: one }) => [one.id, one.cents])),
      new Map(reports.map((one) => [one.id, one.cents])),
    );
    assert.equal(
      facts.round.some((one) => hasDuplicate(one, facts.round)),
      isFlagged,
    );
  }
});

test('a total takes each company’s latest figure, and none from before a closing', () => {
  const company = (figures: Record<string, number>, activeUntil: string | null = null) => ({
    activeUntil,
    years: combineFigures(
      Object.entries(figures).map(([year, people]) => report('headcount', year, String(people))),
      [],
    ).years,
  });
  const all = [
    company({ 2022: 6000 }),
    company({ 2023: 10, 2024: 12, 2025: 99 }),
    company({ 2023: 500 }, '2024-06'),
    company({}),
  ];
  const [headcount = assert.fail(), , raised = assert.fail()] = withBuiltIn([]);
  assert.partialDeepStrictEqual(latestKnownTotal(all, headcount, 2024), {
    sum: '6012',
    known: 2,
    ages: [
      { year: 2024, count: 1 },
      { year: 2022, count: 1 },
    ],
  });
  assert.deepEqual(
    [2021, 2023].map((year) => latestKnownTotal(all, headcount, year).sum),
    [null, '6510'],
  );
  const funded = { activeUntil: null, years: combineFigures([report('round', '2023', '1 M€')], []).years };
  assert.equal(latestKnownTotal([funded], raised, 2024).sum, null);
});
