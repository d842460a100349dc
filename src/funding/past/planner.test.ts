import assert from 'node:assert/strict';
import { test } from 'node:test';
import { listFixture, tryFile } from '../../../test/harness/import-file.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { awardsTarget } from './columns.messages.ts';
import { planRows } from './planner.actions.ts';
import { readRows } from './rows.actions.ts';

type Answers = Readonly<Record<string, string>>;

const envelope = { id: 'fund', standing: 'real', closedThrough: null } as Envelope;
const today = '2026-11-23';
const signs = { commitment: '+', decommitment: '-', past_payment: 'paid ', repayment: 'repaid ' };

/** The open questions, else each award with its moves in euros. Every row must be accounted for. */
async function resultOf(file: string, answers?: Answers): Promise<readonly string[]> {
  const funds = (): Map<string, bigint> => new Map([['2020-01-01', 100_000_000n]]);
  const { open, items, rows, review } = await tryFile(
    awardsTarget,
    file.endsWith('.csv') ? listFixture(`awards/${file}`) : file,
    (read) =>
      planRows(readRows(read, 'real', today), read, {
        envelope,
        today,
        room: { available: funds(), credits: funds() },
        awards: [],
        earlier: [],
        ownUnits: new Set(),
      }),
    answers,
  );
  if (open.length > 0) return open.map((name) => `? ${name}`);
  assert.equal(rows.length, review.rows.length);
  return items.map(({ beneficiary, instrument, moves }) =>
    [
      beneficiary.split(' ')[0],
      ...(instrument === 'grant' ? [] : [instrument]),
      ...moves.map(({ kind, cents, day }) => `${signs[kind]}${Number(cents) / 100} ${day}`),
    ].join(' '),
  );
}

const list = (heading: string, ...rows: string[]): string =>
  [`Bénéficiaire;Objet;Montant;Date${heading}`, ...rows].join('\n');
const alpha = 'Alpha;Essai;5000;14/03/2024';
const granted = 'Alpha +5000 2024-03-14';

const cases: readonly (readonly [file: string, result: readonly string[], answers?: Answers])[] = [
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
  ['360giving.csv', ['Larkfield +20000 2024-03-14']],
  ['unseen-outcomes.csv', ['? column']],
  ['unseen-outcomes.csv', ['? value:Feu vert', '? value:Retoqué'], { column: 'status' }],
  [
    'unseen-outcomes.csv',
    ['Ambrelle +15000 2024-03-14'],
    { column: 'status', 'value:Feu vert': 'granted', 'value:Retoqué': 'refused' },
  ],
  ['unseen-two-payments.csv', ['? column', '? column', '? column', '? column']],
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
  [list('', alpha, 'Alpha;Essai;2000;14/09/2024'), [granted, 'Alpha +2000 2024-09-14'], { asks: '' }],
  [list(';Instrument', `${alpha};`), [granted], { asks: '' }],
];

test('a list of awards gives its right result, or a question', async () => {
  const results = [];
  for (const [file, , answers] of cases) results.push([file, await resultOf(file, answers)]);
  assert.deepEqual(
    results,
    cases.map(([file, result]) => [file, result]),
  );
});
