import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { totalWords } from '#kit/imports/preview-totals.tsx';
import { factFormWords, overviewWords } from '#register/actors/company-facts/messages.ts';
import { caseBytes } from '../../../../test/harness/cases.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../../../../test/harness/import-steps.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { factImportWords } from '../facts.messages.ts';
import { importRefusals, importStepsWords } from '../steps.messages.ts';

async function preview(lead: Visitor, file: string, answers: Record<string, string> = {}): Promise<SeenPage> {
  const columns = file.endsWith('.csv')
    ? sendOwnFile(lead, caseBytes(`amounts/${file}`), file)
    : sendOwnFile(lead, file);
  return checkColumns(lead, await columns, answers);
}

const apply = (lead: Visitor, page: SeenPage): Promise<SeenPage> =>
  lead.send(page.form(factImportWords.apply), {});
const undo = (lead: Visitor, page: SeenPage): Promise<SeenPage> =>
  lead.send(page.form(importStepsWords.undo), {});

/** The preview's first total, in euros. */
function gain(page: SeenPage, column: 'amount' | 'public' = 'amount'): number {
  const text = page.rows(totalWords.caption)[0]?.cell(totalWords[column]).content ?? '';
  return Number(text.replace('−', '-').replace(/[^\d-]/g, ''));
}

/** The public rounds that count. */
async function counted(world: World): Promise<string[]> {
  const { body } = await world.visitor().get('/acteurs/faits-entreprises.csv');
  const rows: Record<string, string>[] = parse(body, { columns: true, bom: true });
  return rows
    .filter((row) => row['counted'] === 'true')
    .map((row) => `${row['actor']} ${row['date']} ${Number(row['value'])} ${row['kind']}`.trim())
    .sort();
}

async function listed(world: World): Promise<unknown[]> {
  return (await storedRows(world, 'register.actor', { state: 'listed' })).map((row) => row['slug']).sort();
}

const first = ['elvadis 2024-12 6400000 series_a', 'fontrelle 2025-05 150000'];

onPeople(
  'two trackers create their companies, and their common round counts once until it is separated',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await apply(lead, await preview(lead, 'rounds-1.csv'));
    assert.deepEqual(await counted(world), first);
    const second = await preview(lead, 'rounds-2.csv');
    second.row(factImportWords.repeats, 'Elvadis');
    assert.equal(gain(second), 2_600_000);
    await apply(lead, second);
    const once = [
      'elvadis 2025-01 6100000 series_a',
      first[1],
      'grivane 2024-06-21 900000 seed',
      'hurlevane 2025-03 2000000 seed',
    ];
    assert.deepEqual(await counted(world), once);

    const form = await lead.follow(await lead.get('/acteurs/faits-entreprises'), overviewWords.separate);
    await lead.send(form.form(factFormWords.save), {});
    assert.deepEqual(await counted(world), [first[0], ...once]);
    const { id } = await storedRow(world, 'register.standing_company_fact', { separate: true });
    const again = await lead.get(`/acteurs/elvadis/faits/nouveau?remplace=${id}`);
    await lead.send(again.form(factFormWords.save), { separate: false });
    assert.equal((await counted(world)).length, once.length);
  },
);

onPeople(
  'undoing a list of rounds removes its companies, once no later import rests on them',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const earlier = await apply(lead, await preview(lead, 'rounds-1.csv'));
    const later = await apply(lead, await preview(lead, 'rounds-2.csv'));
    assert.deepEqual((await undo(lead, earlier)).refusals(importRefusals), { _form: 'DECISIONS_REST_ON_IT' });
    await undo(lead, later);
    assert.deepEqual([await listed(world), await counted(world)], [['elvadis', 'fontrelle'], first]);
    await undo(lead, earlier);
    assert.deepEqual(await listed(world), []);
    await apply(lead, await preview(lead, 'rounds-1.csv'));
    assert.deepEqual(await counted(world), first);
  },
);

onPeople('a confidential round and a team-only company change nothing public', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await apply(lead, await preview(lead, 'rounds-1.csv'));
  const exported = async (): Promise<string[]> => [
    (await world.visitor().get('/acteurs/faits-entreprises.csv')).body,
    (await world.visitor().get('/acteurs/elvadis/faits')).text,
    (await world.visitor().get('/acteurs.csv')).body,
  ];
  const before = await exported();
  const file =
    'Entreprise;Date;Montant;Tour;Confidentiel\nElvadis;15/01/2025;6,1 M€;Série A;oui\nGrivane;2025;1 M€;Seed;non';
  const page = await preview(lead, file);
  assert.deepEqual([gain(page), gain(page, 'public')], [1_000_000, 0]);
  await apply(lead, page);
  assert.deepEqual(await exported(), before);
  assert.ok((await listed(world)).includes('grivane'));
});

onPeople('a listed company gets only what it lacks, until the import is undone', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(
    lead,
    await preview(
      lead,
      'Nom;Ville;Site\nElvadis;;elvadis.example\nGrivane;Nantes;\nFontrelle;;fontrelle.example',
    ),
  );
  const profiles = async (): Promise<string[]> =>
    (await storedRows(world, 'register.actor', { state: 'listed' }))
      .map((row) => `${row['name']} ${row['commune_code']}`)
      .sort();
  const before = await profiles();
  const rows = ['ELVADIS;', 'Grivane;', 'Fontrelle;oui', 'Hurlevane;'].map(
    (start) => `${start};${start === 'Grivane;' ? 'Nantes' : 'Lille'};2025;1 M€;Seed`,
  );
  const file = ['Entreprise;Confidentiel;Ville;Date;Montant;Tour', ...rows].join('\n');
  (await preview(lead, file, { newCompanies: 'team' })).lacks(factImportWords.completed);
  const page = await preview(lead, file, { newCompanies: 'public' });
  const done = await apply(lead, page.shows(factImportWords.completed));
  assert.deepEqual(await profiles(), ['Elvadis 59350', 'Fontrelle null', 'Grivane 44109', 'Hurlevane 59350']);
  await undo(lead, done);
  assert.deepEqual(await profiles(), before);
});

onPeople('a file of months is asked for its year, and so is the next one', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await apply(lead, await preview(lead, 'rounds-month-only.csv', { u2: '6', monthsYear: '2025' }));
  assert.deepEqual(await counted(world), [
    'aiguemont 2025-10 8000000 series_a',
    'grivane 2025-03 1500000 seed',
  ]);
  assert.equal((await preview(lead, 'rounds-month-only.csv')).status, 422);
});

onPeople('a new company gets what the file says of it, unless none is to be created', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const file = [
    'company;description;website;hq;round;amount;date;sectors',
    'Grivane;A platform that helps farmers with their crops.;https://grivane.example;Lyon;Seed;1 M€;2023;FinTech',
    'Grivane;;https://grivane.example;Lyon;Series A;5 M€;2025;FinTech',
    'Hurlevane;;;Nantes;Seed;lots;2025;',
    'Grivane;;https://other-grivane.example;Lille;Seed;2 M€;2024;',
  ].join('\n');
  (await preview(lead, file, { newCompanies: 'no' })).shows(factImportWords.nothing);
  await apply(lead, await preview(lead, file));
  assert.deepEqual([(await listed(world)).length, (await counted(world)).length], [2, 3]);
  const values = await storedRows(world, 'register.standing_value', {
    actor_id: (await storedRow(world, 'register.actor', { slug: 'grivane' }))['id'],
  });
  assert.deepEqual([...new Set(values.map((row) => row['field']))].sort(), [
    'commune',
    'domains',
    'kind',
    'name',
    'summary_en',
    'website',
  ]);
});
