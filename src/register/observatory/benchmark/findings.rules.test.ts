import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { parse } from 'csv-parse/sync';
import { inhabitantsOf } from '#register/actors/places/in-perimeter.rules.ts';
import { parsePerimeter } from '#register/actors/places/perimeter.rules.ts';
import { findTerritory } from '#register/actors/places/territory-codes.rules.ts';
import { sharedData } from '../../../../test/harness/shared-data.ts';
import { type Finding, sentenceOf } from '../findings/model/finding.rules.ts';
import { compare } from './comparison.rules.ts';
import { countCompanies, coversCountry, type ListedCompany, tallyOf } from './counts.rules.ts';
import { findingsOf } from './findings.rules.ts';
import { rareTags, specialitiesOf } from './specialities.rules.ts';

const [grenoble, voiron, paris, lyon, toulouse, nantes] = [
  '38185',
  '38563',
  '75056',
  '69123',
  '31555',
  '44109',
] as const;

function companies(place: string, count: number, label = 'health', euros = 0): ListedCompany[] {
  const raised = euros > 0 ? { all: 100 * euros } : {};
  return Array.from({ length: count }, () => ({
    names: [],
    sirens: [],
    sites: [{ place }],
    labels: [label],
    founded: null,
    raised,
  }));
}

function findings(all: readonly ListedCompany[], codes = ['200040715']): Map<string, Finding> {
  const list = {
    key: '1',
    source: { title: 'L', publisher: 'L' },
    day: '2025',
    counts: countCompanies(all, 'startups'),
    isPublic: true,
    hiddenPeriods: [],
    earlier: null,
  };
  const comparison = compare(
    list,
    codes.flatMap((code) => findTerritory(code) ?? []),
  );
  assert.ok(comparison);
  return new Map(findingsOf(comparison).map((one) => [one.key, one]));
}

test('a list covers the country if it is spread over ten regions', () => {
  const capitals = '75056 69123 31555 44109 13055 33063 59350 35238 67482 76540'.split(' ');
  const spread = capitals.flatMap((code) => Array<string>(10).fill(code));
  assert.equal(coversCountry(spread), true);
  assert.equal(coversCountry(spread.slice(1)), false);
  assert.equal(coversCountry([...spread, ...Array<string>(60).fill(grenoble)]), false);
  assert.equal(coversCountry([...spread, ...Array<null>(100).fill(null)]), false);
});

test('a rank names its group and who is ahead, and needs five companies in the first third', () => {
  const others = [...companies(paris, 900), ...companies(lyon, 20)];
  const density = findings([...others, ...companies(grenoble, 20)]).get('rank-density-1');
  assert.ok(density);
  assert.match(sentenceOf(density, 'en'), /^Ranked 2nd of 16 large urban areas for \S+ per inhabitant$/);
  assert.match(density.caption.en, /according to “L”$/);
  assert.equal(findings([...others, ...companies(grenoble, 4)]).size, 0);
  const ahead = [toulouse, nantes, '33063', '35238'].flatMap((code) => companies(code, 90));
  assert.equal(findings([...others, ...ahead, ...companies(grenoble, 5)]).size, 0);
});

test('a weakness is a rank per inhabitant in the last third, ties included, and needs five companies', () => {
  const towns = [paris, lyon, toulouse, nantes, ...'13055 33063 59350 35238 67482 76540 06088'.split(' ')];
  const ahead = (count: number) => towns.slice(0, count).flatMap((code) => companies(code, 200));
  const found = findings([...ahead(11), ...companies(grenoble, 5)]);
  assert.deepEqual([...found.keys()], ['weak-density-1']);
  assert.match(sentenceOf(found.get('weak-density-1'), 'en'), /^Ranked only 12th of 16 /);
  assert.equal(findings([...ahead(10), ...companies(grenoble, 5)]).size, 0);
  assert.equal(findings([...ahead(11), ...companies(grenoble, 4)]).size, 0);
});

test('a sector is weak where chance does not explain its gap', () => {
  const others = [...companies(paris, 200, 'robotics'), ...companies(paris, 200)];
  const weak = (robots: number) => {
    const here = [...companies(grenoble, robots, 'robotics'), ...companies(grenoble, 40 - robots)];
    return [...findings([...others, ...here]).values()].find(({ key }) => key.startsWith('weak-sector-'));
  };
  assert.match(sentenceOf(weak(4), 'en'), /only 10\s?% of the \S+ listed here, against 46\s?%/);
  assert.equal(weak(12), undefined);
});

test('a sum says what one company weighs, and draws no place of one or two companies', () => {
  const funds = findings([
    ...companies(grenoble, 5, 'health', 1e6),
    ...companies(grenoble, 1, 'health', 95e6),
    ...companies(lyon, 10, 'health', 2e6),
    ...companies(nantes, 2, 'health', 7e6),
  ]).get('rank-funds-all-1');
  assert.ok(funds && funds.picture.kind === 'bars');
  assert.match(
    funds.caveat?.en ?? '',
    /accounts for 95\s?%.*Without it, the territory would rank 3rd.*Nantes/,
  );
  assert.match(sentenceOf(funds, 'en'), /^Ranked 1st .*, but 3rd without its top company$/);
  assert.deepEqual(
    funds.picture.items.map(({ label }) => label.fr),
    ['Grenoble', 'Lyon'],
  );
});

test('a rank says who is almost level, and how many companies have an amount', () => {
  const found = findings([
    ...companies(grenoble, 5, 'health', 2e6),
    ...companies(grenoble, 2),
    ...companies(lyon, 6, 'health', 1.6e6),
  ]);
  for (const key of ['rank-companies-1', 'rank-funds-all-1'])
    assert.match(found.get(key)?.caveat?.en ?? '', /Almost level with: Lyon/);
  assert.doesNotMatch(found.get('rank-density-1')?.caveat?.en ?? '', /Almost/);
  assert.match(found.get('rank-funds-all-1')?.note.definition.en ?? '', /for 5 of its 7 /);
});

test('a speciality gives the share outside a place that fills the list', () => {
  const found = findings([
    ...companies(grenoble, 20, 'robotics'),
    ...companies(lyon, 100, 'robotics'),
    ...companies(lyon, 80),
    ...companies(paris, 800),
  ]);
  const speciality = [...found.values()].find(({ kind }) => kind === 'speciality');
  assert.match(speciality?.caveat?.en ?? '', /Without Paris, the share in France is 60\s?%/);
});

test('a perimeter of several EPCI is compared as one, and says so', () => {
  const all = [...companies(grenoble, 4), ...companies(voiron, 4), ...companies(paris, 10)];
  const density = findings(all, ['200040715', '243800984']).get('rank-density-1');
  assert.ok(density);
  assert.match(sentenceOf(density, 'en'), /^Taken as one, 1st against 15 /);
  assert.match(density.caveat?.en ?? '', /made of 2 /);
});

test('a speciality needs five companies and a gap that chance does not explain', () => {
  const special = (here: number, elsewhere: number): boolean =>
    [
      ...findings([
        ...companies(grenoble, here, 'robotics'),
        ...companies(grenoble, 20 - here),
        ...companies(paris, elsewhere, 'robotics'),
        ...companies(paris, 500 - elsewhere),
      ]).values(),
    ].some(({ kind }) => kind === 'speciality');
  assert.deepEqual([special(5, 5), special(4, 1), special(5, 50)], [true, false, false]);
});

test('a place that is partly inside the perimeter stays in the ranking, without the shared towns', () => {
  const all = [...companies(paris, 500), ...companies('91477', 50), ...companies('92002', 1)];
  const rank = findings(all, ['200056232', '247800584', '92002']).get('rank-companies-1');
  assert.match(sentenceOf(rank, 'en'), /^Taken as one, 2nd against 16 /);
  assert.match(rank.caveat.en, /Without the territory’s towns: Paris\./);
  assert.deepEqual(
    rank.picture.items.map(({ value }) => value.amount),
    [500, 51],
  );
});

test('a territory of Grand Paris is a perimeter, which is ranked against the rest of Grand Paris', () => {
  const { code } = parsePerimeter('Plaine Commune').value[0];
  const rank = findings([...companies(paris, 500), ...companies('93066', 50)], [code]).get(
    'rank-companies-1',
  );
  assert.match(sentenceOf(rank, 'en'), /^Taken as one, 2nd against 16 /);
});

test('a note gives the population that the territory’s page gives, and its census', () => {
  const codes = ['200040715', '243800984', '200018166'];
  const { note } = findings(companies(grenoble, 9), codes).get('rank-density-1');
  assert.equal(note.perimeter.en.replace(/.*\(|\D/g, ''), String(inhabitantsOf(codes)));
  assert.match(note.definition.en, /2023 census/);
});

test('bars say their ranks when a place that is ahead is not drawn', () => {
  const funds = findings([
    ...companies(nantes, 2, 'health', 9e7),
    ...companies(lyon, 5, 'health', 3e6),
    ...companies(grenoble, 5, 'health', 2e6),
  ]).get('rank-funds-all-1');
  assert.deepEqual(
    funds.picture.items.map(({ label }) => label.en),
    ['2nd\u00a0Lyon', '3rd\u00a0Grenoble'],
  );
});

test('with 600 independent tags, at most 5 % of random territories get a speciality or a weak sector', (t) => {
  let seed = 1;
  const random = () => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed / 2_147_483_647;
  };
  const tags = Array.from({ length: 600 }, (_, at) => ({ key: `${at}`, label: `${at}`, family: `${at}` }));
  const shares = tags.map(() => 0.002 + 0.08 * random() ** 2);
  const rows = Array.from({ length: 10_000 }, () =>
    tags.flatMap((_, at) => (random() < shares[at] ? at : [])),
  );
  const tally = (some) => {
    const counts = Array(tags.length).fill(0);
    for (const row of some) for (const tag of row) counts[tag] += 1;
    return { companies: some.length, tags: counts };
  };
  const country = tally(rows);
  for (const size of [50, 200, 500]) {
    const territories = Array.from({ length: 300 }, () =>
      tally(rows.filter(() => random() < size / rows.length)),
    );
    const found = [specialitiesOf, rareTags].map(
      (rule) => territories.filter((own) => rule(tags, own, country).length > 0).length,
    );
    t.diagnostic(`${size} companies: ${found.join(' and ')} of 300`);
    assert.ok(Math.max(...found) <= 15, found.join());
  }
  const without = tally(
    rows.filter((row) => !row.includes(shares.indexOf(Math.max(...shares)))).slice(0, 500),
  );
  assert.ok(rareTags(tags, without, country).length > 0);
});

const file = sharedData('startup_lists/df_french_tech.csv');

test('at most 5 % of random groups of fifty real companies get a speciality', { skip: !file }, (t) => {
  const rows: Record<string, string>[] = parse(readFileSync(file ?? ''), { columns: true });
  const counts = countCompanies(
    rows.map((row, at) => ({
      names: [],
      sirens: [],
      sites: [{ place: String(at) }],
      labels: Object.entries(row).flatMap(([heading, cell]) => (/^(field|mot)/.test(heading) && cell) || []),
      founded: null,
      raised: {},
    })),
    'startups',
  );
  const { tags, communes } = counts;
  const country = tallyOf(counts);
  let seed = 1;
  const groups = Array.from({ length: 500 }, () => {
    const drawn = new Set<number>();
    while (drawn.size < 50) {
      seed = (seed * 48_271) % 2_147_483_647;
      drawn.add(seed % rows.length);
    }
    return tallyOf({ ...counts, communes: Object.fromEntries([...drawn].map((at) => [at, communes[at]])) });
  });
  const found = groups.filter((group) => specialitiesOf(tags, group, country).length > 0).length;
  t.diagnostic(`${found} of 500`);
  assert.ok(tags.length > 50 && found <= 25, `${found} of 500`);
});
