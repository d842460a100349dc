import assert from 'node:assert/strict';
import { listDuplicates } from '#register/actors/duplicates/pairs.queries.ts';
import { caseBytes } from '../../../../test/harness/cases.ts';
import {
  checkColumns,
  confirmImport,
  judgeList,
  sendOwnFile,
} from '../../../../test/harness/import-steps.ts';
import { mergeProfiles } from '../../../../test/harness/merge-steps.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { countChanges } from '../queries.ts';
import { importStepsWords } from '../steps.messages.ts';

/** `file` is a case's name, or a text. */
async function preview(lead: Visitor, file: string): Promise<SeenPage> {
  const isCase = file.endsWith('.csv');
  const content = isCase ? caseBytes(`directories/${file}`) : file;
  return checkColumns(lead, await sendOwnFile(lead, content, isCase ? file : `liste-${file.length}.csv`));
}

async function importFile(
  lead: Visitor,
  file: string,
  answers: Record<string, string[]> = {},
): Promise<SeenPage> {
  const page = await preview(lead, file);
  const button = page.root.querySelector('form[action$="/application"] button')?.text ?? '';
  return lead.send(page.form(button.replace(/\s+/g, ' ')), answers);
}

async function listed(world: World, ...columns: string[]): Promise<string[]> {
  const actors = await storedRows(world, 'register.actor', { state: 'listed' });
  return actors.map((actor) => columns.map((column) => actor[column]).join(';')).sort();
}

async function inbox(world: World): Promise<string[]> {
  return (await listDuplicates(world.ctx)).byVerdict.open.map(({ a, b }) => `${a.slug} ${b.slug}`);
}

async function assertNothingMore(world: World, lead: Visitor, ...files: string[]): Promise<void> {
  for (const file of files) {
    const id = (await preview(lead, file)).path.split('/').at(-1);
    const rows = await storedRows(world, 'register.import_row', { import_id: id });
    assert.deepEqual(
      rows.filter(({ outcome }) => outcome === 'created' || outcome === 'refused'),
      [],
    );
    assert.ok(rows.length > 0);
  }
}

onPeople('another website is a question; one website or a former name is one company', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await importFile(lead, 'namesake-1.csv');
  const asked = await preview(lead, 'namesake-2.csv');
  const boxes = (name: string) =>
    asked.root.querySelectorAll(`[name=${name}]`).map((box) => box.getAttribute('value'));
  assert.deepEqual([boxes('same'), boxes('apart')], [['2'], ['3']]);
  await confirmImport(lead, asked);
  assert.deepEqual(await listed(world, 'name', 'website', 'summary_fr'), [
    'Bastivel;https://bastivel.invalid;Isolants en chanvre',
    'ORLANTHE;https://paniers-du-coin.invalid;Paniers de légumes livrés à vélo',
    'Orlanthe;https://orlanthe-chain.invalid;Registre distribué pour les fonds',
  ]);
  for (const file of ['next-town-1.csv', 'next-town-2.csv', 'look-alikes.csv']) await importFile(lead, file);
  await importFile(lead, 'Nom;Création\nDervanne;2012');
  assert.deepEqual((await listed(world, 'name', 'other_names')).slice(1, -2), [
    'Calmorin;',
    'Ecliria;Dervanne',
    'Farnibel;',
    'Farnidel;',
  ]);
  assert.deepEqual(await inbox(world), ['orlanthe orlanthe-2']);
  await assertNothingMore(world, lead, 'namesake-2.csv', 'next-town-1.csv', 'next-town-2.csv');
  await mergeProfiles(lead, ['orlanthe', 'orlanthe-2'], 'Orlanthe');
  await assertNothingMore(world, lead, 'namesake-2.csv');
});

onPeople('answers hold when the files come again, and are undone with the import', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const first = 'Nom;Commune\nOrvalys;Sète\nTalvenor;Sète\nBrémontel;Sète';
  const second =
    'Entreprise;Ville;Résumé\nOrvalys;Sète;Blanchisserie\nTalvenor;Agde;Capteurs\nBrémontel;Agde;Voiles';
  await importFile(lead, first);
  const done = await importFile(lead, second, { apart: ['2'], same: ['3'] });
  assert.deepEqual(await listed(world, 'slug', 'summary_fr'), [
    'bremontel-2;Voiles',
    'bremontel;',
    'orvalys-2;Blanchisserie',
    'orvalys;',
    'talvenor;Capteurs',
  ]);
  assert.deepEqual(await inbox(world), ['bremontel bremontel-2']);
  await assertNothingMore(world, lead, first, second);
  await lead.send(done.form(importStepsWords.undo), {});
  assert.deepEqual(await listed(world, 'slug', 'summary_fr'), ['bremontel;', 'orvalys;', 'talvenor;']);
});

onPeople('rows of one file are compared, and many doubts are accepted by their reason', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const twice = Array.from({ length: 30 }, (_, at) => `Zelvo${at};;Sète\nZelvo${at};;Agde`);
  const file = ['Nom;Site;Commune', 'ORVALYS;;', 'Orvalys;a.example;', 'Orvalys;b.example;', ...twice].join(
    '\n',
  );
  await importFile(lead, file, { sameAll: ['OTHER_TOWN'] });
  const actors = await listed(world, 'name', 'website');
  assert.deepEqual(
    [actors.length, ...actors.slice(0, 2)],
    [32, 'Orvalys;https://a.example', 'Orvalys;https://b.example'],
  );
  await assertNothingMore(world, lead, file);
});

onPeople('a better-written name replaces capitals, whichever source is the latest', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const rows = [
    'ORVALYS;a.example',
    'Orvalys;',
    'ORVALYS SAS;http://a.example',
    'Orvalys SAS;linkedin.com/company/a',
  ];
  for (const [at, row] of rows.entries()) {
    const source = { title: row, readOn: `2026-11-0${[2, 1, 3, 4][at]}` };
    await confirmImport(lead, await judgeList(lead, `Nom;Site\n${row}`, { source }));
    const expected = { name: at === 0 ? 'ORVALYS' : 'Orvalys', website: 'https://a.example' };
    assert.partialDeepStrictEqual(await storedRow(world, 'register.actor'), expected);
  }
  assert.deepEqual(await storedRows(world, 'register.former_name'), []);
});

onPeople(
  'a second list keeps the spelling of websites, asks about a former name and counts what it replaces',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const first = [
      'Nom;Site;Effectif 2025',
      'Orvalys SAS;https://www.orvalys.example;20 à 49',
      'Talvenor;https://talvenor.example;',
      'Talvenor;http://www.talvenor.example/?lang=fr;',
      'Estialab;http://estialab.example;',
      'Dervanne;dervanne.example;',
    ];
    await importFile(lead, first.join('\n'));
    const second = [
      'Nom;Anciennement;Site;Effectif 2025',
      'Orvalys;;ORVALYS.EXAMPLE;12',
      'Talvenor;;talvenor.example?zorg=1;',
      'Estialab;;https://estialab.example;',
      'Ecliria;Dervanne;ecliria.example;',
    ].join('\n');
    const page = await preview(lead, second);
    const before = page.root
      .querySelectorAll('[aria-labelledby=changes] tbody tr')
      .map((row) => row.querySelectorAll('bdi')[2]?.text);
    assert.deepEqual(before.sort(), ['20 à 49', 'Orvalys SAS', 'http://estialab.example']);
    assert.equal((await countChanges(world.ctx, page.path.split('/').at(-1) ?? '')).get('shown'), 3);
    assert.equal(page.root.querySelector('[name=same]')?.getAttribute('value'), '5');
    await importFile(lead, second, { same: ['5'] });
    assert.deepEqual(await listed(world, 'name', 'website'), [
      'Ecliria;https://ecliria.example',
      'Estialab;https://estialab.example',
      'Orvalys;https://www.orvalys.example',
      'Talvenor;https://talvenor.example',
    ]);
  },
);
