import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { exportList } from '#kit/lists/export.ts';
import { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import { caseBytes } from '../../../../test/harness/cases.ts';
import { listFixture, type TriedFile, tryFile } from '../../../../test/harness/import-file.ts';
import type { ImportedMembership, Recorded } from './import/entries.rules.ts';
import { planImport } from './import.rules.ts';
import { membersTarget } from './import-target.rules.ts';
import { duesGains } from './import-totals.rules.ts';
import { remarks } from './import-words.rules.ts';
import { yearChoices } from './import-years.rules.ts';
import { listOf } from './list.page.tsx';
import { withStanding } from './payments/balance.rules.ts';
import { markedPaid, withStatement } from './payments/changes.rules.ts';
import type { Membership } from './rules.ts';

type Answers = Record<string, string>;

const nothing: Recorded = {
  all: [],
  imported: new Map(),
  deleted: [],
  today: '2027-06-30',
  findActor: () => ({ actor: null, candidates: [] }),
  year: { suggested: 2026, choices: yearChoices(2026, 2026) },
};

function tried(
  file: string | Uint8Array,
  answers: Answers = {},
  recorded: Partial<Recorded> = {},
): Promise<TriedFile<ImportedMembership>> {
  const content = typeof file === 'string' && file.endsWith('.csv') ? listFixture(`members/${file}`) : file;
  return tryFile(membersTarget, content, (read) => planImport({ ...nothing, ...recorded }, read), answers);
}

/** « Lise Orvanne 2026 50 paid », with the dues in euros. */
function written({ items }: TriedFile<Membership>): string {
  const textOf = ({ organisation, name, year, duesCents, paid }: Membership): string =>
    `${organisation ?? name} ${year} ${duesCents === null ? '-' : Number(duesCents) / 100} ${paid ? 'paid' : 'unpaid'}`;
  return items.map(textOf).join('; ');
}

/** A file, every question that it raises with its answer, and what is then written. */
const cases: readonly (readonly [string, Answers, string])[] = [
  [
    'paid-blanks-and-x.csv',
    {},
    'Lise Orvanne 2026 50 paid; Malo Brécourt 2026 50 unpaid; Inès Tessandier 2026 50 paid; Noé Quillard 2026 50 unpaid',
  ],
  [
    'payment-method.csv',
    {},
    'Jade Xardel 2026 70 paid; Karl Yvernel 2026 70 paid; Lina Zélande 2026 70 unpaid',
  ],
  ['Nom,Cotisation,Paiement\nLéa Aubrac,0,Payée', {}, 'Léa Aubrac 2026 0 paid'],
  [
    'Nom;Barème;Encaissé\nLéa Aubrac;50;20',
    { column: 'dues', 'part-paid': 'unpaid' },
    'Léa Aubrac 2026 50 unpaid',
  ],
  ['payment-date.csv', {}, 'Hana Valdrôme 2026 70 paid; Ivan Wissant 2026 70 unpaid'],
  ['payment-status-heading.csv', {}, 'Anna Halvry 2026 60 paid; Éva Joncourt 2026 60 unpaid'],
  ['up-to-date.csv', {}, 'Ugo Harvelle 2026 - paid; Véra Irvoas 2026 - unpaid'],
  [
    'status-words.csv',
    {},
    'Ada Fernhill 2026 80 paid; Cleo Stanwick 2026 80 unpaid; Dan Wrexcombe 2026 80 unpaid; Eve Larkfield 2026 80 unpaid',
  ],
  [
    'status-words-french.csv',
    {},
    'Zoé Avrillon 2026 60 paid; Yann Bastarel 2026 60 unpaid; Maud Corvisy 2026 60 unpaid; Hugo Dorlanne 2026 60 unpaid; Rémi Estival 2026 60 unpaid; Léa Fauvarque 2026 60 unpaid',
  ],
  [
    'partly-paid.csv',
    { 'value:Payé partiellement': 'unpaid', 'value:Payé puis remboursé': '' },
    'Lou Kervadec 2026 300 paid; Sacha Lantenac 2026 300 unpaid',
  ],
  ['refund-on-its-own-row.csv', {}, ''],
  ['two-instalments.csv', { 'same-rows': 'sum' }, 'Olga Carbonel 2026 300 paid'],
  ['two-instalments.csv', { 'same-rows': 'first' }, 'Olga Carbonel 2026 150 paid'],
  ['other-items-in-export.csv', {}, 'Pia Dessaule 2026 50 paid'],
  [
    'one-column-per-year.csv',
    { paid: 'yes' },
    'Alix Nervaux 2024 50 paid; Alix Nervaux 2025 50 paid; Alix Nervaux 2026 60 paid; Basile Ostrel 2024 50 paid; Chloé Pradoux 2025 50 paid',
  ],
  [
    'several-years-by-date.csv',
    { paid: 'no' },
    'Diane Rivolet 2024 40 unpaid; Émile Sarvenne 2025 45 unpaid; Diane Rivolet 2026 50 unpaid',
  ],
  ['season.csv', { season: 'last', paid: 'yes' }, 'Fanny Tourvel 2025 30 paid; Gaël Urvoy 2026 30 paid'],
  ['galette.csv', {}, 'Maya ARMENTEL 2026 - paid'],
  [
    'Référence commande;Date de la commande;Statut de la commande;Nom adhérent;Prénom adhérent;Carte d’adhérent;Nom payeur;Prénom payeur;Email payeur;Moyen de paiement;Tarif;Montant tarif;Code Promo;Montant code promo\n' +
      '1;03/01/2026 10:12;Validé;Aubrac;Léa;https://a.example/1;Aubrac;Léa;lea@aubrac.example;Carte bancaire;Individuel;20,00;;\n' +
      '2;04/12/2025 09:00;Validé;Belmas;Tom;https://a.example/2;Aubrac;Léa;lea@aubrac.example;Carte bancaire;Étudiant;10,00;AMI;2,00\n' +
      '2;04/12/2025 09:00;Validé;Belmas;Tom;;Aubrac;Léa;lea@aubrac.example;Carte bancaire;Don de soutien;5,00;;',
    { 'year-of-dates': 'chosen', item: 'other', discounts: 'deduct' },
    'Léa Aubrac 2026 20 paid; Tom Belmas 2026 8 paid',
  ],
  [
    'id,Created date (UTC),Amount,Amount Refunded,Currency,Fee,Status,Card Name,Customer Email\n' +
      'ch_1,2026-02-01 10:00:00,50.00,0.00,eur,0.95,Failed,Ada Thorne,ada@thorne.example\n' +
      'ch_2,2026-02-01 10:05:00,50.00,0.00,eur,0.95,Paid,Ada Thorne,ada@thorne.example\n' +
      'ch_3,2026-02-02 10:00:00,50.00,50.00,eur,0.95,Paid,Ben Usk,ben@usk.example\n' +
      'ch_4,2026-02-03 10:00:00,50.00,0.00,usd,0.95,Paid,Cy Vale,cy@vale.example',
    { 'value:50.00': 'yes' },
    'Ada Thorne 2026 50 paid',
  ],
  [
    'First name,Last name,Email,Membership level,Membership status,Member since,Renewal due,Balance\n' +
      'Ada,Thorne,ada@thorne.example,Gold,Active,2019-03-02,2027-01-01,0\n' +
      'Ben,Usk,ben@usk.example,Silver,Lapsed,2020-05-02,2025-01-01,0\n' +
      'Cy,Vale,cy@vale.example,Gold,Pending - Renewal,2021-03-02,2026-01-01,80',
    {},
    'Ada Thorne 2026 - paid; Cy Vale 2026 - unpaid',
  ],
  [
    'Nom;Prénom;Suivi trésorier\nAubrac;Léa;Bon\nBelmas;Tom;Litige',
    { column: 'status', 'value:Bon': 'paid', 'value:Litige': 'unpaid' },
    'Léa Aubrac 2026 - paid; Tom Belmas 2026 - unpaid',
  ],
  [
    'Nom;Prénom;Certificat\nAubrac;Léa;Validé\nBelmas;Tom;En attente',
    { column: 'ignored', paid: 'no' },
    'Léa Aubrac 2026 - unpaid; Tom Belmas 2026 - unpaid',
  ],
  [
    'Nom;Prénom;Statut;Réglé ?\nAubrac;Léa;Validé;oui\nBelmas;Tom;Validé;non\nCazal;Eva;En retard;oui',
    {},
    'Léa Aubrac 2026 - paid; Tom Belmas 2026 - unpaid; Eva Cazal 2026 - unpaid',
  ],
  [
    'Nom;Prénom;Cotisation;Montant versé\nAubrac;Léa;100;100\nBelmas;Tom;100;40\nCazal;Eva;100;',
    { 'part-paid': 'unpaid' },
    'Léa Aubrac 2026 100 paid; Tom Belmas 2026 100 unpaid; Eva Cazal 2026 100 unpaid',
  ],
  [
    'Nom;Prénom;Montant;Mode de règlement\nAubrac;Léa;30;CB\nBelmas;Tom;30;\nCazal;Eva;30;Chèque promis',
    { method: 'unpaid' },
    'Léa Aubrac 2026 30 paid; Tom Belmas 2026 30 unpaid; Eva Cazal 2026 30 unpaid',
  ],
  [
    'Nom;Prénom;Statut;Encaissé le\nAubrac;Léa;Validé;03/02/26\nBelmas;Tom;Validé;',
    { 'paid-without-payment': 'no' },
    'Léa Aubrac 2026 - paid; Tom Belmas 2026 - unpaid',
  ],
  ['Nom;Prénom;Payé;Remboursé\nAubrac;Léa;oui;non\nBelmas;Tom;oui;oui', {}, 'Léa Aubrac 2026 - paid'],
  [
    'Nom;Prénom;Payé\nAubrac;Léa;oui ?\nBelmas;Tom;14/01/2026 rejeté',
    { 'value:oui ?': 'unpaid', 'value:14/01/2026 rejeté': 'unpaid' },
    'Léa Aubrac 2026 - unpaid; Tom Belmas 2026 - unpaid',
  ],
  [
    'Structure;2025;2026\nKerlum;x;\nAlgomer;x;x',
    { paid: 'yes' },
    'Kerlum 2025 - paid; Algomer 2025 - paid; Algomer 2026 - paid',
  ],
  ['Nom;Payé 2025;Payé 2026\nKERLUM Marine;oui;non', { 'no-in-year': 'none' }, 'KERLUM Marine 2025 - paid'],
  [
    'Nom;Prénom;Adhérent 2025;Payé\nAubrac;Léa;x;x\nBelmas;Tom;;x',
    { 'year-of-column': 'chosen' },
    'Léa Aubrac 2026 - paid; Tom Belmas 2026 - paid',
  ],
  [
    'Ville;Patronyme;Prénom;Tarif;Collège;Payé\nBrest;Aubrac;Léa;Plein;A;x',
    { 'column-of-name': '1' },
    'Léa Aubrac 2026 - paid',
  ],
  ['Nom;Prénom;Cotisation 2025;Payé\nAubrac;Léa;30;x', {}, 'Léa Aubrac 2025 30 paid'],
  [
    'Nom;Montant;Statut\nAubrac, Léa;90;Payé\nMme Léa AUBRAC;-30;Remboursé',
    { refund: 'deduct' },
    'Léa Aubrac 2026 60 paid',
  ],
  [
    'Société;Montant payé;Reste à payer\nKerlum;450;150\nAlgomer;600;0\nOrvalys;;600',
    { 'part-paid': 'unpaid' },
    'Kerlum 2026 600 unpaid; Algomer 2026 600 paid; Orvalys 2026 600 unpaid',
  ],
  [
    'Société;Dû;Versé;Reste\nKerlum;600;200;400\nAlgomer;600;0;600',
    { 'part-paid': 'received' },
    'Kerlum 2026 200 paid; Algomer 2026 600 unpaid',
  ],
  ['Société;Cotisation;Reste à payer\nKerlum;600;400', { 'part-paid': 'received' }, 'Kerlum 2026 200 paid'],
  [
    'Société;Cotisation;Versé\nKerlum;600;300\nKerlum;600;300',
    { 'same-rows': 'sum' },
    'Kerlum 2026 600 paid',
  ],
  [
    'Société;Cotisation;Payé;Chq encaissé\nKerlum;300;x;x\nAlgomer;300;x;\nOrvalys;300;;',
    { conflict: 'yes' },
    'Kerlum 2026 300 paid; Algomer 2026 300 paid; Orvalys 2026 300 unpaid',
  ],
  [
    'Kerlum;a@kerlum.example;payé\nAlgomer;a@algomer.example;pas encore',
    { column: 'organisation' },
    'Kerlum 2026 - paid; Algomer 2026 - unpaid',
  ],
  ['Léa Aubrac;lea@aubrac.example;300;payé', { column: 'dues' }, 'Léa Aubrac 2026 300 paid'],
  ['Société;Montant;Statut\nKerlum;250;OK\nKerlum;-250;avoir\nAlgomer;90;OK', {}, 'Algomer 2026 90 paid'],
  [
    'Société;Montant;Statut\nKerlum;250;OK\nKerlum;250;rendu',
    { 'value:rendu': 'refunded', refund: 'cancel' },
    '',
  ],
  ['Société;Montant;Statut\nKerlum;250;OK\nKerlum;-250;rendu', { 'value:rendu': '', refund: 'cancel' }, ''],
  [
    'Prénom;Payé;Montant\nLéa;oui;20\nLéa;✗;30',
    { 'column-of-name': '0', 'several-rows': 'apart' },
    'Léa 2026 20 paid; Léa 2026 30 unpaid',
  ],
  [
    'Company,Fee,Paid?,Tier,N° facture\nKerlum,€300.00,✓,Gold,F1\nAlgomer,€200.00,✗,Silver,F2',
    {},
    'Kerlum 2026 300 paid; Algomer 2026 200 unpaid',
  ],
  ['Company,Amount paid,Fee\nKerlum,300.00,4.50', {}, 'Kerlum 2026 300 paid'],
  [
    'Société;2024;2025\nKerlum;200;250\nAlgomer;x;impayé\nOrvalys;200;250 (à encaisser)\nTalvenor;200;90 en nature',
    { paid: 'yes', 'paid-without-amount': 'no', 'dues-cell': 'paid' },
    'Kerlum 2024 200 paid; Kerlum 2025 250 paid; Algomer 2024 - unpaid; Algomer 2025 - unpaid; Orvalys 2024 200 paid; Orvalys 2025 250 unpaid; Talvenor 2024 200 paid; Talvenor 2025 90 paid',
  ],
];

test('each list gives its right result, after the questions that it needs and no other', async () => {
  for (const [file, answers, expected] of cases) {
    const result = await tried(file, answers);
    assert.deepEqual([result.open, written(result)], [[], expected], file);
    assert.deepEqual(
      new Set(result.rows.map((row) => row.line)),
      new Set(result.review.rows.map((row) => row.line)),
    );
    for (const name of Object.keys(answers)) {
      const { [name]: _, ...others } = answers;
      assert.ok((await tried(file, others)).open.includes(name), `${file} does not ask ${name}`);
    }
  }
});

test('the preview names money that does not count as paid, columns that disagree, and a cell that is no amount', async () => {
  const { rows, notes } = await tried(
    'Société;Cotisation;Versé\nKerlum;600;200\nAlgomer;600;600\nOrvalys;600;700\nTalvenor;150+100;',
    { 'part-paid': 'unpaid' },
  );
  assert.deepEqual(
    rows.map(({ outcome, detail }) => (outcome === 'skipped' ? detail : detail.split('. ')[1])),
    [
      remarks.received(20_000n, 0n).fr,
      undefined,
      remarks.received(70_000n, 60_000n).fr,
      remarks.notAnAmount('150+100', 'B Cotisation').fr,
    ],
  );
  assert.deepEqual(notes, [`${remarks.received(150_000n, 120_000n).fr}. ${remarks.receivedRows('2, 4').fr}`]);
  const conflict = await tried('Société;Statut;Payé\nKerlum;En retard;oui');
  assert.ok(conflict.rows[0]?.detail.endsWith(remarks.conflict('C Payé', 'B Statut').fr));
  assert.deepEqual(conflict.notes, [remarks.conflicts('2').fr]);
});

test('namesakes each get a membership, and find it again in the next file', async () => {
  const file = 'Nom;Montant;Payé\nLéa Aubrac;20;oui\nLéa Aubrac;30;oui';
  const { items } = await tried(file, { 'several-rows': 'apart' });
  assert.equal(new Set(items.map((one) => one.holder)).size, 2);
  const all = items.toReversed().map((one, at) => ({ ...one, id: `${at}`, holder: `h${at}` }));
  const again = await tried(file, { 'several-rows': 'apart' }, { all });
  assert.deepEqual([again.open, again.items], [[], []]);
});

const terms = { category: null, duesCents: 5000n, paid: true };
const member = {
  ...terms,
  id: 'a',
  holder: 'h',
  year: 2026,
  actorId: null,
  slug: null,
  organisation: null,
  name: 'Léa Aubrac',
  email: 'lea@aubrac.example',
};

/** Léa's membership, or another, with the payment that its terms imply. */
function recorded(changes: Partial<Membership> = {}): Membership {
  const row = { ...member, ...changes };
  return withStatement(withStanding({ ...row, payments: [] }), row);
}

test('a file updates a membership, but not what was typed since the same file', async () => {
  const file = (cells: string): string => `Nom;Email;Montant;Statut\n${cells}`;
  const outcome = async (
    cells: string,
    held: Partial<Membership>,
    history: Partial<Recorded>,
    answers = {},
  ): Promise<string> => {
    const result = await tried(file(cells), answers, { all: [recorded(held)], ...history });
    return result.open.join() || written(result);
  };
  const imported = { imported: new Map([['a', terms]]) };
  assert.equal(await outcome('AUBRAC Léa;;50;Payé', { paid: false }, {}), 'Léa Aubrac 2026 50 paid');
  assert.equal(await outcome('AUBRAC Léa;;50;Payé', { paid: false, duesCents: 7000n }, imported), '');
  assert.equal(
    await outcome(
      'AUBRAC Léa;;50;Payé',
      { paid: false, duesCents: 7000n },
      { imported: new Map([['a', { ...terms, duesCents: 1n, paid: false }]]) },
    ),
    'instalment',
  );
  assert.equal(await outcome('Léa Aubrac;;30;Payé', {}, imported), 'amount-differs');
  assert.equal(
    await outcome('Léa Aubrac;;30;Payé', {}, imported, { 'amount-differs': 'add' }),
    'Léa Aubrac 2026 80 paid',
  );
  assert.equal(
    await outcome('Léa Aubrac;;50;Remboursé', {}, imported, { cancelled: 'unpaid' }),
    'Léa Aubrac 2026 50 unpaid',
  );
  assert.equal(await outcome('Léa Aubrac;lea@autre.example;50;Payé', {}, imported), 'person');
  assert.equal(await outcome('Léa Aubrac;lea@autre.example;50;Payé', {}, imported, { person: 'a' }), '');
  assert.equal(await outcome('Léa Aubrac;;50;Payé', { year: 2025 }, { deleted: [recorded()] }), 'add-again');
});

test('importing the list’s own export changes nothing, in either language and format', async () => {
  const among = <Value>(...values: Value[]): fc.Arbitrary<Value> => fc.constantFrom(...values);
  const anyMember = fc.record({
    organisation: among(null, null, 'Kerlum', 'ACME Robotics', 'Total', '=1+1', 'Oui', '3D, SA'),
    name: among(
      null,
      'Léa Aubrac',
      'AUBRAC Léa',
      'M. Tom Belmas',
      'Cazal, Eva',
      'Lise et Malo',
      'Maud',
      'Zoé (invitée)',
    ),
    email: among(null, 'lea@aubrac.example', 'tom@belmas.example'),
    category: among(null, 'Don', 'Payé', '50', 'Start-up', '2025-2026'),
    duesCents: fc.option(fc.bigInt(0n, 100_000_000n)),
    paid: fc.boolean(),
  });
  const property = fc.property(
    fc.array(anyMember, { minLength: 1, maxLength: 6 }),
    among('fr', 'en'),
    among('csv' as const, 'xlsx' as const),
    async (members, lang, format) => {
      const all = members.map((one, at) => recorded({ ...one, year: 2025, id: `${at}`, holder: `h${at}` }));
      const visit = { lang, url: new URL('http://localhost/'), ctx: { now: () => new Date(0) } } as never;
      const bytes = new Uint8Array(await (await exportList(visit, listOf(visit, all), format)).arrayBuffer());
      const { open, items } = await tried(bytes, {}, { all });
      assert.deepEqual([open, items], [[], []]);
    },
  );
  await fc.assert(property, { numRuns: 25, seed: 1 });
});

test('dues follow the currency, the year and the running total that the file states', async () => {
  const francs = await tried(caseBytes('amounts/dues-in-cfp-francs.csv'));
  assert.equal(written(francs), 'Aito Solaire 2026 209.5 paid; Rava Drones 2026 100.56 unpaid');
  const paid = francs.items.map((one) => markedPaid(one));
  assert.deepEqual(duesGains(francs.items, paid), [{ year: 2026, cents: 10_056n }]);
  const file = (heading: string, cell: string): string => `Entreprise;${heading};Payé\nAito;${cell};oui`;
  assert.equal(written(await tried(file('Cotisation', '25 000 FCFP'))), 'Aito 2026 209.5 paid');
  assert.equal(written(await tried(file('Cotisation', 'n.c.'))), 'Aito 2026 - paid');
  assert.equal(written(await tried(file('Cotisations cumulées', '900'))), 'Aito 2026 - paid');
  const titled = `Adhérents 2024\n${file('Cotisation', '50')}`;
  assert.deepEqual((await tried(titled)).open, ['year-of-title']);
  assert.equal(written(await tried(titled, { 'year-of-title': '2024' })), 'Aito 2024 50 paid');
  assert.equal(written(await tried(titled, { 'year-of-title': '2026' })), 'Aito 2026 50 paid');
});

test('a payment keeps its day, its method and its reference', async () => {
  const details = async (...args: Parameters<typeof tried>): Promise<string> => {
    const { open, items } = await tried(...args);
    return (
      open.join() ||
      items.map((one) => [one.paidOn, one.paymentMethod, one.paymentReference].join()).join(';')
    );
  };
  assert.equal(
    await details('Entreprise;Cotisation;Date de paiement\nKaori Santé;180;14/03/2026'),
    '2026-03-14,,',
  );
  const french = 'Nom;Cotisation;Réglé le;Mode de règlement;N° de chèque\nLéa Aubrac;50;03/04/26;Chèque;0012';
  assert.equal(await details(`${french}\nTom Belmas;50;;Virement;`), '2026-04-03,Chèque,0012;,,');
  const english = 'Company,Dues,Payment date,Reference\nKaori,180,03/04/2026,A7';
  assert.equal(await details(english), 'payment-day-order');
  assert.equal(await details(english, { 'payment-day-order': 'month-first' }), '2026-03-04,,A7');
  const { items } = await tried(french);
  const held = (paidOn: string | null) => ({
    all: items.map((one) => recorded({ ...one, id: 'a', paidOn })),
  });
  assert.equal(await details(french, {}, held('2026-04-03')), '');
  assert.equal(await details(french, {}, held(null)), '2026-04-03,Chèque,0012');
  assert.equal(await details(french, {}, held('2026-04-05')), 'payment-differs');
});

test('a company keeps its contact’s name, and its dues count once', async () => {
  const headings = [
    'Nom;Contact',
    'Adhérent;Nom du contact',
    'Entreprise;Référent',
    'Société;Dirigeant',
    'Member;Contact name',
  ];
  const file = (heading: string): string => `${heading};Cotisation;Payé\nTarvelo;Lise Orvanne;50;oui`;
  for (const heading of headings) {
    const { items, open } = await tried(file(heading));
    assert.deepEqual(
      [open, items[0]?.organisation, items[0]?.name],
      [[], 'Tarvelo', 'Lise Orvanne'],
      heading,
    );
  }
  const { items } = await tried('Nom;Cotisation;Payé\nTarvelo;50;oui');
  const all = items.map((one) => ({ ...one, id: '1' }));
  assert.equal(written(await tried(file('Nom;Contact'), {}, { all })), '');
});

test('a name that may be a profile’s or another member’s is asked about', async () => {
  const names = { id: '1', slug: 'tarvelo', name: 'Tarvelo', names: [], aliases: [] };
  const index = new ActorIndex([{ ...names, state: 'listed', sirens: [], communeCode: null }]);
  const listed: Partial<Recorded> = { findActor: (clues) => index.find(clues) };
  const file = 'Entreprise;Année;Cotisation;Payé\nTarvelo;2025;50;oui\nGroupe Tarvelo;2026;50;oui';
  for (const [question, answer, recorded] of [
    ['profile', '1', listed],
    ['organisation', 'tarvelo', {}],
  ] as const) {
    assert.deepEqual((await tried(file, {}, recorded)).open, [question]);
    assert.equal(
      written(await tried(file, { [question]: answer }, recorded)),
      'Tarvelo 2025 50 paid; Tarvelo 2026 50 paid',
    );
  }
});

test('a part payment is kept, and a later file can only raise it', async () => {
  const parts = async (received: number, all: Membership[] = []): Promise<Membership[]> => [
    ...(await tried(`Société;Cotisation;Versé\nCorvane;600;${received}`, { 'part-paid': 'part' }, { all }))
      .items,
  ];
  const held = (await parts(300)).map((one) => ({ ...one, id: '1' }));
  assert.partialDeepStrictEqual(held, [{ duesCents: 60_000n, paid: false, partPaidCents: 30_000n }]);
  assert.deepEqual([await parts(300, held), await parts(200, held)], [[], []]);
  assert.partialDeepStrictEqual(await parts(450, held), [{ partPaidCents: 45_000n }]);
});

test('the export’s amounts paid and outstanding are read back', async () => {
  const rows = [
    'Corvane,600,$no,300,300',
    'Kerlum,600,$yes,600,0',
    'Algomer,600,$no,0,600',
    'Orvalys,,$yes,,0',
  ];
  for (const [head, yes, no] of [
    ['Organisation,Cotisation,Paiement,Montant payé,Reste à payer', 'Payée', 'Non payée'],
    ['Organisation,Dues,Payment,Amount paid,Outstanding', 'Paid', 'Not paid'],
  ] as const) {
    const file = [head, ...rows].join('\n').replaceAll('$yes', yes).replaceAll('$no', no);
    const read = await tried(file, { 'part-paid': 'part' });
    assert.deepEqual(read.open, []);
    assert.equal(
      written(read),
      'Corvane 2026 600 unpaid; Kerlum 2026 600 paid; Algomer 2026 600 unpaid; Orvalys 2026 - paid',
    );
    assert.equal(read.items[0]?.partPaidCents, 30_000n);
  }
});
