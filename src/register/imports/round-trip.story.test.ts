import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { toCsv } from '#kit/formats/csv.ts';
import { readContacts } from '#register/community/contacts/queries.ts';
import { tableWords } from '#register/team-table/table/messages.ts';
import { checkColumns, confirmImport, judgeList, sendOwnFile } from '../../../test/harness/import-steps.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { summaryWords } from './changes/summary.messages.ts';
import { identityWords } from './identity/messages.ts';
import { remarkWords } from './rows.messages.ts';
import { importStepsWords } from './steps.messages.ts';

type Row = Record<string, string>;
const tableCsv = '/territoire/acteurs.csv';
const bytesOf = async (visitor: Visitor, path: string) =>
  new Uint8Array(await (await visitor.raw(path)).arrayBuffer());
const rowsOf = async (visitor: Visitor, path = tableCsv): Promise<Row[]> =>
  parse(Buffer.from(await bytesOf(visitor, path)), { columns: true, bom: true });
const fileOf = (rows: Row[]) => {
  const head = Object.keys(rows[0] ?? {});
  return toCsv(
    head,
    rows.map((row) => head.map((name) => row[name] ?? '')),
    { raw: true },
  );
};
const edited = (rows: Row[], ...edits: Row[]) => rows.map((row, rank) => ({ ...row, ...edits[rank] }));
const preview = async (lead: Visitor, file: Parameters<typeof sendOwnFile>[1], fields: Row = {}) =>
  checkColumns(lead, await sendOwnFile(lead, file), { kind: 'sme', ...fields });
const changes = (page: SeenPage) =>
  page.root.querySelectorAll('table:has(#changes) tbody tr').map((row) =>
    row
      .querySelectorAll('th, td')
      .map((cell) => cell.text.replace(/\s/g, ' '))
      .join(' / '),
  );
const cells = (rows: Row[], ...names: string[]) =>
  rows.map((row) => names.map((name) => row[name]).join(' / '));
const says = (page: SeenPage, text: string) =>
  assert.ok(page.text.includes(text.replace(/\s/g, ' ')), page.text);

const list = `Nom;Secteur;Ville;CP;Site;Création;Effectif 2025;CA 2025;Cotisation
Algorel;Santé;Sète;34200;www.algorel.example;2016;12;850 000;1200
Bioxane;Énergie | Aquaculture;Valence;26000;http://bioxane.example;04/03/2012;7;;2,5
Cobaltis;Énergie;Mèze;34140;;;;;`;

async function withList(lead: Visitor): Promise<void> {
  const fields = { c8: 'column:number:new', d5: 'day-first' };
  await confirmImport(lead, await preview(lead, list, fields));
}

onPeople('an export that comes back changes its edited cells only, and can be undone', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await withList(lead);
  const first = await rowsOf(lead);
  assert.deepEqual(cells(first, 'Site', 'Effectif 2025', 'Chiffre d’affaires 2025').slice(0, 1), [
    'https://www.algorel.example / 12 / 850000',
  ]);
  for (const path of [tableCsv, '/territoire/acteurs.xlsx', '/en/territoire/acteurs.xlsx', '/acteurs.csv']) {
    const page = await checkColumns(
      lead,
      await sendOwnFile(lead, await bytesOf(lead, path), path.split('/').at(-1)),
    );
    says(page, summaryWords.unedited.fr);
    assert.ok(!page.text.includes(summaryWords.dropped.fr), page.text);
  }

  const colleague = await world.enter('mandate/territory-editor');
  const theirs = edited(first, {}, { Cotisation: '99' }, { Commune: 'Agde', Site: 'cobaltis.example' });
  await confirmImport(colleague, await preview(colleague, fileOf(theirs)));
  const before = await rowsOf(lead);
  const ours = edited(
    first,
    {
      Nom: 'Algorel Santé',
      Domaines: 'Énergie',
      Site: '',
      'Effectif 2025': '15',
      'Chiffre d’affaires 2025': '900000',
      'Fonds levés 2025': '2000000',
      'Fonds levés': '5000',
    },
    { Domaines: 'Drones marins', Commune: 'Nulle part', 'Effectif 2025': '#REF!' },
    { Commune: 'Nîmes', Cotisation: '30' },
  );
  const page = await preview(lead, fileOf([...ours, { Nom: 'Delvora', 'Effectif 2025': '3' }]));
  assert.deepEqual(changes(page), [
    'Algorel Santé / Nom / Algorel / Algorel Santé',
    'Algorel Santé / Domaines / Santé / Énergie',
    `Algorel Santé / Site / https://www.algorel.example / ${summaryWords.cleared.fr}`,
    'Algorel Santé / Chiffre d’affaires 2025 / 850 000 € / 900 000 €',
    'Algorel Santé / Effectif 2025 / 12 / 15',
    `Bioxane / Domaines / ${first[1]?.['Domaines']} / Drones marins`,
    'Cobaltis / Commune / Agde / Nîmes',
    'Algorel Santé / Fonds levés 2025 / – / 2 000 000 €',
    'Cobaltis / Cotisation / – / 30',
  ]);
  for (const code of ['CELL_KEPT', 'CELL_CONFLICT', 'CELL_UNREAD', 'CELL_READ_ONLY'] as const)
    says(page, remarkWords[code].fr);
  const done = await confirmImport(lead, page);
  assert.deepEqual(
    cells(await rowsOf(lead), 'Nom', 'Domaines', 'Commune', 'Site', 'Effectif 2025', 'Cotisation'),
    [
      'Algorel Santé / Énergie / Sète /  / 15 / 1200',
      'Bioxane / Drones marins / Valence (26) / http://bioxane.example / 7 / 99',
      'Cobaltis / Énergie / Nîmes / https://cobaltis.example /  / 30',
      'Delvora /  /  /  / 3 / ',
    ],
  );
  says(await preview(lead, fileOf([...ours, { ...ours[0], Nom: 'Copie' }])), remarkWords.SLUG_REPEATED.fr);
  await lead.submit(done, importStepsWords.undo.fr);
  assert.deepEqual(await rowsOf(lead), before);
});

onPeople('the public CSV can be edited by code or by name, and wins over a later source', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await withList(lead);
  const rows = await rowsOf(world.visitor(), '/acteurs.csv');
  assert.equal(rows[0]?.['row_version'], undefined);
  says(await judgeList(lead, fileOf(rows)), summaryWords.unedited.fr);
  const file = edited(
    rows,
    { domains_fr: 'Énergie', commune: 'Agde' },
    { domains: 'health', commune_code: '34301' },
    { kind: 'startup' },
  );
  const page = await judgeList(lead, fileOf(file));
  says(page, remarkWords.VERSION_MISSING.fr);
  await confirmImport(lead, page);
  const rival = await judgeList(lead, 'Nom;Type;Effectif 2025\nCobaltis;PME;\nAlgorel;;99', {
    source: { title: 'Autre annuaire' },
  });
  says(rival, summaryWords.unseen.fr(2));
  says(rival, remarkWords.FIGURE_BESIDE.fr);
  says(rival, importStepsWords.confirm.fr(0, 2, ['0', '2']));
  assert.deepEqual(changes(rival), []);
  await confirmImport(lead, rival);
  assert.deepEqual(cells(await rowsOf(lead), 'Type d’acteur', 'Domaines', 'Commune'), [
    'PME / Énergie / Agde',
    'PME / Santé / Sète',
    'Start-up / Énergie / Mèze',
  ]);
});

onPeople(
  'next year’s list finds who was renamed or moved, asks when in doubt, and names who left',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const head = 'Nom;Ancien nom;SIREN;Ville;Site\n';
    const old =
      'Algorel;;901979211;Sète;\nBioxane;;;Sète;bioxane.example\nCobaltis;;;Sète;\nDelvora;;;Sète;\nEstavelle Robotique;;;Sète;\nFulmine;;;Sète;';
    await confirmImport(lead, await preview(lead, head + old));
    const next =
      'Nuvelis;;901979211;Sète;\nOrbanis;;;Sète;https://www.bioxane.example\nPalmora;Cobaltis;;Sète;\nDelvora;;;Agde;\nEstavele Robotique;;;Sète;\nQuintalis;;;Sète;';
    const page = await preview(lead, head + next);
    assert.deepEqual(
      changes(page).filter((one) => / \/ (?:Nom|Commune) \//.test(one)),
      [
        'Nuvelis / Nom / Algorel / Nuvelis',
        'Orbanis / Nom / Bioxane / Orbanis',
        'Palmora / Nom / Cobaltis / Palmora',
        'Delvora / Commune / Sète (34301) / Agde (34003)',
      ],
    );
    says(page, identityWords.pair.fr(6, 'Estavele Robotique', 'Estavelle Robotique'));
    const form = page.form(
      `${importStepsWords.confirm.fr(2, 4, ['2', '4'])} ${importStepsWords.beforeTicks.fr}`.replace(
        /\s/g,
        ' ',
      ),
    );
    const done = await lead.post(form.action, { ...form.fields, same: '6', rename: '6' });
    assert.deepEqual(
      done.root.querySelectorAll('[aria-labelledby=left] li').map((one) => one.text),
      ['Fulmine'],
    );
    const archive = done.root.querySelector('[aria-labelledby=left] .button')?.getAttribute('href') ?? '';
    await lead.submit(await lead.get(archive), tableWords.archive.fr);
    assert.deepEqual(cells(await rowsOf(lead), tableWords.id.fr, 'Nom'), [
      'delvora / Delvora',
      'estavelle-robotique / Estavele Robotique',
      'algorel / Nuvelis',
      'bioxane / Orbanis',
      'cobaltis / Palmora',
      'quintalis / Quintalis',
    ]);
  },
);

onPeople('a list’s contact columns become private contacts, which its undo puts back', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const file = (phone: string) =>
    `Entreprise;Nom;Prénom;E-mail;Téléphone\nAlgorel;Fictive;Anne;Anne@algorel.example;${phone}\nBioxane;Fictif;Paul;paul chez bioxane;`;
  const contacts = async () =>
    (await readContacts(world.ctx, 'all')).map((one) => [one.actorName, one.name, one.email, one.phone]);
  const page = await preview(lead, file('01 99 00 00 01'));
  says(page, remarkWords.EMAIL_UNREAD.fr);
  const created = await confirmImport(lead, page);
  const first = [
    ['Algorel', 'Anne Fictive', 'anne@algorel.example', '01 99 00 00 01'],
    ['Bioxane', 'Paul Fictif', null, null],
  ];
  assert.deepEqual(await contacts(), first);
  assert.doesNotMatch((await world.visitor().get('/acteurs/algorel')).text, /Anne Fictive|anne@/);
  says(await preview(lead, await bytesOf(lead, tableCsv)), summaryWords.unedited.fr);
  const updated = await confirmImport(lead, await preview(lead, file('01 99 00 00 02')));
  assert.deepEqual(
    (await contacts()).map((one) => one[3]),
    ['01 99 00 00 02', null],
  );
  await lead.submit(updated, importStepsWords.undo.fr);
  assert.deepEqual(await contacts(), first);
  await lead.submit(created, importStepsWords.undo.fr);
  assert.deepEqual(await contacts(), []);
});
