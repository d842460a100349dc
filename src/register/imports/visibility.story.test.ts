import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { toCsv } from '#kit/formats/csv.ts';
import { visibilities } from '#register/actors/core/visibility.rules.ts';
import { readContacts } from '#register/community/contacts/queries.ts';
import { listedNames, saveForm } from '../../../test/harness/actor-steps.ts';
import { airtableExport, airtableWithProspects } from '../../../test/harness/airtable-export.ts';
import { caseBytes } from '../../../test/harness/cases.ts';
import { importFacts, sendFacts } from '../../../test/harness/fact-steps.ts';
import { beginImport, checkColumns, confirmImport, sendOwnFile } from '../../../test/harness/import-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import { rowsOf, save } from '../../../test/harness/table-steps.ts';
import type { SeenPage } from '../../../test/harness/visitor.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { factImportWords } from './facts.messages.ts';
import { remarkWords } from './rows.messages.ts';
import { importStepsWords } from './steps.messages.ts';
import { publicationWords } from './visibility/messages.ts';

const fieldsOf = (page) => page.form('Aperçu').fields;
const valueQuestions = (page) =>
  [...new Set(page.root.querySelectorAll('[name^=visibility-]').map((one) => one.getAttribute('name')))].map(
    (name) => [name, ['public', 'team'].find((answer) => answer === fieldsOf(page)[name])],
  );
const sentenceOf = (page) => page.root.querySelector('#publication')?.text ?? '';
const importOwn = async (lead, text, fields = {}, name = 'liste.csv') =>
  confirmImport(lead, await checkColumns(lead, await sendOwnFile(lead, text, name), fields));

async function publicTurnovers(world) {
  const { body } = await world.visitor().get('/acteurs/faits-entreprises.csv');
  return (body.match(/\b7654\d{3}\b/g) ?? []).filter((one, at, all) => all.indexOf(one) === at).sort();
}

onPeople('an Airtable export imported as proposed publishes no prospect and no turnover', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const proposed = await sendOwnFile(
    lead,
    airtableExport(airtableWithProspects, 8),
    'Entreprises-Grid view.csv',
  );
  assert.partialDeepStrictEqual(fieldsOf(proposed), {
    ...Object.fromEntries(airtableWithProspects.map(([, field], index) => [`c${index}`, field])),
    visibility: 'column-1',
    accounts: 'confidential',
  });
  assert.equal((await checkColumns(lead, proposed)).status, 422, '« En veille » waits for an answer');
  const [dormant] = valueQuestions(proposed).at(-1);
  const preview = await checkColumns(lead, proposed, { [dormant]: 'team' });
  const [published = '', kept = ''] = sentenceOf(preview).split(';');
  for (const part of [publicationWords.organisations.fr(4), 'Effectif 2025'])
    assert.ok(published.includes(part), published);
  for (const part of [publicationWords.organisations.fr(4), 'CA 2025']) assert.ok(kept.includes(part), kept);
  assert.ok(kept.includes('Entreprises-Grid view.csv'), kept);
  await confirmImport(lead, preview);

  const visitor = world.visitor();
  assert.deepEqual((await listedNames(visitor)).sort(), ['Brémolys', 'Dolvalys', 'Orvalys', 'Sivralys']);
  const hidden = /Talvelys|Cimélys|Kavelys|Morvalys|7\D{0,6}654|7[,.]65? ?M/;
  for (const path of [
    '/',
    '/acteurs',
    '/acteurs.csv',
    '/acteurs/orvalys',
    '/acteurs/orvalys.json',
    '/acteurs/orvalys/chiffres',
    '/acteurs/orvalys/faits',
    '/acteurs/chiffres.csv',
    '/acteurs/chiffres.json',
    '/acteurs/faits-entreprises.csv',
    '/acteurs/tableau',
    '/acteurs/tableau.csv',
    '/api/v1/actors',
    '/api/v1/facts',
    '/sitemap.xml',
  ]) {
    const page = await visitor.get(path);
    assert.equal(page.status, 200, path);
    const text = page.body.startsWith('<!') ? page.text : page.body.replace(/[\da-f-]{32,}/g, '');
    assert.doesNotMatch(text, hidden, path);
  }
  assert.equal((await visitor.get('/acteurs/talvelys')).status, 404);
  assert.match((await visitor.get('/acteurs/orvalys/chiffres')).text, /10 emplois/);
  const rows = await rowsOf(lead);
  assert.equal(rows.filter((row) => Object.values(row.cells).some((cell) => /7\s654/.test(cell))).length, 8);
  const padlocks = (await lead.get('/territoire/acteurs')).root.querySelectorAll('.list-name .padlock');
  assert.deepEqual(
    padlocks.map((one) => one.attributes['aria-label']),
    Array(4).fill(visibilities.team.fr),
  );

  await saveForm(lead, '/territoire/adherents/nouvelle', { organisation: 'Orvalys' });
  const exported = parse((await lead.get('/territoire/acteurs.csv')).body, {
    columns: true,
    bom: true,
    delimiter: [',', ';'],
  });
  const head = Object.keys(exported[0]);
  const dues = head.find((one) => /^Cotisation \d{4}$/.test(one)) ?? assert.fail(String(head));
  const reimport = async (edits) => {
    const lines = exported.map((row) => Object.values({ ...row, ...edits[row.Nom] }));
    return checkColumns(lead, await sendOwnFile(lead, toCsv(head, lines, { raw: true }), 'export.csv'));
  };
  const unpublished = await reimport({ Orvalys: { [dues]: '300' }, Talvelys: { Site: 'neuf.example' } });
  assert.equal(unpublished.root.querySelectorAll('table:has(#changes) tbody tr').length, 2);
  assert.equal(sentenceOf(unpublished), `${publicationWords.nothing.fr}.`);
  assert.doesNotMatch(
    unpublished.root.querySelector('.import-notes')?.text ?? '',
    /Cotisation|Paiement|Visibilité/,
  );
  const opened = await reimport({
    Orvalys: { Site: 'neuf.example', 'Effectif 2025': '99' },
    Talvelys: { 'Visibilité de la fiche': 'Publique' },
  });
  assert.deepEqual(sentenceOf(opened).match(/(?<=«\s).*?(?=\s»)/g), ['Site', 'Effectif 2025']);
  assert.ok(sentenceOf(opened).includes(publicationWords.madePublic.fr(1)));
});

onPeople(
  'a file’s organisations are public or team-only as answered, and a doubtful status is asked about',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const names = async () => (await listedNames(world.visitor())).sort();
    const preview = await checkColumns(lead, await sendOwnFile(lead, 'Nom;Site\nOrvalys;orvalys.example'), {
      visibility: 'team',
    });
    assert.ok(sentenceOf(preview).startsWith(publicationWords.nothing.fr));
    const applied = await confirmImport(lead, preview);
    assert.deepEqual(await names(), []);
    await lead.submit(applied, importStepsWords.undo.fr);
    await importOwn(lead, 'Nom;Site\nOrvalys;orvalys.example');
    assert.deepEqual(await names(), ['Orvalys']);

    const unknown = await sendOwnFile(
      lead,
      'Nom;Statut\nTalvenor;Tiède\nKavetel;Signé\nOrvalys;Tiède',
      'suivi.csv',
    );
    assert.equal((await checkColumns(lead, unknown)).status, 422);
    const values = await checkColumns(lead, unknown, { visibility: 'column-1' });
    const asked = valueQuestions(values);
    assert.deepEqual(
      asked.map(([, answer]) => answer),
      [undefined, undefined],
    );
    const answered = await checkColumns(lead, values, { [asked[0][0]]: 'team', [asked[1][0]]: 'public' });
    assert.ok(answered.text.includes(remarkWords.STAYS_PUBLIC.fr));
    await confirmImport(lead, answered);
    assert.deepEqual(await names(), ['Kavetel', 'Orvalys']);

    await importOwn(lead, 'Nom,Prospect\nHubragen,x\nEstiavia,', {}, 'cases.csv');
    await importOwn(lead, 'Nom,Statut\nFulmitek,SAS\nNuvelab,SARL', {}, 'formes.csv');
    assert.deepEqual(await names(), ['Estiavia', 'Fulmitek', 'Kavetel', 'Nuvelab', 'Orvalys']);
  },
);

onPeople(
  'accounts are public for a public source or on request, and no import publishes a confidential one',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const list = (name, amount) => `Nom;Statut;Site;CA 2024\n${name};Prospect;${name}.example;${amount}`;
    await importOwn(
      lead,
      list('Orvalys', 7654001),
      { visibility: 'public', accounts: 'public' },
      'programme.csv',
    );
    const cited = await beginImport(lead, 'Nom;Site;CA 2024\nTalvenor;talvenor.example;7654002');
    assert.partialDeepStrictEqual(fieldsOf(cited), { accounts: 'public', visibility: 'public' });
    await confirmImport(lead, await checkColumns(lead, cited));
    await importOwn(lead, list('Kavetel', 7654003), { visibility: 'public' });
    await importOwn(lead, list('Kavetel', 7654003), { accounts: 'public' }, 'programme.csv');
    const update = await sendOwnFile(lead, 'Nom;Site;Effectif 2022\nKavetel;kavetel.example;5', 'suite.csv');
    const named = sentenceOf(await checkColumns(lead, update)).match(/(?<=«\s).*?(?=\s»)/g);
    assert.deepEqual(named, ['Effectif 2022', 'suite.csv']);
    assert.deepEqual(await publicTurnovers(world), ['7654001', '7654002']);

    const facts = async (text, fields) => {
      const preview = await sendFacts(lead, text, fields);
      await lead.submit(preview, factImportWords.apply.fr);
      return sentenceOf(preview);
    };
    const own = { url: '', licence: '' };
    const sentence = await facts('Entreprise;CA 2023;CA 2024;Effectif 2023\nOrvalys;7654004;7654001;12', own);
    assert.match(sentence, /effectif.*;.*chiffre d’affaires/);
    await facts(
      'Entreprise;Fait;Date;Valeur;Confidentiel\nOrvalys;CA;2020;7654007;non\nOrvalys;CA;2019;7654008;',
      own,
    );
    await facts('Entreprise;CA 2022\nOrvalys;7654005', {});
    await facts('Entreprise;CA 2021\nOrvalys;7654006', { ...own, accounts: 'public' });
    assert.deepEqual(await publicTurnovers(world), ['7654001', '7654002', '7654005', '7654006', '7654007']);
  },
);

onPeople(
  'a CRM’s owner is no contact, its towns are read, and Notion’s linked records are links',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await importOwn(lead, caseBytes('companies/actors/pipedrive-organisations.csv'));
    const actors = await storedRows(world, 'register.actor');
    assert.deepEqual(actors.map((one) => one['commune']).sort(), [
      'Bernin',
      'Grenoble',
      'Meylan',
      'Échirolles',
    ]);
    assert.equal((await listedNames(world.visitor())).includes('Brécourt Optique'), false);
    const unseen =
      'Nom;Parrain;Ancrage;CP\nFonds Belledonne;Camille Durel;Bernin;38190\nKavetel;Hugo Marval;Crolles;38920';
    const proposed = await sendOwnFile(lead, unseen, 'autre.csv');
    assert.partialDeepStrictEqual(fieldsOf(proposed), { c1: 'column:text:new', c2: 'commune' });
    await confirmImport(lead, await checkColumns(lead, proposed));
    assert.deepEqual(await readContacts(world.ctx, 'all'), []);

    await importOwn(lead, caseBytes('companies/actors/notion-linked-records.csv'), {}, 'notion.csv');
    assert.deepEqual(
      (await storedRows(world, 'register.relation')).map((one) => one['type']),
      ['member_of'],
    );
  },
);

onPeople('what the team hid or archived stays so when an undone import is made again', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const list = 'Nom;Type;Incubateur\nAlvea;Start-up;Couvarium\nBorel;Start-up;Nidalys\nCirra;Start-up;';
  const names = async (): Promise<string[]> => (await listedNames(world.visitor())).sort();
  const undo = (done: SeenPage): Promise<SeenPage> => lead.submit(done, importStepsWords.undo.fr);
  await undo(await importOwn(lead, list, { visibility: 'team' }));
  const first = await importOwn(lead, list);
  assert.deepEqual(await names(), ['Alvea', 'Borel', 'Cirra', 'Couvarium', 'Nidalys']);
  for (const name of ['Alvea', 'Nidalys'])
    await save(lead, [(await rowsOf(lead, `q=${name}`))[0], { visibility: visibilities.team.fr }]);
  await lead.post('/acteurs/cirra/archiver', { reason: 'Erreur' });
  await undo(first);
  // The history of changes is deleted after some months.
  await sqlOn(world, 'delete from register.change');

  const preview = await checkColumns(lead, await sendOwnFile(lead, list));
  assert.ok(sentenceOf(preview).split(';')[1]?.includes(publicationWords.organisations.fr(1)));
  const second = await confirmImport(lead, preview);
  assert.deepEqual(await names(), ['Borel']);
  await undo(second);
  const rounds = ['Alvea', 'Borel', 'Cirra'].map((name) => `${name};Levée;2024;2000000`);
  await importFacts(lead, ['Entreprise;Fait;Date;Valeur', ...rounds].join('\n'), { newCompanies: 'public' });
  assert.deepEqual(await names(), ['Borel']);
  await storedRow(world, 'register.actor', { slug: 'alvea', state: 'listed', visibility: 'team' });
});
