import assert from 'node:assert/strict';
import { test } from 'node:test';
import { present } from '#kit/base/result.ts';
import { nameAlerts } from '#register/actors/actors/name-alerts.rules.ts';
import { ownField } from '#register/actors/fields/describe.rules.ts';
import { caseBytes } from '../../../../test/harness/cases.ts';
import { proposedList } from '../../../../test/harness/proposed-list.ts';
import { raisedToDateField } from '../column-values.rules.ts';
import { chosenTerms } from '../own-terms.rules.ts';
import { marksTeamRows, statusColumn } from '../visibility/rules.ts';
import { stageField } from './figure-columns.rules.ts';
import { privateAmountNotes, privateAmountWords } from './private-amounts.rules.ts';
import { shortened } from './summaries.rules.ts';

type List = Awaited<ReturnType<typeof proposedList>>;

const headcount = 'figure:effectif';
const names = ['Orvalys', 'Talvenor', 'Brémolys', 'Estialab'];
const caseList = (name: string): Promise<List> => proposedList(caseBytes(`directories/${name}.csv`));

function listOf(heading: string, cells: readonly string[]): string {
  return [`Nom;${heading}`, ...cells.map((cell, at) => `${names[at] ?? `Société ${at}`};${cell}`)].join('\n');
}

function valuesOf({ rows }: List, field: string): unknown[] {
  return rows.map(({ values }) => values.find((one) => one.field === field)?.content ?? null);
}

/** By heading, the columns that are neither private nor a place. */
function readColumns({ fields, review }: List): Record<string, string | null> {
  const pairs = review.choices.columns.map(({ heading, index }) => [heading, fields[index]]);
  return Object.fromEntries(pairs.filter(([, field]) => !/^(?:private|commune|address)/.test(field ?? '')));
}

for (const [name, towns, columns] of [
  ['addresses', '75056 63113 38565 49007', { Nom: 'name' }],
  [
    'hq',
    '31555 44109 59350 06088',
    { company: 'name', creation_year: 'active_from', field: 'domains', employees: headcount },
  ],
  [
    'crm',
    '35238 44109 56260 29232',
    {
      Compte: 'name',
      'Page web': 'website',
      Verticale: 'domains',
      Taille: headcount,
      "Ce qu'ils font": 'summary_fr',
    },
  ],
  [
    'company-database',
    '69123 31555 59350',
    {
      'Organization Name': 'name',
      'Total Funding Amount': raisedToDateField,
      homepage_url: 'website',
      short_description: 'summary_any',
      category_list: 'domains',
      incorporatedOn: 'active_from',
      employee_count: headcount,
      'Last Funding Type': stageField,
    },
  ],
  [
    'incubator',
    '38185 73065 74010',
    {
      Projet: 'name',
      'Total levé': raisedToDateField,
      Porteur: 'contact_name',
      'En deux mots': 'summary_fr',
      Univers: 'domains',
      'Née en': 'active_from',
      Équipe: headcount,
      Maturité: stageField,
    },
  ],
] as const)
  test(`${name}.csv opens as organisations, and needs no correction`, async () => {
    const list = await caseList(name);
    assert.deepEqual(readColumns(list), columns);
    assert.deepEqual([list.isFacts, list.review.isReadable], [false, true]);
    assert.equal(list.rows.map((row) => row.communeCode).join(' '), towns);
  });

for (const [heading, cells, field] of [
  ['Zorg', ['11-50', '51-200', '2-10'], headcount],
  ['Zorg', ['12 salariés', '3 salariés'], headcount],
  ['Team size', ['12', '3'], headcount],
  ['Équipe', ['1', '2'], 'private'],
  ['Zorg', ['18-25', '26-35'], 'private'],
  ['Zorg', ['2019-2020', '2021-2022'], 'private'],
  ['Nombre de clients', ['11-50', '51-200'], 'private'],
  ['Launch year', ['2015', 'Jul 2011', '2021'], 'active_from'],
  ['Zorg', ['2015', 'Jul 2011', '2021'], 'private'],
  ['Année de concours', ['2015', '2011', '2021'], 'private'],
  ['Lancement du zorg', ['2015', '2011', '2021'], 'private'],
  ['Date de création du brevet', ['2015', '2011', '2021'], 'private'],
  ['Année de naissance', ['1975', '1981', '1990'], 'private'],
  ['Anciennement', ['', 'Dervanne'], 'other_names'],
  ['Formerly known as', ['Ecliria', 'Dervanne'], 'other_names'],
  ['Ancienne raison sociale', ['Ecliria SAS', ''], 'other_names'],
  ['Nom précédent', ['Ecliria', 'Dervanne Labs'], 'other_names'],
  ['previous_names', ['', ''], 'other_names'],
  ['Ancien incubateur', ['Ecliria', 'Dervanne'], 'private'],
  ['Anciennement', ['oui', 'non'], 'private'],
  ['Zorg', ['orvalys.example?ref=listing', 'talvenor.example#top'], 'website'],
  ['Zorg', ['ORVALYS.EXAMPLE', 'Talvenor.example'], 'website'],
  ['Homepage', ['a.example', 'b.example'], 'website'],
  ['Zorg', ['2024', '2025', '2025'], 'private'],
  ['Promotion', ['2015', '2011', '2021'], 'private'],
  ['Created', ['2015-03-14', '2021-07-22'], 'private'],
  ['Zorg', ['health', 'real estate', 'travel'], 'domains'],
  ['Catégorie', ['Santé', 'Cadeau', 'Catégorie non disponible'], 'domains'],
  ['Catégorie', ['Startup', 'Laboratoire'], 'kind'],
  ['Activité', ['Santé', 'Énergie'], 'domains'],
  [
    'Activité',
    ['Logiciel de paie', 'Robots de nettoyage solaire', 'Capteurs pour l’agriculture'],
    'summary_fr',
  ],
  ['Secteur', ['B2B', 'B2C'], 'private'],
  ['Zorg', ['SaaS', 'Marketplace'], 'private'],
  ['Zorg', ['Financement', 'Recrutement', 'Financement, Recrutement'], 'private'],
  ['Zorg', ['Banque des Cimes', 'Alpes Énergie', 'Clinique du Lac'], 'private'],
  ['Mots-clés', ['health', 'energy'], 'domains'],
  ['Tags', ['VIP, à relancer', 'Santé, VIP'], 'private'],
  ['Zorg', ['PME', 'Grand compte', 'Laboratoire'], 'kind'],
  ['Collège', ['Entreprises', 'Écoles et universités', 'Amis'], 'kind'],
  ['Clients', ['PME', 'ETI'], 'private'],
  ['Zorg', ['Seed', 'Series B'], stageField],
  ['Zorg', ['A', 'B'], 'private'],
  ['Tour recherché', ['Seed', 'Series B'], 'private'],
  ['Zorg', ['Le fondateur part à la fin du mois', 'Ne paie plus son loyer depuis mars'], 'private'],
  ['Résumé en français', ['The bank for the builders'], 'summary_fr'],
  ['Summary', ['La banque des artisans'], 'summary_fr'],
  ['Total raised', ['2 000 000 €', '500 000 €'], raisedToDateField],
  ['Raised to date', ['$2,000,000', '$500,000'], 'private'],
  ['Fundraising', ['1-2 M€', '500 000 €', 'Seed'], 'private'],
  ['Fonds levés 2025', ['2 000 000 €', '500 000 €'], 'figure:funds_raised'],
  ['url', ['https://salon.example/e/orvalys', 'https://salon.example/e/talvenor'], 'private'],
  ['url', ['https://salon.example/?id=1', 'https://salon.example/?id=2'], 'private'],
  ['url', ['https://orvalys.example/a.png', 'https://talvenor.example/b.svg'], 'private'],
] as const)
  test(`« ${heading} » with ${cells.join(' / ')} is ${field}`, async () => {
    assert.deepEqual((await proposedList(listOf(heading, cells))).fields, ['name', field]);
  });

test('numbered columns of sectors go together', async () => {
  const list = await proposedList(listOf('Zorg_1;Zorg_2', ['health;', 'energy;Cadeau']));
  assert.deepEqual(list.fields, ['name', 'domains', 'domains']);
});

test('a founding year may be formatted as a number', async () => {
  const list = await proposedList(listOf('Fondée en', ['2 018', '1,998', '2020.0']));
  assert.deepEqual(valuesOf(list, 'active_from'), ['2018', '1998', '2020']);
});

test('a sector such as lead generation marks no prospect', () => {
  const marks = (cell: string): boolean =>
    marksTeamRows(present(statusColumn(0, 'Catégorie', ['Santé', cell]), 'short words'));
  assert.deepEqual(['Génération de leads', 'Lead Generation', 'Lead'].map(marks), [false, false, true]);
});

test('undated brackets are proposed for the current year', async () => {
  assert.equal((await caseList('hq')).review.choices.columns[4]?.year, '2026');
});

test('a listing’s link stays private, and English goes to the English summary', async () => {
  assert.deepEqual((await caseList('listing-link')).fields, ['name', 'private', 'summary_en', 'website']);
});

test('among websites, a listing’s link gives the site that it leads to, or none', async () => {
  const list = await proposedList(
    listOf('Site', [
      'https://orvalys.example/fr',
      'https://salon.example/partners/www.talvenor.example',
      'https://salon.example/out.php?to=https%3A%2F%2Fbremolys.example',
      'https://salon.example/partners/estialab.html',
    ]),
  );
  assert.deepEqual(valuesOf(list, 'website'), [
    'https://orvalys.example/fr',
    'https://www.talvenor.example',
    'https://bremolys.example',
    null,
  ]);
  assert.equal(list.rows[3]?.remarks[0]?.code, 'WEBSITE_OF_LISTING');
});

test('an earlier list’s private column of links does not take the next list’s websites', async () => {
  const own = [
    ownField({ key: 'col_1', label: { fr: 'url', en: 'url' }, type: 'link', choices: [], public: false }),
  ];
  const fieldOf = async (...cells: string[]) => (await proposedList(listOf('url', cells), own)).fields[1];
  assert.equal(await fieldOf('orvalys.example', 'talvenor.example'), 'website');
  assert.equal(await fieldOf('salon.example/orvalys', 'salon.example/talvenor'), 'column:link:col_1');
});

test('each description goes to its language, and one that shows none follows the others', async () => {
  const texts = [
    'Robots that clean',
    'La banque des artisans',
    'Tools for schools',
    'Drones',
    'Non disponible',
  ];
  const list = await proposedList(listOf('Description', texts));
  assert.deepEqual(valuesOf(list, 'summary_en'), [texts[0], null, texts[2], texts[3], null]);
  assert.deepEqual(valuesOf(list, 'summary_fr'), [null, texts[1], null, null, null]);
});

test('a long description ends with a whole sentence, or a whole word', async () => {
  const sentence = 'Nous fabriquons des capteurs. ';
  const list = await proposedList(listOf('Description', [sentence.repeat(100)]));
  assert.deepEqual(valuesOf(list, 'summary_fr'), [sentence.repeat(66).trim()]);
  assert.equal(list.rows[0]?.remarks[0]?.code, 'SUMMARY_SHORTENED');
  assert.equal(shortened('robots '.repeat(400)), `${'robots '.repeat(285).trim()}…`);
  assert.equal(shortened('a'.repeat(3_000)).length, 2_000);
});

test('rounds open as facts even where they describe their companies, and brackets never do', async () => {
  const described = listOf('website;sector;description;round;amount;month', [
    'orvalys.example;health;Tools for nurses;Seed;1.5;March',
  ]);
  assert.equal((await proposedList(described)).isFacts, true);
  assert.equal((await caseList('rounds-month-only')).isFacts, true);
  assert.equal((await caseList('open-bracket')).isFacts, false);
  assert.equal(
    (await proposedList(listOf('Site;Date;Montant', ['orvalys.example;2025-03-14;150 €']))).isFacts,
    false,
  );
});

test('a file without headings keeps its first row', async () => {
  for (const text of [
    'Orvalys,https://orvalys.example/fr/\nTalvenor,https://talvenor.example\nBrémolys,https://b.example',
    'Orvalys;2018\nTalvenor;2020\nBrémolys;2011',
    'Orvalys;Lyon\nTalvenor;Gap\nBrémolys;Lyon',
  ])
    assert.deepEqual(valuesOf(await proposedList(text), 'name'), names.slice(0, 3));
});

test('brands are not set aside, and people and addresses are', async () => {
  const brands = (await caseList('brands')).rows.map(({ name }) => name);
  assert.equal(brands.length, 5);
  for (const name of [...brands, 'M&Vin', 'Léa & Paul', 'me mobility', 'Chez Simone'])
    assert.deepEqual(nameAlerts(name, null), [], name);
  for (const name of [
    'Marine Untel',
    'Paul & Julie Untel',
    'M. & Mme Untel',
    'Me Untel',
    'Mme Untel informatique',
  ])
    assert.equal(nameAlerts(name, null)[0]?.code, 'NAME_IS_PERSON', name);
  for (const name of ['WWW.Tarvelo.com', 'Tarvelo.com/equipe', 'Lea@Tarvelo.com'])
    assert.equal(nameAlerts(name, null, [{ field: 'website' }])[0]?.code, 'NAME_IS_URL', name);
  assert.deepEqual(nameAlerts('tarvelo.com', null, [{ field: 'website' }]), []);
  assert.equal(nameAlerts('Tarvelo.com', 'natural_person')[0]?.code, 'NATURAL_PERSON');
});

test('the page says why funds raised are kept in a private column', async () => {
  const { review } = await proposedList(
    listOf('Fonds levés 2025 ($);Fonds levés 2023 (M€);Fonds levés depuis 2019', ['1000000;0,1;9000000']),
  );
  assert.deepEqual(privateAmountNotes(review), [
    privateAmountWords.currency('B Fonds levés 2025 ($)'),
    privateAmountWords.runningTotal('D Fonds levés depuis 2019'),
  ]);
});

test('links are no sectors', async () => {
  const links = names.map((_, rank) => `https://social.invalid/school/${rank}/`);
  assert.deepEqual(readColumns(await proposedList(listOf('Zorg', links))), { Nom: 'name' });
});

test('the spelling of a new sector does not depend on the order in which answers are stored', () => {
  const answers = ['Pet Tech', 'PetTech'].map((text) => [text.toLowerCase(), { text, option: 'new:other' }]);
  for (const order of [answers, answers.toReversed()]) {
    const terms = chosenTerms([{ field: 'domains', values: Object.fromEntries(order) }], 'domains');
    assert.deepEqual(
      terms.map(({ name }) => name),
      ['PetTech', 'PetTech'],
    );
  }
});

test('a closing year is found by its heading, or because only closed rows have it', async () => {
  for (const [headings, second, expected] of [
    ['Situation;Année de fermeture', '', '2020'],
    ['Situation;Année', '', '2020'],
    ['Situation;Fin', '', '2020'],
    ['Situation;Fin', '2021', null],
    ['Situation;Année de rachat', '', null],
    ['Statut du dossier;Fin', '', null],
  ] as const) {
    const list = await proposedList(listOf(headings, ['fermée;2020', `active;${second}`, 'active;']));
    assert.equal(valuesOf(list, 'active_until')[0], expected, headings);
  }
});
