import assert from 'node:assert/strict';
import { test } from 'node:test';
import { standingRefusals } from '#kit/imports/mail-refusals/subscribed-since.ts';
import { noHeader } from '#kit/imports/target.ts';
import { membersTarget } from '#register/community/memberships/import-target.rules.ts';
import { tryFile } from '../../../test/harness/import-file.ts';
import { proposedList } from '../../../test/harness/proposed-list.ts';

async function duesIn(file: string, answers: Record<string, string> = {}): Promise<string> {
  const { open, items } = await tryFile(
    membersTarget,
    `Entreprise;${file}`,
    ({ rows }) => ({
      items: rows.map((row) => `${row.amount('dues')} ${row.cell('year')}`.trim()),
      rows: [],
    }),
    { column: 'ignored', ...answers },
  );
  return [...open, ...items].join();
}

test('a unit or a year is asked about only where it could describe two columns', async () => {
  const cases: readonly (readonly [string, string, Record<string, string>?])[] = [
    ['Fonds levés;Devise;Cotisation\nElvane;1500000;USD;500', 'unit-of'],
    ['Budget;Unité;Cotisation\nElvane;1500;k€;500', 'unit-of'],
    ['CA;Unité;Cotisation\nElvane;1500;k€;500', '50000', { 'unit-of': 'accounts' }],
    ['CA;Unité;Cotisation\nElvane;1500;k€;2', '200000', { 'unit-of': 'all' }],
    ['CA;Unité;Cotisation (€)\nElvane;1500;k€;500', '50000'],
    ['CA;Unité du CA;Cotisation\nElvane;1500;k€;500', '50000'],
    ['CA;Devise;Cotisation\nElvane;1500;EUR;500', '50000'],
    ['Cotisation;Devise\nElvane;500;USD', 'false'],
    ['Exercice;CA;Cotisation\nElvane;2024;150000;500', 'dated-by-year'],
    ['Exercice;CA;Cotisation\nElvane;2024;150000;500', '50000', { 'dated-by-year': 'figures' }],
    ['Exercice;CA;Cotisation\nElvane;2024;150000;500', '50000 2024', { 'dated-by-year': 'both' }],
    ['Exercice;CA;Cotisation 2026\nElvane;2024;150000;500', '50000'],
    ['Exercice;CA 2023;Cotisation\nElvane;2024;150000;500', '50000 2024'],
  ];
  for (const [file, expected, answers] of cases) assert.equal(await duesIn(file, answers), expected, file);
});

test('a first row that is like the others is data', async () => {
  for (const file of [
    '2026,Promotion Envol,Quartzo\n2026,Promotion Envol,Rivelle\n2026,Promotion Envol,Sabliane',
    'Quartzo;Start-up\nRivelle;Start-up\nSabliane;PME',
    'Quartzo;12\nRivelle;40\nSabliane;7',
  ]) {
    const { review, rows } = await proposedList(file);
    assert.equal(review.choices.headerLine, noHeader, file);
    assert.deepEqual(
      rows.map(({ name }) => name),
      ['Quartzo', 'Rivelle', 'Sabliane'],
    );
  }
});

test('a region, a department, a country or a town of the list is no sector', async () => {
  const { review } = await proposedList(`name,city,sectors
Isotane,Rennes,"Logiciel, Bretagne, Ille-et-Vilaine, Rennes"
Jovelis,Chavagne,"Santé, Seine-Maritime, France, Chavagne"
Kervia,Rennes,"Logiciel, Zorglub"`);
  const created = review.unknown.filter(({ suggestion }) => suggestion?.option.startsWith('new:'));
  assert.deepEqual(
    created.map(({ text }) => text),
    ['Zorglub'],
  );
});

test('a dated refusal counts only if it follows the confirmed subscription', async () => {
  const email = 'mia@courrier.example';
  const refusals = ['2025-01-01', '2026-06-01'].map((since) => ({
    email,
    since,
    status: 'objected' as const,
  }));
  const subscribed = async () => new Map([[email, { name: 'Mia', confirmedOn: '2026-01-01' }]]);
  assert.deepEqual(await standingRefusals(refusals, subscribed, () => assert.fail()), refusals.slice(1));
});
