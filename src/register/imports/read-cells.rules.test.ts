import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isGarbled } from '#kit/base/text.ts';
import { readLink, readWebsite } from '#kit/base/web-address.ts';
import { cleanCell, readDate } from '#kit/fields/cells.ts';
import { choiceFaults } from '#kit/imports/answers.ts';
import { askMissingColumns } from '#kit/imports/doubts.ts';
import { importFieldNames } from '#register/actors/actors/fields.messages.ts';
import { nameAlerts } from '#register/actors/actors/name-alerts.rules.ts';
import { readDomains } from '#register/actors/model/sector-names.rules.ts';
import { ownFieldContent } from '#register/actors/model/subdomain.rules.ts';
import { partsOf, readKind, readLayer } from '#register/actors/model/taxonomy.rules.ts';
import { actorsColumnFaults, actorsTarget } from './actors-target.rules.ts';
import { proposeChoices } from './choices.rules.ts';

for (const [cell, date] of [
  ['2014', '2014'],
  ['2014-06', '2014-06'],
  ['2014-06-24T00:00:00', '2014-06-24'],
  ['24/06/2014', '2014-06-24'],
  ['1.6.2014', '2014-06-01'],
  ['06/2014', '2014-06'],
  ['1er juin 2014', '2014-06-01'],
  ['Juin 2014', '2014-06'],
  ['41814', '2014-06-24'],
  ['30/02/2014', null],
  ['24/06/14', null],
  ['bientôt', null],
] as const) {
  test(`dates: « ${cell} » is ${date ?? 'none that is sure'}`, () => assert.equal(readDate(cell).date, date));
}

for (const [cell, site] of [
  ['https://www.exemple.fr/', 'https://www.exemple.fr'],
  ['WWW.Exemple.fr', 'https://www.exemple.fr'],
  ['exemple.fr/a?b=1', 'https://exemple.fr/a?b=1'],
  ['contact@exemple.fr', null],
  ['javascript:alert(1)', null],
  ['https://a.fr https://b.fr', null],
  ['http://u:p@exemple.fr', null],
  ['10.0.0.1', null],
  ['en construction', null],
] as const) {
  test(`websites: « ${cell} » is ${site ?? 'none'}`, () => assert.equal(readWebsite(cell), site));
  test(`links: « ${cell} » is ${site ?? 'none'}`, () => assert.equal(readLink(cell), site));
}

test('a link keeps its path, query and fragment, and is one web address without credentials', () => {
  for (const link of [
    'https://docs.example/d/1/edit?usp=sharing#gid=42',
    'https://wiki.example/wiki/Orange_(entreprise)',
    'https://wiki.example/wiki/Acme_Inc.',
    'https://video.example/@acme',
    'https://archive.example/2020/https://acme.example/',
    'https://acme.example/#equipe',
  ])
    assert.deepEqual([readLink(link), readLink(link.slice(8))], [link, link]);
  for (const text of [
    'https://jo@acme.example/a',
    'https://:secret@acme.example/a',
    'jo@acme.example?subject=a',
    'mailto:jo@acme.example',
    'ftp://acme.example/a',
    'javascript://acme.example/%0Aalert(1)',
    'https://a.example,https://b.example',
    'https://a.example/x;https://b.example',
    'a.example,b.example/x',
  ])
    assert.equal(readLink(text), null, text);
});

test('kinds, layers and fields are known by their code, their names and what lists call them', () => {
  assert.equal(readKind('Start-up'), 'startup');
  assert.equal(readKind('PME'), 'sme');
  assert.equal(readKind('public_body'), 'public_body');
  assert.equal(readKind('Pôle de compétitivité'), 'cluster');
  assert.equal(readKind('Entreprise'), null);
  assert.equal(readLayer('Logiciel'), 'software');
  assert.deepEqual(readDomains('Santé | energy, Cuisine'), {
    domains: ['health', 'energy'],
    unknown: ['Cuisine'],
  });
  const own = new Map([['e commerce', ownFieldContent('commerce', 'E-commerce')]]);
  assert.deepEqual(readDomains('e-commerce / santé', own), {
    domains: ['commerce: E-commerce', 'health'],
    unknown: [],
  });
  assert.deepEqual(partsOf('Dupont, Durand & fils | DDF', 'bars only'), ['Dupont, Durand & fils', 'DDF']);
});

for (const [name, code] of [
  ['https://www.exemple.fr', 'NAME_IS_URL'],
  ['exemple.com', 'NAME_IS_URL'],
  ['Le projet est porté par une équipe en cours de constitution', 'NAME_IS_SENTENCE'],
  ['Mme Untel', 'NAME_IS_PERSON'],
  ['UNTEL Camille', 'NAME_IS_PERSON'],
  ['Jean-Pierre Untel', 'NAME_IS_PERSON'],
  ['Institut Pierre Untel', null],
  ['Groupe Camille', null],
  ['Grenoble-Alpes Métropole', null],
  ['STMicroelectronics (Grenoble 2) SAS', null],
  ['Centre national de la recherche scientifique', null],
] as const) {
  test(`names: « ${name} » ${code ?? 'is a name'}`, () =>
    assert.deepEqual(
      nameAlerts(name, null).map((one) => one.code),
      code === null ? [] : [code],
    ));
}

test('what the business register says of a unit weighs more than how its name looks', () => {
  assert.deepEqual(nameAlerts('Camille Untel', 'legal_person'), []);
  assert.deepEqual(
    nameAlerts('Atelier du fer', 'natural_person').map((one) => one.code),
    ['NATURAL_PERSON'],
  );
});

test('cells are cleaned of what nobody sees; formulas and HTML stay text; blanks are blanks', () => {
  assert.deepEqual(cleanCell('\u202eElan\u200b\u00a0 SA '), { text: 'Elan SA', marks: 'removed' });
  assert.equal(cleanCell("'=1+1").text, '=1+1');
  for (const cell of ['Élan SA', ' Élan SA', 'Élan  SA ', 'Élan SA_x000D_', 'E\u0301lan\tSA'])
    assert.deepEqual(cleanCell(cell), { text: 'Élan SA', marks: 'none' }, cell);
  assert.equal(cleanCell('<b>x</b>').text, '<b>x</b>');
  for (const blank of ['-', 'N/A', '#NOM?', '[ND]', 'à compléter', 'Non connu', '…'])
    assert.equal(cleanCell(blank).text, blank === '…' ? '…' : '', blank);
  assert.ok(isGarbled('Ã‰lan'));
  assert.ok(!isGarbled('Âge d’or'));
});

test('a list without names is not given its streets or its towns as names', () => {
  const head = [
    { line: 1, cells: ['Organisation - Nom de rue/route', 'Organisation - Ville/localité', 'Code postal'] },
    { line: 2, cells: ['Allée des Sorbiers', 'Meylan', '38240'] },
    { line: 3, cells: ['Rue Ampère', 'Grenoble', '38000'] },
  ];
  const target = actorsTarget({ names: importFieldNames, indicators: [], fields: [] });
  const { choices } = proposeChoices(target, [{ name: '', rowCount: 3, head }]);
  assert.deepEqual(
    choices.columns.filter((one) => one.field === 'name'),
    [],
  );
});

test('the header is found under titles, and its repeated and empty headings kept apart', () => {
  const head = [
    { line: 1, cells: ['Annuaire des membres, 2025', '', ''] },
    { line: 3, cells: ['Nom', 'SIREN', 'Site', 'Nom', ''] },
    { line: 4, cells: ['Élan', '200040715', 'elan.fr', '', '', 'trop'] },
  ];
  const target = actorsTarget({ names: importFieldNames, indicators: [], fields: [] });
  const sheets = [{ name: '', rowCount: 3, head }];
  const { choices } = proposeChoices(target, sheets);
  assert.equal(choices.headerLine, 3);
  assert.deepEqual(
    choices.columns.map((one) => one.heading),
    ['Nom', 'SIREN', 'Site', 'Nom', '', ''],
  );
  assert.deepEqual(
    choices.columns.map((one) => one.field),
    ['name', 'siren', 'website', null, null, null],
  );
  const withFields = (fields: (string | null)[]) => ({
    ...choices,
    columns: choices.columns.map((one, at) => ({ ...one, field: fields[at] ?? null })),
  });
  const chosen = [null, 'siren', 'website', 'name', null, null];
  const again = proposeChoices(target, sheets, {}, [{ ...withFields(chosen), isSameSource: false }]);
  assert.deepEqual(
    again.choices.columns.map((one) => one.field),
    chosen,
  );
  assert.deepEqual([actorsColumnFaults(choices), choiceFaults(target, choices)], [[], []]);
  const wrong = withFields(Array(6).fill('siren'));
  const asked: string[] = [];
  askMissingColumns(target, wrong.columns, ({ name }) => void asked.push(name));
  assert.deepEqual(asked, ['column-of-name']);
  assert.deepEqual(
    choiceFaults(target, wrong).map((one) => one.field),
    ['c1'],
  );
});
