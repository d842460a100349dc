import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Choices } from '#kit/imports/target.ts';
import { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import { caseBytes } from '../../../test/harness/cases.ts';
import { readFacts, wholePlan } from '../../../test/harness/facts-file.ts';
import { odsOf, xlsxOf } from '../../../test/harness/table-forms.ts';

const actors = Object.entries({
  Orvalys: '997130018',
  Brémontel: '997130026',
  Talvenor: '997130034',
  'Fonds Arvelle': '997130042',
}).map(([name, siren]) => ({
  id: name,
  slug: name.toLowerCase(),
  state: 'listed' as const,
  name,
  names: [name],
  sirens: [siren],
  aliases: [],
  communeCode: null,
}));
const source = {
  title: 'T',
  publisher: 'P',
  url: null,
  published: null,
  licence: null,
  readOn: '2026-11-23',
  mark: 'S',
} as const;

/** The open questions, else each fact and each fault in a line. A star marks a linked investor. */
async function read(file: string | Uint8Array, answer?: (choices: Choices) => Choices): Promise<string[]> {
  const { table, questions } = await readFacts(file, answer);
  if (questions.length > 0)
    return questions.map(
      (one) =>
        `? ${/^(?:Choose the|Answer:.*?) (unit|currency|type|amounts|year|column \w|dates|numbers)\b/.exec(one)?.[1] ?? one}`,
    );
  const { facts, faults } = await wholePlan(
    { table, source, confidential: false },
    { index: new ActorIndex(actors) },
    source.readOn,
  );
  const lines = facts.map(({ content: one, outcome }) =>
    [
      one.kind ?? one.type,
      one.date,
      one.cents === null ? one.number : `${Number(one.cents) / 100} ${one.currency}`,
      one.parties.map(({ name, slug }) => (slug ? `*${name}` : name)).join('|'),
      one.confidential ? 'secret' : '',
      outcome === 'new' ? '' : outcome,
    ]
      .filter((part) => part !== null && part !== '')
      .join(' '),
  );
  return [...lines, ...faults.map(({ line, code }) => `${line} ${code}`)];
}

const turnovers = ['turnover 2023 850000 EUR', 'turnover 2024 1240000 EUR'];
const currencies = [
  'round 2024-03-14 12000000 USD',
  'round 2024-01-02 3000000 CHF',
  'round 2024-01-02 4000000 EUR',
];
const formatted = ['turnover 2023 850000 EUR', 'turnover 2024 2400000 EUR'];
const crunchbase = [
  'series_a 2024-03-14 12000000 USD *Fonds Arvelle|Fonds B',
  'grant 2023-06-02 2500000 EUR',
  'debt 2022-06-02 9000000 SEK',
];
const cases = {
  'clean.csv': ['seed 2024-03-14 2500000 EUR *Fonds Arvelle|Fonds B'],
  'unit-in-title.csv': turnovers,
  'unit-below.csv': turnovers,
  'currency-in-title.csv': ['round 2024-03 2500000 USD'],
  'currency-format.xlsx': currencies,
  'currency-format.ods': currencies,
  'unit-format.xlsx': [...formatted, ...formatted],
  'date-formats.xlsx': ['round 2024-03 2500000 EUR', 'round 2022 2500000 EUR', 'round 2021 1500000 EUR'],
  'financial-year.csv': ['turnover 2024 850000 EUR'],
  'extra-cell.csv': ['round 2024-03-14 4000000 EUR', '2 CELLS_BEYOND'],
  'formula-never-run.xlsx': ['turnover 2023 640000 EUR', '2 NOT_CALCULATED'],
  'investors.csv': [
    'round 2024-03-14 2000000 EUR *Fonds Arvelle|Fonds B',
    'round 2024-03-14 3000000 EUR *Fonds Arvelle|Pic, Combe & Associés',
    'round 2024-03-14 4000000 EUR Gestion Alpine (Fonds A, Fonds B)|*Fonds Arvelle',
  ],
  'notion.csv': ['round 2024-03-14 2500000 EUR *Fonds Arvelle', 'round 2023-06-20 900000 EUR'],
  'insee-brackets.csv': ['2 HEADCOUNT_CODES', '3 HEADCOUNT_CODES', '4 HEADCOUNT_CODES'],
  'crunchbase.csv': crunchbase,
  'crunchbase-renamed.csv': crunchbase,
  'amount-heading.csv': ['seed 2024-03-14 2500000 EUR'],
  'type-heading.csv': ['turnover 2023 450000 EUR'],
  'rounds-with-country.csv': ['round 2024-03-14 2000000 EUR'],
  'unit-column.csv': ['turnover 2023 850000 EUR'],
  'month-and-year.csv': ['round 2024-03 2000000 EUR', 'round 2024-10 2000000 EUR'],
  'round-kinds.csv': ['seed', 'seed', 'round', 'round', 'round', 'round', 'series_b', 'late_stage'].map(
    (kind, at) => `${kind} ${2016 + at} ${at + 1}000000 EUR`,
  ),
  'quarters.csv': ['round 2024 2000000 EUR', 'round 2023 3000000 EUR'],
  'airtable-checkbox.csv': ['round 2024-03-14 2500000 EUR', 'round 2024-03-04 1500000 EUR secret'],
  'infogreffe.csv': [
    'turnover 2023 1250000 EUR',
    'headcount 2023 14',
    'turnover 2022 800000 EUR',
    'headcount 2022 9',
  ],
  'inpi-ratios.csv': ['turnover 2023 1250000 EUR'],
  'dealroom.csv': ['? unit'],
};

for (const [name, expected] of Object.entries(cases))
  test(`facts of ${name}`, async () =>
    assert.deepEqual(await read(caseBytes(`companies/facts/${name}`)), expected));

test('Dealroom’s lists are read once the unit is given, and unknown kinds are named', async () => {
  const inMillions = (choices: Choices) => ({
    ...choices,
    columns: choices.columns.map((one) => (one.power === null ? { ...one, power: 6 } : one)),
  });
  assert.deepEqual(await read(caseBytes('companies/facts/dealroom.csv'), inMillions), [
    'headcount 2021 12',
    'headcount 2022 20',
    'headcount 2023 31',
    'seed 2021-06 1500000 EUR Fonds B',
    'series_a 2023-03 8000000 EUR *Fonds Arvelle',
  ]);
  const { table } = await readFacts(caseBytes('companies/facts/round-kinds.csv'));
  assert.deepEqual(table.emptiedKinds, ['Pre-Series A', 'Bridge', 'Venture - Series Unknown', 'Early VC']);
});

test('a unit or a currency is read wherever the file states it', async () => {
  for (const [file, expected] of [
    ['Montants en milliers de dollars\nNom;CA 2023\nOrvalys;850', '850000 USD'],
    ['Revenue in $000\nName,Revenue 2023\nOrvalys,850', '850000 USD'],
    ['Unité : kCHF\nNom;CA 2023\nOrvalys;850', '850000 CHF'],
    ['Amounts in SEK millions\nName,Revenue FY23\nOrvalys,8.5', '8500000 SEK'],
    ['Chiffres 2023 K€\nNom;CA 2023\nOrvalys;8500', '8500000 EUR'],
    ['En millions\nNom;CA 2022-23\nOrvalys;1,5', '1500000 EUR'],
    ['Top 1000 : 2,5 Md€ de ventes\nNom;CA 2023\nOrvalys;850000', '850000 EUR'],
    ['TOP ALL STARS\nNom;CA 2023\nOrvalys;850000', '850000 EUR'],
    ['Nom;CA 2023\nOrvalys;8500\n\nMontants en k€', '8500000 EUR'],
    ['Nom;CA 2023\nUnité;(en milliers d’euros)\nOrvalys;850', '850000 EUR'],
    [';M$\nNom;CA 2023\nOrvalys;2', '2000000 USD'],
    ['(en k€)\nNom;CA 2023 (€)\nOrvalys;850', '850 EUR'],
    ['Nom;CA 2023 (£m)\nOrvalys;2', '2000000 GBP'],
    ['Nom;CA 2023 (M$ CA)\nOrvalys;2', '2000000 CAD'],
    ['Nom;CA 2023 en KEUR\nOrvalys;850', '850000 EUR'],
    ['Nom;CA 2023;Exprimé en\nOrvalys;850;kUSD', '850000 USD'],
    ['Nom;CA 2023;Devise\nOrvalys;850;K€', '850000 EUR'],
    ['Nom;CA 2023;Unité;Devise\nOrvalys;850;milliers;chf', '850000 CHF'],
    ['Nom;CA 2023;Monnaie du bilan\nOrvalys;850000;GBP', '850000 GBP'],
    ['Name,Revenue 2023,Total Funding,Total Funding Currency\nOrvalys,850000,9000,USD', '850000 EUR'],
    ['Nom;CA 2023\nOrvalys;CA$1.2M', '1200000 CAD'],
    ['Nom;Exercice;CA\nOrvalys;2022/2023;850000', '850000 EUR'],
    ['Nom;Date;Exercice;CA\nOrvalys;22/06/2024;2023;850000', '850000 EUR'],
  ] as const)
    assert.deepEqual(await read(file), [`turnover 2023 ${expected}`], file);
});

test('what the file leaves in doubt is asked, or left out and said', async () => {
  for (const [file, ...expected] of [
    ['CA en k€, levées en M€\nNom;CA 2023\nOrvalys;8500', '? unit'],
    ['Montants en ¥\nNom;CA 2023\nOrvalys;850000', '? currency'],
    ['Nom;CA 2023\nOrvalys;850', '? unit'],
    ['Nom;Année;Poste;Valeur\nOrvalys;2023;Ventes;450000', '? type'],
    ['Subventions 2023\nNom;Date;Montant\nOrvalys;2023;450000', '? type'],
    ['Nom;Date;Tour;Ticket\nOrvalys;2023;Seed;450000', '? amounts'],
    ['Nom;Pays;Date;Investi\nOrvalys;Allemagne;2023;450000', '? type'],
    ['Nom;Date;Montant de la subvention\nOrvalys;2023;450000', 'grant 2023 450000 EUR'],
    ['Nom;Date;Tour;Montant\nOrvalys;2023;Prêt d’honneur;45000', 'debt 2023 45000 EUR'],
    ['Nom;Date;Tour;Montant\nOrvalys;2023;Non-equity Assistance;45000', '2 VALUE_LEFT_OUT'],
    ['Nom;Année;Indicateur;Valeur\nOrvalys;2023;Résultat net;45000', '2 VALUE_LEFT_OUT'],
    ['Nom;Date;Montant\nOrvalys;2023;#N/A', '2 NUMBER_UNREAD'],
    [
      'Nom;Année;Indicateur;Valeur\nOrvalys;2023;Effectif;03\nTalvenor;2023;Effectif;12',
      '2 HEADCOUNT_CODES',
      '3 HEADCOUNT_CODES',
    ],
    [
      'Nom,Date,Montant (M€),Note\nOrvalys,2023,2,5,\nTalvenor,2023,4,',
      'round 2023 4000000 EUR',
      '2 CELLS_BEYOND',
    ],
    [
      'Nom;Date;Montant\nOrvalys;T1 2023;2 M€\nOrvalys;3e trimestre 2023;2 M€',
      'round 2023 2000000 EUR',
      'round 2023 2000000 EUR',
    ],
  ])
    assert.deepEqual(await read(file ?? ''), expected, file);
});

const text = (value: string) => `<c t="inlineStr"><is><t>${value}</t></is></c>`;

test('XLSX: every spelling of a currency or a unit in a format', async () => {
  for (const [format, value, expected, heading = 'CA 2023'] of [
    ['"$"#,##0.00_);\\("$"#,##0.00\\)', 5000, '5000 USD'],
    ['_($* #,##0_);_($* (#,##0);_($* "-"_);_(@_)', 5000, '5000 USD'],
    ['[$$-1009]#,##0', 5000, '5000 CAD'],
    ['#,##0\\ [$kr-41D]', 5000, '5000 SEK'],
    ['[$£-809]#,##0', 5000, '5000 GBP'],
    ['[$USD]\\ #,##0', 5000, '5000 USD'],
    ['_-* #,##0\\ _€_-;\\-* #,##0\\ _€_-', 5000, '5000 EUR'],
    ['#,##0\\ \\k\\€', 850, '850000 EUR'],
    ['0" K€"', 850, '850000 EUR'],
    ['General" M€"', 1.275, '1275000 EUR'],
    ['\\$0.0"M"', 2.5, '2500000 USD'],
    ['#,##0\\ "k"[$€-40C]', 850, '850000 EUR'],
    ['[>=1000000]0.0,,"M€";[>=1000]0,"k€";0', 850000, '850000 EUR'],
    ['#,##0,', 850000, '850000 EUR', 'CA 2023 (k€)'],
    ['#,##0\\ "€"', 850, '850000 EUR', 'CA 2023 (k€)'],
    ['#,##0\\ "kr"', 5000, null],
    ['[$฿-41E]#,##0', 5000, null],
  ] as const) {
    const code = format.replaceAll('"', '&quot;').replaceAll('>', '&gt;');
    const styles = `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="${code}"/></numFmts><cellXfs><xf numFmtId="0"/><xf numFmtId="164"/></cellXfs></styleSheet>`;
    const rows = `<row>${text('Nom')}${text(heading)}</row><row>${text('Orvalys')}<c s="1"><v>${value}</v></c></row>`;
    const lines = await read(xlsxOf(rows, { 'xl/styles.xml': styles }));
    assert.match(
      lines.join(),
      expected ? new RegExp(`^turnover 2023 ${expected}$`) : /^2 (?:NUMBER_UNREAD|CURRENCY_UNKNOWN)$/,
      format,
    );
  }
});

test('ODS: units, the precision of dates and hidden rows are those that the sheet shows', async () => {
  const cell = (shown: string, attributes = '') =>
    `<table:table-cell ${attributes}><text:p>${shown}</text:p></table:table-cell>`;
  const row = (date: string[], amount: string[], attributes = '') =>
    `<table:table-row ${attributes}>${cell('Orvalys')}${cell(date[1] ?? '', `office:value-type="date" office:date-value="${date[0]}"`)}${cell(amount[1] ?? '', `office:value-type="float" office:value="${amount[0]}"`)}</table:table-row>`;
  const rows = [
    row(['2019-03-01', 'mars-19'], ['850', '850 k€']),
    row(['2020-01-01', '2020'], ['2400000', '2,4 M€']),
    row(['1905-07-13', '13/07/1905'], ['1275', '1,275 k$']),
    row(['2022-03-14', '14/03/22'], ['850000', '850 k€']),
    row(['2023-03-14', '14/03/23'], ['5000', '5000'], 'table:visibility="filter"'),
  ];
  const header = `<table:table-row>${['Nom', 'Date', 'Montant'].map((one) => cell(one)).join('')}</table:table-row>`;
  assert.deepEqual(await read(odsOf(`<table:table table:name="A">${header}${rows.join('')}</table:table>`)), [
    'round 2019-03 850000 EUR',
    'round 2020 2400000 EUR',
    'round 2021 1275000 USD',
    'round 2022-03-14 850000 EUR',
    '6 ROW_HIDDEN',
  ]);
});

test('the limit of 50,000 rows does not count the header', async () => {
  const file = (count: number) => `Nom;CA 2023\n${'A;5000\n'.repeat(count)}`;
  assert.equal((await readFacts(file(50_000))).table.rows.length, 50_000);
  await assert.rejects(readFacts(file(50_001)), { code: 'SHEET_TOO_MANY_ROWS' });
});

test('a list of rounds is dated by its one column of dates, and its renamed types are named', async () => {
  const file = (heading: string): string =>
    `Boîte;Tour;Montant;${heading}\nOrvalys;Pré-seed;300 k€;15/03/2023\nOrvalys;Série A;2 M€;22/06/2025`;
  for (const heading of ['Date closing', 'Signé le', 'Quand'])
    assert.deepEqual(
      await read(file(heading)),
      ['seed 2023-03-15 300000 EUR', 'series_a 2025-06-22 2000000 EUR'],
      heading,
    );
  assert.match((await read(file('Date de création'))).join(), /^\? /);
  assert.deepEqual((await readFacts(file('Date'))).table.renamedKinds, [['Pré-seed', 'seed']]);
});

test('a column that changes nothing is left out without a question', async () => {
  const rounds = [
    'Company,Date,Amount,Round,Investors,Lead Investors',
    'Orvalys,2024-03-14,2000000,Seed,Fonds B,Fonds B',
    'Talvenor,2023-06-20,3000000,Series A,Fonds C,Fonds C',
  ];
  assert.deepEqual(await read(rounds.join('\n')), [
    'seed 2024-03-14 2000000 EUR Fonds B',
    'series_a 2023-06-20 3000000 EUR Fonds C',
  ]);
  const accounts =
    'Entreprise;Millésime 1;CA 1;Résultat 1\nOrvalys;2024;850000;-12000\nTalvenor;2024;640000;31500';
  assert.deepEqual(await read(accounts), ['turnover 2024 850000 EUR', 'turnover 2024 640000 EUR']);
});

test('a funding tracker is read by its values', async () => {
  for (const [file = '', ...expected] of [
    ['name;a;b;status\nOrvalys;21.06.24;400.0k€;Amorçage', 'seed 2024-06-21 400000 EUR'],
    [
      'Nom;Date;Montant\nOrvalys;06/21/24;1 M€\nTalvenor;03/04/24;0',
      'round 2024-06-21 1000000 EUR',
      'round 2024-03-04',
    ],
    ['Nom;Date;Montant\nOrvalys;mars-24;not available', 'round 2024-03'],
    ['Nom;Date;Montant\nOrvalys;21.06.31;1 M€', '2 DATE_TO_COME'],
    ['Nom;Date;Montant\nOrvalys;2024;0.001\nTalvenor;2024;5\nBrémontel;2024;1818.18', '? unit'],
    ['Nom;Quand;Montant\nOrvalys;mars;1 M€', '? year'],
    ['Levées 2024\nNom;Date;Montant\nOrvalys;12 mars;1 M€', 'round 2024-03-12 1000000 EUR'],
    ['Nom;Mois;Montant 2024\nOrvalys;mars;1 M€', 'round 2024-03 1000000 EUR'],
    ['Levées depuis 2019\nNom;Date;Montant\nOrvalys;2024;1 M€', 'round 2024 1000000 EUR'],
    ['Total levé depuis 2019\nNom;Date;Montant\nOrvalys;2024;1 M€', '? column C'],
    ['Nom;Date;Montant (MF CFP)\nOrvalys;2024;480', 'round 2024 480000000 XPF'],
    [
      'Nom;Date;Tour\nOrvalys;2022;Growth\nOrvalys;2023;Late stage\nOrvalys;2024;late_stage',
      'round 2022',
      'round 2023',
      'late_stage 2024',
    ],
  ])
    assert.deepEqual(await read(file), expected, file);
});
