import assert from 'node:assert/strict';
import { test } from 'node:test';
import { listFixture, type TriedFile, tryFile } from '../../../test/harness/import-file.ts';
import type { Award } from '../model/application.rules.ts';
import { identityByName, legalUnitOf } from '../model/beneficiary.rules.ts';
import type { Posting } from '../model/entry.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { awardsTarget } from './columns.messages.ts';
import { entryBatches, withAct } from './entries.rules.ts';
import { knownAward } from './likeness.rules.ts';
import { type Books, planRows } from './planner.actions.ts';
import { readRows } from './rows.actions.ts';
import { type PlannedAward, storedWords } from './rules.ts';

type Answers = Readonly<Record<string, string>>;
type GivenBooks = Partial<Omit<Books, 'awards'>> & { readonly awards?: readonly Award[] };

const envelope = { id: 'fund', standing: 'real', closedThrough: null } as Envelope;
const today = '2026-11-23';
const signs = { commitment: '+', decommitment: '-', past_payment: 'paid ', repayment: 'repaid ' };

function tried(file: string, answers?: Answers, books?: GivenBooks): Promise<TriedFile<PlannedAward>> {
  const funds = (): Map<string, bigint> => new Map([['2020-01-01', 100_000_000n]]);
  return tryFile(
    awardsTarget,
    file.endsWith('.csv') ? listFixture(`awards/${file}`) : file,
    (read) =>
      planRows(readRows(read, 'real', today), read, {
        envelope,
        today,
        room: { available: funds(), credits: funds() },
        earlier: [],
        ownUnits: new Set(),
        ...books,
        awards: (books?.awards ?? []).map(knownAward),
      }),
    answers,
  );
}

/** The open questions, else each award with its moves in euros. Every row must be accounted for. */
async function resultOf(file: string, answers?: Answers, books?: GivenBooks): Promise<readonly string[]> {
  const { open, items, rows, review } = await tried(file, answers, books);
  if (open.length > 0) return open.map((name) => `? ${name}`);
  assert.equal(new Set(rows.map((row) => row.line)).size, review.rows.length);
  return items.map(({ beneficiary, instrument, moves }) =>
    [
      beneficiary.split(' ')[0],
      ...(instrument === 'grant' ? [] : [instrument]),
      ...moves.map(
        ({ kind, cents, day, isUndated }) =>
          `${signs[kind]}${Number(cents) / 100} ${day}${isUndated ? '?' : ''}`,
      ),
    ].join(' '),
  );
}

const list = (heading: string, ...rows: string[]): string =>
  [`Bénéficiaire;Objet;Montant;Date${heading}`, ...rows].join('\n');
const alpha = 'Alpha;Essai;5000;14/03/2024';
const granted = 'Alpha +5000 2024-03-14';
const payment = ';Montant du versement;Date du versement';
const stages = list(';Acompte;Date acompte;Solde;Date solde', `${alpha};2000;20/04/2024;3000;`);
const bounced = list(
  `${payment};État du virement`,
  `${alpha};5000;15/04/2024;revenu (IBAN faux)`,
  `${alpha};5000;25/04/2024;passé`,
  'Bêta;Four;9000;14/03/2024;4500;15/04/2024;passé',
  'Bêta;Four;9000;14/03/2024;4500;15/06/2024;gelé',
);
const beta = 'Bêta;Essai;7000;14/03/2024';
const scdl = (...rows: string[]): string =>
  [
    'nomBeneficiaire;objet;montant;dateConvention;idBeneficiaire;referenceDecision;datesPeriodeVersement;id',
    ...rows,
  ].join('\n');
const both = [granted, 'Bêta +7000 2024-03-14'];
const withoutSirets = scdl(`${alpha};7,17E+13;;;`, `${beta};X1A00042;;;`);
const withoutDays = scdl('Alpha;Essai;5000;;;;2024-03-14;');
const withPeriod = scdl(`${alpha};;;;`, 'Bêta;Essai;7000;;;;2024-03-14/2024-12-31;');
const twins = scdl(`${alpha};;;;A1`, `${alpha};;;;A2`, `${alpha};;;;A2`);

const cases: readonly (readonly [file: string, result: readonly string[], answers?: Answers])[] = [
  [withoutSirets, ['? without-siret']],
  [withoutSirets, both, { 'without-siret': 'without' }],
  [withoutDays, ['? filled-column-day']],
  [withoutDays, [granted], { 'filled-column-day': '6' }],
  [list(';Dispositif aide', 'Alpha;;5000;14/03/2024;Essai'), [granted], { 'blank-purpose': '4' }],
  [withPeriod, ['? payment-period']],
  [withPeriod, both, { 'payment-period': 'use' }],
  [twins, ['? row-ids']],
  [twins, [granted, granted], { 'row-ids': 'separate' }],
  [twins, [granted], { 'row-ids': 'ignored' }],
  [scdl(`${alpha};;D-1;;A1`, `${alpha};;D-1;;A2`), [granted, granted], { 'row-ids': 'separate' }],
  [scdl(`${alpha};X1;;;A1`, 'Alpha;Essai;6000;20240314;X1;;;A2'), ['? without-siret', '? row-ids']],
  ['rejected-requests.csv', ['Fauvarque +12000 2024-04-19']],
  ['decision-column.csv', ['Isambel +12000 2024-04-22']],
  ['scdl-shared-grant.csv', ['Tessandier +70000 2024-05-16', 'Quillard +30000 2024-05-16']],
  ['scdl-in-kind.csv', ['Brécourt +30000 2024-03-14']],
  [
    'loans-under-nature.csv',
    [
      'Bastarel loan +40000 2024-02-14',
      'Corvisy recoverable_advance +30000 2024-02-15',
      'Dorlanne +5000 2024-02-16',
    ],
  ],
  ['currency-column.csv', ['Northam +20000 2024-03-14']],
  ['one-row-per-payment.csv', ['Rivolet +40000 2024-03-14 paid 25000 2024-04-15 paid 15000 2024-12-16']],
  ['scdl-two-awards-one-decision.csv', ['Avrillon +25000 2024-06-20', 'Avrillon +25000 2024-06-20']],
  ['loan-and-grant-same-day.csv', ['Estival +20000 2024-03-18', 'Estival loan +20000 2024-03-18']],
  [
    'month-first-shown-by-other-column.csv',
    ['Stanwick +15000 2024-03-04 paid 15000 2024-06-25', 'Wrexcombe +6000 2024-01-02 paid 6000 2024-04-18'],
  ],
  ['month-first-dates.csv', ['? dates']],
  [
    'month-first-dates.csv',
    ['Fernhill +15000 2024-03-04', 'Oakmere +6000 2024-11-02'],
    { dates: 'month-first' },
  ],
  ['negative-adjustment.csv', ['? negative']],
  [
    'negative-adjustment.csv',
    ['Kervadec +50000 2023-03-14 -20000 2023-09-18'],
    { negative: 'decommitment-2' },
  ],
  ['siren-for-siret.csv', ['Morvaux +14000 2024-03-14', 'Nervaux +8000 2024-03-14']],
  ['title-rows.csv', ['Lantenac +26000 2024-03-14']],
  [
    'Bénéficiaire;Objet;Montant;Année budgétaire\nAlpha;Essai;5000.0;2024.0',
    ['Alpha +5000 2024-12-31'],
    { 'partial-day': 'last' },
  ],
  ['grants-by-year.csv', ['? partial-day'], { column: 'ignored' }],
  [
    'grants-by-year.csv',
    ['ATELIER +12000 2024-12-31', 'ATELIER +3500 2024-12-31', 'LES +8000 2025-12-31'],
    { column: 'ignored', 'partial-day': 'last' },
  ],
  [list('', 'Alpha;Essai;5000;03/2024'), ['Alpha +5000 2024-03-01'], { 'partial-day': 'first' }],
  [list('', 'Alpha;Essai;5000;2026'), ['Alpha +5000 2026-11-23'], { 'partial-day': 'last' }],
  [
    list(payment, 'Alpha;Essai;5000;2024;5000;15/04/2024'),
    ['Alpha +5000 2024-04-15 paid 5000 2024-04-15'],
    { 'partial-day': 'last' },
  ],
  [list('', 'Alpha;Essai;5000;2024'), ['? partial-day']],
  ['360giving.csv', ['Larkfield +20000 2024-03-14']],
  ['unseen-outcomes.csv', ['? column']],
  ['unseen-outcomes.csv', ['? value:Feu vert', '? value:Retoqué'], { column: 'status' }],
  [
    'unseen-outcomes.csv',
    ['Ambrelle +15000 2024-03-14'],
    { column: 'status', 'value:Feu vert': 'granted', 'value:Retoqué': 'refused' },
  ],
  [
    'unseen-two-payments.csv',
    ['Dunoyer +12000.5 2024-03-14 paid 6000.25 2024-04-15 paid 6000.25 2024-12-16'],
  ],
  ['unseen-odd-cent-shared.csv', ['Escault +5000.01 2024-03-14', 'Fresnel +5000 2024-03-14']],
  ['unseen-kinds.csv', ['? instrument', '? value:Convertible note', '? value:Kronor']],
  [
    'unseen-kinds.csv',
    ['Garrow loan +7000 2024-03-14', 'Hallam +3000 2024-03-14'],
    { instrument: 'grant', 'value:Convertible note': 'loan', 'value:Kronor': 'other' },
  ],
  ['Bénéficiaire;Objet;Montant demandé;Date\nAlpha;Essai;5000;14/03/2024', ['? column-of-amount']],
  [list(';Décision', `${alpha};Sursis`), ['? value:Sursis']],
  [list(';Décision', `${alpha};D-1`, 'Bêta;Essai;7000;14/03/2024;Sursis'), ['? status']],
  [list(';Décision', `${alpha};D-1`, 'Bêta;Essai;7000;14/03/2024;Rejet'), [granted]],
  [list(';Statut', `${alpha};En cours`), ['? status']],
  [list(';Statut', `${alpha};`), ['? status']],
  [list(';Statut', `${alpha};Accordée ?`), ['? value:Accordée ?']],
  [list(';Statut', `${alpha};Versée`), ['? paid-without-day']],
  [list(';Statut;Payé le', `${alpha};Versée;20/03/2024`), [`${granted} paid 5000 2024-03-20`]],
  [list(';Statut du paiement', `${alpha};En attente`), [granted]],
  [list(';Rapport final', `${alpha};En attente`, 'Bêta;Essai;7000;14/03/2024;Reçu'), ['? column']],
  [list(';Annulée', `${alpha};oui`), ['? column']],
  [list(';Taux d’aide', `${alpha};50 %`), ['? column']],
  [list(';Quote-part', `${alpha};0,7`, 'Bêta;Essai;3000;14/03/2024;0,3'), ['? share']],
  [list('', 'Alpha;Prêt d’honneur;5000;14/03/2024'), ['? instrument']],
  [list('', alpha, alpha), [granted]],
  [list('', alpha, 'Alpha;Essai;5000;14/03/2025'), [granted, 'Alpha +5000 2025-03-14']],
  [list('', alpha, 'ALPHA SAS;Essai (solde);2000;14/09/2024'), ['? like']],
  [
    list('', alpha, 'ALPHA SAS;Essai (solde);2000;14/09/2024'),
    [`${granted} +2000 2024-09-14`],
    { like: 'instalment' },
  ],
  [
    list('', alpha, 'Alpha;Essai, avenant 1;4000;14/09/2025'),
    [`${granted} -1000 2025-09-14`],
    { like: 'amendment' },
  ],
  [list('', alpha, 'Alpha;Essai;2000;14/09/2024'), [granted, 'Alpha +2000 2024-09-14'], { like: 'another' }],
  [list(';Instrument', `${alpha};`), ['? instrument']],

  [list(';Versé', `${alpha};2000`, `${beta};7000`), ['? undated']],
  [list(';Paid to date', `${alpha};2000`), [`${granted} paid 2000 2024-03-14?`], { undated: 'award' }],
  [list(';Versé', `${alpha};2000`), [granted], { undated: 'without' }],
  [list(';Versé', `${alpha};2000`, `${beta};`), ['Bêta +7000 2024-03-14'], { undated: 'skip' }],
  [list(payment, `${alpha};2000;2024`), ['? undated']],
  [list(';Statut', `${alpha};Versée`), [`${granted} paid 5000 2024-03-14?`], { 'paid-without-day': 'paid' }],
  [stages, [`${granted} paid 2000 2024-04-20`], { undated: 'without' }],
  [
    list(';Acompte;Solde;Date du solde', `${alpha};2000;3000;20/04/2024`),
    [`${granted} paid 2000 2024-03-14? paid 3000 2024-04-20`],
    { undated: 'award' },
  ],
  [list(';Acompte;Solde', `${alpha};2000;3000`), ['? column']],
  [list(';Total versé;Acompte', `${alpha};5000;2000`), ['? column']],

  [list(';Taux;Durée (mois)', `${alpha};2%;60`), ['? instrument'], { column: 'ignored' }],
  [list(';Durée', `${alpha};60`), ['Alpha loan +5000 2024-03-14'], { instrument: 'loan' }],
  [list(';Durée', `${alpha};60`, `${beta};`), ['? instrument', '? instrument']],
  [list(';Durée du projet', `${alpha};12`), [granted]],
  [
    list(';Statut', `${alpha};à rembourser sur 5 ans`),
    ['? instrument'],
    { 'value:à rembourser sur 5 ans': 'granted' },
  ],
  [list(';Notes', `${alpha};To be repaid from 2027`), ['? instrument']],
  [list(';Notes', `${alpha};Non remboursable`), [granted]],
  [`Prêts d’honneur 2024;;;\n${list('', alpha)}`, ['? instrument']],
  [list('', 'Alpha Garantie;Essai;5000;14/03/2024'), [granted]],

  [bounced, ['? value:revenu (IBAN faux)']],
  [
    bounced,
    [`${granted} paid 5000 2024-04-25`, 'Bêta +9000 2024-03-14 paid 4500 2024-04-15'],
    { 'value:revenu (IBAN faux)': 'not_made' },
  ],
  [list(`${payment};Statut`, `${alpha};5000;15/04/2024;Virement rejeté`), [granted]],
  [list(`${payment};Statut`, `${alpha};5000;15/04/2024;Rejeté`), [granted], { payment: 'not_made' }],
  [list(`${payment};Statut du paiement`, `${alpha};5000;15/04/2024;En attente`), ['? payment']],
  [list(';Payé le;Transfer status', `${alpha};15/04/2024;Bounced`), [granted]],

  ['Structure;Objet;Aide (k€);Date comité\nAlpha;Essai;5;14/03/2024', [granted]],
  [list('', alpha, 'Alpha;Essai;4000;14/09/2024', 'Alpha;Essai;4000;14/09/2024'), ['? like']],
];

test('a list of awards gives its right result, or a question', async () => {
  const results = [];
  for (const [file, , answers] of cases) results.push([file, await resultOf(file, answers)]);
  assert.deepEqual(
    results,
    cases.map(([file, result]) => [file, result]),
  );
});

async function leftOut(file: string, answers?: Answers, books?: GivenBooks): Promise<Map<number, string>> {
  const { rows } = await tried(file, answers, books);
  return new Map(rows.filter((row) => row.outcome === 'skipped').map((row) => [row.line, row.detail]));
}

test('the preview names each payment that is left out, and each other currency', async () => {
  const payments = await leftOut(bounced, { 'value:revenu (IBAN faux)': 'not_made' });
  assert.deepEqual([...payments.keys()], [2, 5]);
  assert.match(payments.get(5) ?? '', /4\s500/);
  assert.match((await leftOut(stages, { undated: 'without' })).get(2) ?? '', /3\s000/);
  const amounts = ['$7000', '4000 CHF', '4000 francs', '£3000'].map(
    (amount) => `Bêta;Essai;${amount};14/03/2024`,
  );
  const details = [
    ...(await leftOut(list('', alpha, ...amounts))).values(),
    ...(await leftOut('currency-column.csv')).values(),
  ];
  assert.deepEqual(
    details.map((one) => /[A-Z]{3}|francs/.exec(one)?.[0]),
    ['USD', 'CHF', 'francs', 'GBP', 'CHF'],
  );
});

test('a list by year asks little, and names its row of 0 €', async () => {
  assert.deepEqual((await tried('grants-by-year.csv')).open, ['column']);
  assert.deepEqual(
    [...(await leftOut('grants-by-year.csv', { column: 'ignored', 'partial-day': 'last' })).keys()],
    [5],
  );
});

test('the entry of a payment that the file does not date says so', () => {
  const posting = { kind: 'past_payment', cents: 100n, day: '2024-03-14' } as const;
  assert.deepEqual(withAct({ ...posting, isUndated: true }, 'D-1'), {
    ...posting,
    act: `D-1 (${storedWords.undated})`,
  });
  assert.equal(withAct(posting, 'D-1').act, 'D-1');
});

test('a column of amounts is not offered as the date, nor a column of dates as the amount', async () => {
  const { review } = await tried(
    'Bénéficiaire;Objet;Montant demandé;Date de dépôt\nAlpha;Essai;30000;14/03/2024',
  );
  assert.deepEqual(
    review.questions.asked.map(({ name, options }) => [name, ...options.map((one) => one.value)]),
    [
      ['column-of-amount', '2'],
      ['column-of-day', '3', 'ignored'],
    ],
  );
});

/** An imported award of 5,000 € of 14 March 2024, of which 2,000 € were paid on 15 April. */
function recordedAward(beneficiary: string, act: string): Award {
  const entry = { envelopeId: envelope.id, trancheId: 'tranche', reverses: null, reversedBy: null };
  return {
    id: 'award',
    beneficiary,
    ...identityByName(beneficiary),
    title: 'Essai',
    territory: storedWords.territory,
    instrument: 'grant',
    deMinimisCents: null,
    call: { envelope, rules: { imported: true } },
    decision: { act, day: '2024-03-14' },
    proposal: { tranches: [{ id: 'tranche', rank: 1, cents: 500_000n }] },
    amendments: [],
    reports: [],
    entries: [
      { ...entry, id: 'a', key: 'import/1/add/0', kind: 'commitment', cents: 500_000n, day: '2024-03-14' },
      { ...entry, id: 'b', key: 'import/1/add/1', kind: 'past_payment', cents: 200_000n, day: '2024-04-15' },
    ],
  } as unknown as Award;
}

test('a later file is asked once about an award that it amends on several rows', async () => {
  const books = { awards: [recordedAward('Alpha', 'D-1')] };
  const rows = ['2000;15/04/2024', '1500;15/05/2024', '3500;15/06/2024'].map(
    (paid) => `Alpha;Essai;7000;14/03/2024;${paid};D-1`,
  );
  const file = list(`${payment};N° dossier`, ...rows);
  const { review } = await tried(file, { like: 'amendment' }, books);
  assert.deepEqual(
    review.questions.asked.map(({ options }) => options.map((one) => one.value)),
    [['amendment', 'another', 'same', 'skip']],
  );
  assert.deepEqual(await resultOf(file, {}, books), ['? like']);
  assert.deepEqual(await resultOf(file, { like: 'amendment' }, books), [
    'Alpha +2000 2024-03-14 paid 1500 2024-05-15 paid 3500 2024-06-15',
  ]);
  assert.deepEqual(await resultOf(file, { like: 'skip' }, books), []);
});

test('a later file adds a payment without a date only once it is answered', async () => {
  const books = { awards: [recordedAward('Alpha', storedWords.act)] };
  const total = list(';Versé', `${alpha};4500`);
  assert.deepEqual(await resultOf(list(';Versé', `${alpha};2000`), {}, books), []);
  assert.deepEqual(await resultOf(total, {}, books), ['? undated']);
  assert.deepEqual(await resultOf(total, { undated: 'award' }, books), ['Alpha paid 2500 2024-03-14?']);
  assert.deepEqual(await resultOf(total, { undated: 'without' }, books), []);
  const balance = list(';Acompte;Date acompte;Solde;Date solde', `${alpha};2000;15/04/2024;1000;`);
  assert.deepEqual(await resultOf(balance, {}, books), ['? undated']);
});

test('an award that an earlier release imported is recognised by its stored key', async () => {
  // What the released formula gives for `alpha` and for amended-first.csv. Never change them.
  const byName = 'd7ba39ef392f3549b0cfa20cc8b48e77f6db0a6552cf457b39ae842e1a6b5c05';
  const bySiret = '74dbf194029f68fd18ae1d15e3e6223602f870d04ccd87c9857507c30aefd850';
  assert.equal((await tried('amended-first.csv')).items[0]?.key, bySiret);
  // Its holder has changed since, so only the key finds it.
  const awards = [recordedAward('Oméga', storedWords.act)];
  const earlier = [{ key: byName, version: 1, awardId: 'award' }];
  assert.deepEqual(await resultOf(list('', alpha), {}, { awards }), [granted]);
  const { rows, items } = await tried(list('', alpha), {}, { awards, earlier });
  assert.deepEqual([items, rows.map((row) => row.outcome)], [[], ['unchanged']]);
});

test('awards in Pacific francs are converted, and running totals are asked about', async () => {
  const converted = ['Alpha +41.9 2024-03-14'];
  assert.deepEqual(await resultOf(list('', alpha).replace('Montant', 'Montant (F CFP)')), converted);
  assert.deepEqual(await resultOf(list(';Devise', `${alpha};XPF`)), converted);
  const titled = `Montants cumulés\n${list('', alpha)}`;
  assert.deepEqual(await resultOf(titled), ['? total']);
  assert.deepEqual(await resultOf(titled, { total: 'yes' }), []);
});

test('a doubtful beneficiary is asked about, unless the SIRENs or an earlier form decide', async () => {
  const file = list('', 'Tarvelo;Essai;5000;14/03/2024', 'Groupe Tarvelo;Four;9000;14/03/2025');
  const units = async (answers: Answers): Promise<number> =>
    new Set((await tried(file, answers)).items.map((one) => one.registration)).size;
  assert.deepEqual((await tried(file)).open, ['organisation']);
  assert.equal(await units({ organisation: 'tarvelo' }), 1);
  assert.equal(await units({ organisation: '+' }), 2);
  const rows = ['Tarvelo;Essai;5000;14/03/2024;901979211', 'Groupe Tarvelo;Four;9000;14/03/2025;200040715'];
  assert.deepEqual((await tried(list(';SIREN', ...rows))).open, []);
});

test('of two rows that differ by their id, a later file adds only the one that is not recorded', async () => {
  const answers = { 'row-ids': 'separate' };
  const awards = ['A1', 'A2'].map((id) => ({ ...recordedAward('Alpha', id), id }));
  assert.deepEqual(await resultOf(twins, answers, { awards }), []);
  assert.deepEqual(await resultOf(twins, answers, { awards: [recordedAward('Alpha', storedWords.act)] }), [
    granted,
  ]);
});

test('awards to unnamed people have a beneficiary each, and are not imported twice', async () => {
  const unitsOf = async (file: string, answers?: Answers): Promise<number> =>
    new Set((await tried(file, answers)).items.map(legalUnitOf)).size;
  const awardsTo = (name: string): string =>
    list(
      ';SIREN',
      `${name};Essai;5000;14/03/2024;`,
      `${name};Four;900;15/03/2024;`,
      `${name};Toit;700;16/03/2024;901979211`,
    );
  for (const name of ['Tiers anonymisé', 'PERSONNE PHYSIQUE', 'Anonyme', 'Name withheld'])
    assert.equal(await unitsOf(awardsTo(name)), 3, name);
  assert.equal(await unitsOf(awardsTo('Les Lecteurs anonymes')), 1);

  const row = 'Tiers anonymisé;Essai;5000;14/03/2024';
  const twice = list('', row, row);
  assert.deepEqual(await resultOf(twice), ['? unnamed']);
  assert.equal(await unitsOf(twice, { unnamed: 'separate' }), 2);
  const awards = ['a', 'b'].map((id) => ({ ...recordedAward('Tiers anonymisé', storedWords.act), id }));
  assert.deepEqual(await resultOf(twice, { unnamed: 'separate' }, { awards }), []);
  assert.deepEqual(await resultOf(list('', row.replace('14/03', '14/05')), {}, { awards }), [
    'Tiers +5000 2024-05-14',
  ]);
});

test('the headings of SCDL are known in any letter case', async () => {
  const headings = `nomAttribuant;idAttribuant;dateConvention;referenceDecision;nomBeneficiaire;idBeneficiaire;rnaBeneficiaire;objet;montant;nature;conditionsVersement;datesPeriodeVersement;idRAE;notificationUE;pourcentageSubvention;dispositifAide`;
  const row = `Ville fictive;21380185500015;2024-03-14;D-1;Alpha;79100012800011;;Essai;5000;aide en numéraire;unique;2024-04-01;;non;1.00;`;
  const fieldsOf = async (header: string) =>
    (await tried(`${header}\n${row}`)).review.choices.columns.map((one) => one.field);
  const alternating = headings.toLowerCase().replace(/(.)(.)/g, (_, one, next) => one + next.toUpperCase());
  for (const header of [headings.toLowerCase(), headings.toUpperCase(), alternating]) {
    assert.deepEqual(await fieldsOf(header), await fieldsOf(headings));
    assert.deepEqual(await resultOf(`${header}\n${row}`), [granted]);
  }
});

test('small grants in euros are not asked about, and euros under a heading in thousands are', async () => {
  const file = (heading: string, amount: string) =>
    `Bénéficiaire;Objet;${heading};Date\nAlpha;Essai;${amount};14/03/2024`;
  assert.deepEqual(await resultOf(file('Montant (€)', '500')), ['Alpha +500 2024-03-14']);
  assert.deepEqual(await resultOf(file('Montant (k€)', '150 000 000')), ['? fault:u2']);
});

test('the rows without a purpose get another column or a text, asked once', async () => {
  const file = [
    'Bénéficiaire;Type de subvention;Titre du projet;Date;Montant',
    'Alpha;Fonctionnement;;27/03/2026;8000',
    'Bêta;;;27/03/2026;15000',
    'Gamma;Projet;Coupe régionale;27/03/2026;900',
  ].join('\n');
  const purposes = async (answers: Answers, content = file) => {
    const { open, items } = await tried(content, answers);
    return [...open, ...items.map((one) => one.purpose)];
  };
  assert.deepEqual(await purposes({}), ['blank-purpose']);
  assert.deepEqual(await purposes({ 'blank-purpose': '1' }), ['purpose-text']);
  const text = { 'blank-purpose': 'text', 'purpose-text': ' Aide ' };
  assert.deepEqual(await purposes({ ...text, 'blank-purpose': '1' }), [
    'Fonctionnement',
    'Aide',
    'Coupe régionale',
  ]);
  assert.deepEqual(await purposes(text), ['Aide', 'Aide', 'Coupe régionale']);
  assert.deepEqual(await purposes({ 'blank-purpose': 'skip' }), ['Coupe régionale']);
  assert.deepEqual(await purposes(text, 'Bénéficiaire;Date;Montant\nAlpha;27/03/2026;8000'), ['Aide']);
});

test('equal awards come in through a question', async () => {
  const twins = list(';Service', `${alpha};Jeunesse`, `${alpha};Culture`, `${alpha};Culture`);
  assert.deepEqual(await resultOf(twins, { column: 'ignored' }), ['? twins']);
  assert.deepEqual(await resultOf(twins, { column: 'ignored', twins: 'same' }), [granted]);
  assert.deepEqual(await resultOf(twins, { column: 'ignored', twins: 'separate' }), [granted, granted]);
  assert.deepEqual(await resultOf(twins, { column: 'ignored', twins: 'each' }), ['? equal']);
  assert.deepEqual(await resultOf(twins, { column: 'ignored', twins: 'each', equal: 'separate' }), [
    granted,
    granted,
  ]);
  assert.deepEqual(await resultOf(twins, { column: 'ignored', twins: 'separate', identical: 'separate' }), [
    granted,
    granted,
    granted,
  ]);
  const instalments = list(`${payment};Mandat`, `${alpha};2000;20/04/2024;A`, `${alpha};3000;20/05/2024;B`);
  assert.deepEqual(await resultOf(instalments, { column: 'ignored' }), [
    `${granted} paid 2000 2024-04-20 paid 3000 2024-05-20`,
  ]);
});

test('equal awards under two spellings of a name are asked about if another cell differs', async () => {
  const file = (postcode: string): string =>
    list(
      ';Code postal',
      'Association Amis du Verger;Essai;5000;14/03/2024;38000',
      `Amis du Verger;Essai;5000;14/03/2024;${postcode}`,
    );
  const count = async (answers: Answers, books?: GivenBooks): Promise<number> =>
    (await tried(file('38100'), answers, books)).items.length;
  assert.deepEqual(await resultOf(file('38100')), ['? twins']);
  assert.equal(await count({ twins: 'separate' }), 2);
  assert.equal(await count({ twins: 'same' }), 1);
  const awards = ['A1', 'A2'].map((id) => ({ ...recordedAward('Amis du Verger', storedWords.act), id }));
  assert.equal(await count({ twins: 'separate' }, { awards: awards.slice(1) }), 1);
  assert.equal(await count({ twins: 'separate' }, { awards }), 0);
  for (const postcode of ['38000', ''])
    assert.deepEqual(await resultOf(file(postcode)), ['Association +5000 2024-03-14']);
});

test('many awards of one beneficiary and purpose raise one question', async () => {
  const file = list('', ...Array.from({ length: 1200 }, (_, rank) => `Alpha;Essai;${rank + 1} €;14/03/2024`));
  assert.deepEqual(await resultOf(file), ['? alike']);
  assert.equal((await resultOf(file, { alike: 'separate' })).length, 1200);
});

test('entries are posted by whole awards, and what frees money goes before what may need it', () => {
  const kinds = { a: ['commitment', 'past_payment'], b: ['commitment'], c: ['commitment', 'decommitment'] };
  const batchesOf = (reverses: string | null): string[] => {
    const postings = Object.entries(kinds).flatMap(([awardId, own]) =>
      own.map((kind) => ({ awardId, kind, reverses }) as Posting),
    );
    return entryBatches(postings, 1).map((batch) => batch.map((one) => one.awardId).join(''));
  };
  assert.deepEqual(
    [batchesOf(null), batchesOf('entry')],
    [
      ['cc', 'aa', 'b'],
      ['aa', 'b', 'cc'],
    ],
  );
});

test('the rows without a name or a date, or partly in kind, come in after one question each', async () => {
  const file = list(
    ';Nature;SIRET',
    'Alpha;Essai;5000;;en numéraire;',
    'Bêta;Four;7000;NC;en numéraire;',
    ';Fête;100;14/03/2024;en numéraire;',
    ';Fête;200;14/03/2024;en numéraire;',
    ';Salon;300;14/03/2024;en numéraire;00000010900017',
    'Gamma;Salle;900;14/03/2024;"en numéraire;en nature";',
    'Delta;Salle;800;14/03/2024;en nature;',
  );
  assert.deepEqual(await resultOf(file), ['? blank-day', '? blank-name', '? partly-in-kind']);
  const all = { 'blank-day': 'day', 'blank-name': 'unnamed', 'partly-in-kind': 'cash' };
  assert.deepEqual(await resultOf(file, all), ['? typed-day']);
  assert.deepEqual(await resultOf(file, { ...all, 'typed-day': '31/12/2024' }), [
    'Alpha +5000 2024-12-31',
    'Bêta +7000 2024-12-31',
    'Bénéficiaire +100 2024-03-14',
    'Bénéficiaire +200 2024-03-14',
    'SIREN +300 2024-03-14',
    'Gamma +900 2024-03-14',
  ]);
  assert.deepEqual(
    await resultOf(file, { 'blank-day': 'skip', 'blank-name': 'skip', 'partly-in-kind': 'skip' }),
    [],
  );
  assert.deepEqual(await resultOf(list('', alpha, beta, ';;12000;')), both);
  assert.deepEqual(
    await resultOf(list(';Service', `${alpha};Sport`, ';;1200;;Culture'), { column: 'ignored' }),
    ['? blank-name', '? blank-purpose'],
  );
  const typed = { 'column-of-day': 'ignored', 'blank-day': 'day', 'typed-day': '14/03/2024' };
  assert.deepEqual(await resultOf('Bénéficiaire;Objet;Montant\nAlpha;Essai;5000', typed), [granted]);
});

test('a purpose that is too long for a title is kept whole as the description', async () => {
  const purpose = 'Travaux de la salle des fêtes, '.repeat(10).trim();
  const [award] = (await tried(list('', `Alpha;${purpose};5000;14/03/2024`))).items;
  assert.deepEqual([award.purpose, award.description], [`${purpose.slice(0, 255)}…`, purpose]);
  assert.deepEqual(await resultOf(list('', `Alpha;${purpose.repeat(20)};5000;14/03/2024`)), []);
});
