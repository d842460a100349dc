import assert from 'node:assert/strict';
import { test } from 'node:test';
import { tryFile } from '../../../test/harness/import-file.ts';
import { formOf } from '../http/form.ts';
import { questionFault, reportedFaults } from './answers.ts';
import { closedVocabulary } from './target.ts';

const said = (text) => ({ fr: text, en: text });
const target = {
  name: 'gifts',
  label: said('gifts'),
  required: [['name'], ['amount']],
  fillers: ['don'],
  fields: [
    { name: 'name', label: said('name'), headings: ['nom', 'prénom'], holds: 'name' },
    { name: 'email', label: said('email'), holds: 'email' },
    { name: 'amount', label: said('amount'), headings: ['montant'], type: 'amount', mayBeSmall: true },
    { name: 'day', label: said('day'), headings: ['date'], type: 'date' },
    {
      name: 'status',
      label: said('status'),
      decides: true,
      vocabulary: closedVocabulary([{ value: 'in', label: said('in') }], (text) =>
        text === 'Reçu' ? 'in' : undefined,
      ),
    },
  ],
};

function tried(file, answers = {}) {
  const plan = ({ rows, has }) => {
    const kept = rows.filter((row) => !has('status') || row.chosen('status'));
    return {
      items: kept.map((row) =>
        [row.cell('name'), row.amount('amount'), row.date('day')].filter(Boolean).join(' '),
      ),
      rows: kept.map(({ line }) => ({ line, name: '', outcome: 'added', detail: '' })),
    };
  };
  return tryFile(target, file, plan, answers);
}

/** A file, every question that it raises with its answer, and what is then read. */
const cases = [
  ['Prénom;Montant\nMaud;\nLise;20', {}, ['Maud', 'Lise 2000']],
  ['Nom;Montant du don\n;k€\nLise;1,5', {}, ['Lise 150000']],
  [
    'Nom;Bienfaiteur;Montant\nchecked;Lise Orvanne;5\n;Malo Brécourt;6',
    {},
    ['Lise Orvanne 500', 'Malo Brécourt 600'],
  ],
  ['Nom;Obole\nLise;5', { 'column-of-amount': '1' }, ['Lise 500']],
  ['Lise Orvanne;lise@orvanne.example;5', { 'column-of-amount': '2' }, ['Lise Orvanne 500']],
  ['Nom;Montant;Zorg\nLise;5;Blip\nMalo;6;Blop', { column: 'ignored' }, ['Lise 500', 'Malo 600']],
  [
    'Nom;Montant;Zorg\nLise;5;Blip\nMalo;6;',
    { column: 'status', 'value:Blip': 'in', 'value:': '' },
    ['Lise 500'],
  ],
  ['Nom;Montant;Zorg\nLise;5;Reçu\nMalo;6;Reçu ?', { 'value:Reçu ?': '' }, ['Lise 500']],
  ['Nom;Montant;Zorg\nLise;5;0,7\nMalo;6;0,3', { column: 'ignored' }, ['Lise 500', 'Malo 600']],
  ['Nom;Montant;Frais payés\nLise;5;0.00\nMalo;6;0,00 €', {}, ['Lise 500', 'Malo 600']],
  ['Nom;Montant;Résultat\nLise;5;-12 400\nMalo;6;98000', {}, ['Lise 500', 'Malo 600']],
  ['Nom;Montant;Résultat\nLise;5;1\nMalo;6;2', { column: 'ignored' }, ['Lise 500', 'Malo 600']],
  ['Nom;Montant;Ville\nLise;5;Sète\nMalo;6;Mèze', {}, ['Lise 500', 'Malo 600']],
  ['Nom;Montant;Date\nLise;5;03/04/2024', { dates: 'month-first' }, ['Lise 500 2024-03-04']],
  ['Nom;Montant;Date;Vu\nLise;5;03/04/2024;06/25/2024', {}, ['Lise 500 2024-03-04']],
  ['Nom;Montant\nLise;12,500', { decimals: '.' }, ['Lise 1250000']],
  ['Nom;Montant\nLise;12,500', { decimals: ',' }, ['Lise 1250']],
  ['Nom;Montant;Frais\nLise;12,500;1,200.50', {}, ['Lise 1250000']],
];

test('a file is read from its headings and values, and only what is doubtful is asked', async () => {
  for (const [file, answers, expected] of cases) {
    const { open, items } = await tried(file, answers);
    assert.deepEqual([open, items], [[], expected], file);
    for (const key of Object.keys(answers)) {
      const fewer = Object.fromEntries(Object.entries(answers).filter(([name]) => name !== key));
      assert.deepEqual((await tried(file, fewer)).open, [key], file);
    }
  }
});

test('every row is accounted for, with or without a word from the plan', async () => {
  const { rows } = await tried(
    'Nom;Montant;Zorg\nLise;5;Reçu\nNom;Montant;Zorg\nMalo;6;Perdu\nA;1;Reçu;x\nTotal;11;',
    {
      column: 'status',
      'value:Perdu': '',
    },
  );
  assert.deepEqual(
    rows.map(({ line, outcome }) => `${line} ${outcome}`),
    ['2 added', '3 skipped', '4 skipped', '5 skipped', '6 skipped'],
  );
});

test('an open question is a fault only if the form showed it, or for a program', () => {
  const faults = [questionFault('dates'), questionFault('paid'), { field: 'c0', sentence: said('twice') }];
  const reported = (sent) =>
    reportedFaults(faults, formOf(new URLSearchParams(sent))).map(({ field }) => field);
  assert.deepEqual(reported({ shown: '' }), ['c0']);
  assert.deepEqual(reported({ shown: 'year dates' }), ['dates', 'c0']);
  assert.deepEqual(reported({}), ['dates', 'paid', 'c0']);
});
