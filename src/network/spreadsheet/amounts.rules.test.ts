import assert from 'node:assert/strict';
import { test } from 'node:test';
import { caseBytes } from '../../../test/harness/cases.ts';
import { type TriedFile, tryFile } from '../../../test/harness/import-file.ts';
import { target } from './import.page.ts';
import { type Declared, planFigures, raisedGains } from './plan.rules.ts';
import { destinationsByName } from './territories.component.ts';

function tried(file: string): Promise<TriedFile<Declared>> {
  const content = file.endsWith('.csv') ? caseBytes(`amounts/${file}`) : file;
  const setting = { destinationOf: destinationsByName([]), thisYear: 2026, isExample: false };
  return tryFile(target, content, (read) => ({ items: planFigures(read, setting).items, rows: [] }));
}

test('a heading’s currency, year and running total are honoured, and "not known" is unknown', async () => {
  for (const [file = '', ...expected] of [
    ['network-cfp-francs.csv', 'companies 2025 60, raised 2025 402240000'],
    ['network-running-total.csv', 'companies 2025 240'],
    ['network-other-year.csv', 'raised 2024 400000000, companies 2025 120'],
    [
      'network-not-known.csv',
      'companies 2025 310, jobs 2025 2750',
      'companies 2025 185, raised 2025 315000000',
      'companies 2025 72, jobs 2025 410',
    ],
    ['Territoire;Année;Emplois;Fonds levés 2019-2025\nZed;2025;9;5000', 'jobs 2025 9'],
    [
      'Territoire;Emplois 2023;Fonds levés 2024;Fonds levés 2025\nZed;9;5000;6000',
      'jobs 2023 9, raised 2024 500000, raised 2025 600000',
    ],
    ['Bilan 2024, en francs CFP\nTerritoire;Fonds levés\nZed;1000', 'raised 2024 838'],
  ]) {
    const { items } = await tried(file);
    const read = items.map(({ totals }) =>
      totals.map((one) => `${one.measure} ${one.year} ${one.value}`).join(', '),
    );
    assert.deepEqual(read, expected, file);
  }
});

const raised = (unit: string, cell = '480000000'): string =>
  `Territoire;Année;Fonds levés ${unit}\nZed;2025;${cell}`;

test('Pacific francs are converted however they are spelt', async () => {
  const units = [
    'XPF',
    '(FCFP)',
    'en francs Pacifique',
    '(CFP)',
    'F.CFP',
    '(F.C.F.P.)',
    'in CFP francs',
    '(xpf)',
  ];
  for (const file of [
    ...units.map((unit) => raised(unit)),
    raised('(MF CFP)', '480'),
    raised('en milliers de francs CFP', '480000'),
    raised('(F CFP)', '480 000 000 F'),
    raised('', 'XPF 480,000,000'),
    raised('', '480 millions de francs Pacifique'),
  ]) {
    const { items, review } = await tried(file);
    assert.deepEqual(raisedGains([], items), [[2025, 402_240_000n]], file);
    assert.ok(review.choices.columns[2]?.hasPacificFrancs, file);
  }
});

test('no other currency is taken for euros', async () => {
  for (const unit of [
    '($)',
    '(F)',
    '(F CFA)',
    'MAD',
    'en dirhams',
    '(ariary)',
    'in Mexican pesos',
    '(MDH)',
    'en monnaie locale',
  ])
    assert.deepEqual((await tried(raised(unit))).items, [], unit);
  for (const unit of ['(estimation)', 'en capital', '(HT)', 'en France'])
    assert.equal((await tried(raised(unit))).items.length, 1, unit);
});
