import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { foldName } from '../core/fold-name.rules.ts';
import { matchName, matchReasons } from './match-name.rules.ts';
import { frenchTerritories } from './territories.rules.ts';
import { buildUnitIndex } from './unit-index.rules.ts';

// Invented units: name, acronym, department.
const units = [
  ['VELORIX', '', ''],
  ['CIMETAL', '', ''],
  ['POLE MECANIQUE ARMOR', 'PMA', '35'],
  ['ORVANEL', '', '38'],
  ['ORVANEL 29', '', '29'],
  ['BREVANNE CAPTEURS', '', '38'],
  ['BREVANNE CAPTEURS', '', '29'],
  ['QUINSOL ENTRAIDE NANTES', '', ''],
  ['ATELIERS MECANIQUES DE HAUTE PRECISION', '', ''],
  ['MERCURE COMMUNICATION', '', '45'],
  ['COOPERATIVE INFORMATIQUE', '', ''],
].map(([legalName = '', acronym = '', department = ''], at) => ({
  ...{ siren: `00000000${at}`, legalName, acronym, department },
  ...{ tradeNames: [], commune: '', postcode: '', region: '', website: '' },
}));
const index = buildUnitIndex(units);
const ask = (name: string, commune = '') =>
  matchName(index, frenchTerritories(), { name, commune, postcode: '', website: '', kind: '' });

function answer(name: string, commune = ''): string {
  const { decision, candidates } = ask(name, commune);
  return `${decision} ${units[candidates[0]?.unit ?? -1]?.legalName ?? ''}`.trim();
}

const velorix: Readonly<Record<string, readonly string[]>> = {
  'a mark, note or year': [
    'Velorix ®',
    'Velorix™',
    'VELORIX [2021]',
    'Velorix - hall 3',
    'Velorix (en liquidation)',
  ],
  'a list number or quotes': ['7) Velorix', '« Velorix »', '• Velorix', 'N°3 - Velorix', '12.Velorix'],
  'a legal form': [
    'Velorix, s.a.r.l',
    'Velorix SASU au capital de 5 000 €',
    'Société par actions simplifiée Velorix',
  ],
  'a town or department': [
    'Velorix Brest 29',
    'Velorix (38)',
    'Velorix, 44000 Nantes',
    'Velorix à Aix-en-Provence',
  ],
  'scanning slips': ['Vel0rix', 'Ve1orix', 'VeIorix', 'Velor1x'],
  'invisible marks and other alphabets': ['Velo\u200brix', '\u202aVe\u00adlorix', 'V\u0435l\u043erix'],
  'contact details': ['Velorix, 12 rue des Essais', 'Velorix 04 76 00 00 00', 'Velorix contact@exemple.fr'],
  'a label or a slogan': ['Startup : Velorix', 'Exposant Velorix', 'Velorix, éditeur de logiciels'],
  'another organisation': ['Velorix, filiale de Cimetal', 'Velorix c/o Cimetal', 'Velorix (groupe Cimetal)'],
  'a file or site name': ['logo_velorix.png', 'www.velorix.fr', '<b>Velorix</b>&nbsp;'],
};
for (const [kind, names] of Object.entries(velorix))
  test(`a name with ${kind} is accepted`, () => {
    for (const name of names) assert.equal(answer(name), 'match VELORIX', name);
  });

test('a name with web escapes is accepted, and a garbled one is reviewed', () => {
  for (const name of ['Cim&eacute;tal', 'Cim%C3%A9tal']) assert.equal(answer(name), 'match CIMETAL', name);
  for (const name of ['CimÃ©tal', 'CimÃƒÂ©tal', 'Cim?tal', 'Cim\ufffdtal'])
    assert.equal(answer(name), 'review CIMETAL', name);
});

test('a recorded acronym is accepted only with a place that agrees', () => {
  assert.equal(answer('P.M.A.', 'Rennes'), 'match POLE MECANIQUE ARMOR');
  assert.notEqual(ask('P.M.A.').decision, 'match');
  assert.notEqual(ask('P.M.A.', 'Grenoble').decision, 'match');
});

test('a name cut short is reviewed, and accepted when most of a long name is left', () => {
  assert.equal(answer('Pôle mécanique ar…'), 'review POLE MECANIQUE ARMOR');
  assert.equal(answer('Ateliers mécaniques de haute pr'), 'match ATELIERS MECANIQUES DE HAUTE PRECISION');
});

test('a slip together with decoration, or a name among unknown words, is reviewed', () => {
  for (const name of [
    '2. Velarix, S A S',
    'Belorix Brest',
    'Velorix Tarvel',
    'Tarvel Velorix mobilités douces',
  ])
    assert.equal(answer(name), 'review VELORIX', name);
});

test('what looks like decoration stays when a unit bears it', () => {
  assert.equal(answer('Orvanel 29'), 'match ORVANEL 29');
  assert.equal(answer('Orvanel'), 'match ORVANEL');
});

test('a town beside the name chooses between namesakes, and is never swapped for another', () => {
  assert.equal(ask('Brévanne Capteurs').decision, 'review');
  assert.equal(ask('Brévanne Capteurs Brest').candidates[0]?.siren, '000000006');
  assert.notEqual(ask('Quinsol Entraide Brest').decision, 'match');
});

test('two units named in one cell are reviewed', () => {
  assert.equal(ask('Velorix / Cimetal').decision, 'review');
});

const fragment = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 6 }),
  fc.constantFrom(
    ...Object.values(velorix).flat(),
    ' ',
    '(',
    ' - ',
    '%E9',
    '&#x110000;',
    'Ã',
    'sas',
    'de',
    '38',
    'constructor',
  ),
);

test('any text gets a decision, with a reason for each proposal', async () => {
  await fc.assert(
    fc.property(fc.array(fragment, { maxLength: 40 }), (fragments) => {
      const matched = ask(fragments.join(''));
      assert.ok(matched.candidates.every(({ score }) => score >= 0 && score <= 1));
      assert.equal(matchReasons(matched).length > 0, matched.decision !== 'none');
    }),
    { seed: 16, numRuns: 300 },
  );
});

test('plain names fold as any other, since stored search words depend on it', async () => {
  await fc.assert(
    fc.property(
      fc.string({ unit: fc.constantFrom(...'SsAaRLU7 ') }),
      (name) => foldName(name) === foldName(name.replaceAll(' ', '-')),
    ),
    { seed: 16, numRuns: 2000 },
  );
});

test('a name that says more than the unit’s is reviewed, unless a place confirms it', () => {
  assert.equal(answer('Cimetal Communication'), 'review CIMETAL');
  assert.equal(answer('Cimetal pour la'), 'review CIMETAL');
  // Two units bear « Orvanel », so « Orvanel Nantes » may be a third.
  assert.equal(answer('Orvanel Nantes'), 'review ORVANEL');
  assert.equal(answer('Orvanel Grenoble'), 'match ORVANEL');
});

test('a short or common word alone is reviewed, unless a place confirms it', () => {
  assert.equal(answer('Mercure'), 'review MERCURE COMMUNICATION');
  assert.equal(answer('Mercure', 'Orléans'), 'match MERCURE COMMUNICATION');
  assert.equal(answer('Association informatique'), 'review COOPERATIVE INFORMATIQUE');
});

test('a name that the list cut short is not the unit that bears only its beginning', () => {
  assert.equal(answer('Cimetal…'), 'review CIMETAL');
  assert.equal(answer('Cimetal, éditeur de logi…'), 'match CIMETAL');
});

test('a name spelt letter by letter keeps the letters that are also joining words', () => {
  assert.equal(answer('C I M E T A L'), 'match CIMETAL');
});

test('a short name of words that many units bear is reviewed, unless a place confirms it', () => {
  const [model] = units;
  assert.ok(model);
  const names = [
    'ARTISAN DU BOIS',
    'ARTISAN VERRIER',
    'ARTISAN GLACIER',
    'BOIS FLOTTE',
    'BOIS JOLI',
    'BOIS NOIR',
    'ARTISAN POTIER',
  ];
  const crowded = buildUnitIndex(
    names.map((legalName, at) => ({ ...model, siren: `10000000${at}`, legalName, department: '38' })),
  );
  const decide = (name: string, commune = '') =>
    matchName(crowded, frenchTerritories(), { name, commune, postcode: '', website: '', kind: '' }).decision;
  assert.equal(decide('Artisan du bois'), 'review');
  assert.equal(decide('Artisan du bois', 'Grenoble'), 'match');
  assert.equal(decide('Artisan verrier'), 'match');
});

test('a distinctive name is accepted beside a phrase or a code, and with a likely typing error', () => {
  for (const name of [
    'Velorix votre partenaire numérique',
    'VIR SEPA Velorix',
    'C00412 Velorix',
    'VELORIX logiciel',
    'Velorux (France)',
  ])
    assert.equal(answer(name), 'match VELORIX', name);
  assert.equal(
    answer('Teliers mécaniques de haute précision'),
    'match ATELIERS MECANIQUES DE HAUTE PRECISION',
  );
});

test('a distinctive name is not accepted as part of another organisation’s', () => {
  for (const name of [
    'Les amis de Velorix',
    'Fondation Velorix',
    'Velorix et fils',
    'Velorix 2',
    'Tarvel (ex Velorix)',
    'Tarvel chez Velorix',
    'Tarvel, filiale de Velorix',
  ])
    assert.notEqual(ask(name).decision, 'match', name);
  assert.equal(ask('Brévanne Capteurs votre partenaire').decision, 'review');
});

test('a name written as it sounds, or followed by its sector or a department, is accepted', () => {
  for (const name of ['Veloryx', 'Veloriks', 'Velorix medtech', 'Velorix R&D', 'Velorix via Tarvel'])
    assert.equal(answer(name), 'match VELORIX', name);
  assert.equal(answer('Simetal'), 'match CIMETAL');
  assert.notEqual(ask('Kimetal').decision, 'match');
});

test('an institute of political studies is found under its usual name, in its own town only', () => {
  const [model] = units;
  assert.ok(model);
  const schools = buildUnitIndex([{ ...model, legalName: 'Sciences Po Lyon' }]);
  const decide = (name: string) =>
    matchName(schools, frenchTerritories(), { name, commune: '', postcode: '', website: '', kind: '' })
      .decision;
  assert.equal(decide('Institut d’études politiques de Lyon'), 'match');
  assert.equal(decide('IEP de Lyon'), 'match');
  assert.notEqual(decide('Institut d’études politiques de Lille'), 'match');
});
