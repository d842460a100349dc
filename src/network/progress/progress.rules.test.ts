import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Organisation, ReadDirectory } from '../model/directory.rules.ts';
import type { Total } from '../model/summary.rules.ts';
import { baselineToFreeze } from './baseline.rules.ts';
import { progressOf } from './progress.rules.ts';

const since = '2026-06-01';
const label = { slug: 'essai', since, targets: [] };

function company(
  slug: string,
  jobs: [number, number, string?][],
  more: Partial<Organisation> = {},
): Organisation {
  const headcounts = jobs.map(([year, value, enteredOn = `${year}-05-01`]) => ({
    year,
    value,
    high: value,
    enteredOn,
  }));
  const dates = { foundedOn: null, closedOn: null, listedOn: '2025-01-01', hasDates: true };
  return {
    slug,
    name: slug,
    siren: null,
    kind: 'sme',
    place: '38185',
    communeCode: more.place ?? '38185',
    localJobs: [],
    headcounts,
    ...dates,
    ...more,
  };
}

function directory(organisations: Organisation[], declared: Total[] | null = null): ReadDirectory {
  return {
    id: '',
    name: '',
    url: null,
    readOn: '2028-02-01',
    organisations,
    archived: [],
    perimeter: [],
    declared,
  };
}

function progress(then: ReadDirectory | null, now: ReadDirectory, targets = [], day = now.readOn) {
  return progressOf(
    { label: { ...label, targets }, directory: now, frozen: then && baselineToFreeze(then, since) },
    day,
  );
}

test('a frozen figure is restated when it is corrected, and leaves when it is hidden', () => {
  const other = company('b', [[2025, 5]]);
  const split = (...jobs: [number, number, string?][]) =>
    progress(directory([company('a', [[2025, 100]]), other]), directory([company('a', jobs), other])).jobs
      .split;
  assert.partialDeepStrictEqual(split([2025, 10, '2027-01-01']), {
    before: { value: 15 },
    parts: { listed: { change: 0 } },
    growth: null,
  });
  assert.partialDeepStrictEqual(split([2027, 120]), {
    before: { value: 5 },
    parts: { listed: { change: 120 } },
    withheld: 1,
  });
  assert.partialDeepStrictEqual(split([2025, 90]), { before: { value: 5 }, withheld: 1 });
});

test('an older label leaves a late import out of its baseline, and has none before its decision', () => {
  const late = company('b', [[2025, 400, '2027-03-01']], { listedOn: '2027-03-01' });
  const now = directory([company('a', [[2025, 10]]), late]);
  assert.partialDeepStrictEqual(progress(null, now).jobs, {
    baseline: { value: 10, origin: 'reconstructed' },
    change: 400,
  });
  assert.equal(progress(null, now, [], '2025-12-31').jobs.baseline, null);
  assert.equal(progress(null, directory([late])).companies.state, 'no_baseline');
});

test('a target for some communes is not reached by companies outside them', () => {
  const inside = company('a', [
    [2025, 10],
    [2027, 15],
  ]);
  const now = directory([inside, company('b', [[2025, 400]], { place: '75056' })]);
  const target = {
    code: 'company_jobs',
    places: ['38'],
    value: 20,
    name: { fr: '', en: '' },
    commitmentId: 'a',
  };
  const { jobs, indicators } = progress(now, now, [target]);
  assert.deepEqual([jobs.target, indicators.at(-1).progress], [null, 0.5]);
  assert.equal(progress(null, directory([inside]), [target]).jobs.progress, 0.5);
});

test('a spreadsheet gives totals and no split', () => {
  const total = (measure: string, year: number, value: number) => ({ measure, year, value }) as Total;
  const first = [total('jobs', 2025, 200), total('companies', 2025, 30)];
  const { jobs, companies } = progress(
    directory([], first),
    directory([], [...first, total('jobs', 2026, 260)]),
  );
  assert.partialDeepStrictEqual(jobs, { baseline: { value: 200 }, change: 60, split: null });
  assert.partialDeepStrictEqual(companies, { state: 'not_measured', change: null });
});

test('in the label’s own year, a frozen figure stays only while it is public', () => {
  const then = directory([company('a', [[2026, 300]])]);
  const jobs = (more: object) => {
    const headcounts = [{ year: 2026, value: 30, high: 30, enteredOn: '2026-09-01', ...more }];
    return progress(then, directory([company('a', [], { headcounts })])).jobs;
  };
  assert.partialDeepStrictEqual(jobs({ others: [300] }), { baseline: { value: 300 }, change: -270 });
  assert.partialDeepStrictEqual(jobs({}), {
    baseline: { value: 30, restated: ['correction'] },
    change: null,
  });
});

test('against a baseline of an earlier release, only hiring and moving change the jobs', () => {
  const stored = (slug: string, value: number, place: string | null = '38185') => ({
    slug,
    siren: null,
    isCompany: true,
    place,
    jobs: { value, high: value, year: 2025 },
  });
  const organisations = [
    stored('hires', 10),
    stored('moves', 7),
    stored('paris', 200, '75056'),
    stored('unplaced', 40, null),
    stored('group', 9000),
    stored('site', 300),
  ];
  const place = '75056';
  const now = directory([
    company('hires', [
      [2025, 10],
      [2027, 15],
    ]),
    company('moves', [[2025, 7]], { place }),
    company('paris', [[2025, 200]], { place }),
    company('unplaced', [[2025, 40]], { place }),
    company('group', [[2025, 9000]]),
    company('site', [[2025, 300]], { localJobs: company('', [[2027, 25]]).headcounts }),
  ]);
  const targets = [
    {
      code: 'company_jobs',
      places: [],
      value: 10_000,
      commitmentId: 'a',
      due: null,
      name: { fr: '', en: '' },
    },
  ];
  const { jobs, indicators } = progressOf(
    {
      label: { ...label, targets },
      directory: { ...now, perimeter: ['38'] },
      frozen: { on: since, organisations },
    },
    now.readOn,
  );
  assert.partialDeepStrictEqual(jobs, {
    baseline: { value: 17, restated: ['counting', 'local_jobs'] },
    present: { value: 40 },
    target: null,
    split: { parts: { same: { change: 5 }, closed: { change: -7 }, listed: { change: 25 } } },
  });
  assert.partialDeepStrictEqual(indicators.at(-1), {
    code: 'company_jobs',
    baseline: { value: 9557 },
    target: { value: 10_000 },
  });
});
