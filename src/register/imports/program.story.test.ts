import assert from 'node:assert/strict';
import { listedNames } from '../../../test/harness/actor-steps.ts';
import {
  checkColumns,
  confirmImport,
  sendOwnFile,
  settled,
  someSource,
} from '../../../test/harness/import-steps.ts';
import { leadInGrenoble } from '../../../test/harness/list-versions.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';

type Fields = Readonly<Record<string, string>>;

const list = [
  'Nom;Statut;Ville;CA 2024',
  'Alvor;Adhérent;Grenoble;7654001',
  'Brenix;Prospect;Meylan;7654002',
  'Corvane;Adhérent;Eybens;7654003',
  'Dulmen;Adhérent;Xyzzyville;7654004',
].join('\n');
const factsPath = '/acteurs/faits-entreprises/import';

async function published(world: World): Promise<{ names: string[]; amounts: string[] }> {
  const { body } = await world.visitor().get('/acteurs/faits-entreprises.csv');
  const names = (await listedNames(world.visitor())).toSorted();
  return { names, amounts: [...new Set(body.match(/\b7654\d{3}\b/g))] };
}

/** Sends only the columns of the page's form. */
async function postList(lead: Visitor, text: string): Promise<void> {
  const { action, fields } = (await sendOwnFile(lead, text)).form('Aperçu');
  const columns = Object.entries(fields).filter(([name]) => /^c\d+$/.test(name));
  await confirmImport(lead, await lead.navigate(action, new URLSearchParams(columns)));
}

function upload(lead: Visitor, path: string, text: string, fields: Fields): Promise<Response> {
  const body = new FormData();
  for (const [name, value] of Object.entries(fields)) body.append(name, value);
  body.append('files', new Blob([text]), 'liste.csv');
  return lead.raw(path, { method: 'POST', body, headers: { accept: 'application/json' } });
}

async function openQuestions(answer: Response): Promise<string[]> {
  assert.equal(answer.status, 422);
  const { questions } = await answer.json();
  return questions.map(({ field, options }) => `${field}: ${options.map(({ value }) => value).join(' ')}`);
}

for (const [way, importList] of Object.entries({
  'by the page': async (lead: Visitor) =>
    confirmImport(lead, await checkColumns(lead, await sendOwnFile(lead, list))),
  'as a program posts it': (lead: Visitor) => postList(lead, list),
  'by an empty post': async (lead: Visitor) => {
    const { action } = (await sendOwnFile(lead, list)).form('Aperçu');
    const preview = await lead.post(action, {});
    const difference = preview.root.querySelector('[name=difference]')?.getAttribute('value') ?? '';
    await settled(lead, await lead.post(`${preview.path}/application`, { difference }));
  },
}))
  onPeople(`a list imported ${way} publishes no prospect, no unplaced row and no turnover`, async (world) => {
    await importList(await leadInGrenoble(world));
    assert.equal((await storedRows(world, 'register.actor')).length, 4);
    assert.deepEqual(await published(world), { names: ['Alvor', 'Corvane'], amounts: [] });
  });

onPeople('a program’s next version of a list that the team kept private stays private', async (world) => {
  const lead = await leadInGrenoble(world);
  const first = 'Nom;Ville\nAlvor;Grenoble\nBrenix;Meylan';
  await confirmImport(lead, await checkColumns(lead, await sendOwnFile(lead, first), { visibility: 'team' }));
  await postList(lead, `${first}\nCorvane;Eybens`);
  assert.equal((await storedRows(world, 'register.actor')).length, 3);
  assert.deepEqual((await published(world)).names, []);
});

onPeople('a program is told what to answer, and its accounts stay confidential', async (world) => {
  const lead = await leadInGrenoble(world);
  await postList(lead, list);
  const source = { ...someSource, url: '', licence: '' };
  const facts = 'Entreprise;Fait;Date;Valeur\nAlvor;Levée;03/04/2024;7654005\nAlvor;CA;2023;7654006';
  assert.deepEqual(await openQuestions(await upload(lead, factsPath, facts, source)), [
    'dates: day-first month-first',
  ]);
  const answered = await upload(lead, factsPath, facts, { ...source, dates: 'day-first' });
  await lead.post(answered.headers.get('location') ?? '', { act: 'apply' });
  assert.deepEqual((await published(world)).amounts, ['7654005']);

  const dues = await upload(lead, '/territoire/adherents/import', 'Organisation;Cotisation\nAlvor;840', {
    year: '2026',
  });
  assert.deepEqual(await openQuestions(dues), ['paid: yes no']);
});

onPeople('a program answers about a unit without naming the columns', async (world) => {
  const lead = await leadInGrenoble(world);
  await postList(lead, list);
  const rounds =
    'Entreprise;Tour;Date;Montant\nAlvor;Seed;2024;7654,5\nCorvane;Seed;2024;3\nCorvane;Série A;2025;9';
  assert.deepEqual(await openQuestions(await upload(lead, factsPath, rounds, someSource)), ['u3: 0 3 6 9']);
  const filter = { filterColumn: '0', filterValues: 'Alvor' };
  const answered = await upload(lead, factsPath, rounds, { ...someSource, ...filter, u3: '3' });
  await lead.post(answered.headers.get('location') ?? assert.fail(await answered.text()), { act: 'apply' });
  assert.deepEqual((await published(world)).amounts, ['7654500']);
  assert.equal(
    (await storedRows(world, 'register.company_fact')).filter(({ type }) => type === 'round').length,
    1,
  );
});

onPeople(
  'an empty post keeps the private columns that the page suggests, and refuses people',
  async (world) => {
    const lead = await leadInGrenoble(world);
    const { action } = (await sendOwnFile(lead, 'Nom;Ville;Remarque\nAlvor;Grenoble;À rappeler')).form(
      'Aperçu',
    );
    await confirmImport(lead, await lead.post(action, {}));
    await storedRow(world, 'register.own_column', { name_fr: 'Remarque', public: false });
    const people = await sendOwnFile(lead, 'Prénom;Nom;E-mail\nCamille;Durel;camille@exemple.invalid');
    assert.equal((await lead.post(people.path.replace(/\?.*/, ''), {})).status, 422);
  },
);

onPeople('a program’s unanswered doubt about a company is not recorded as a decision', async (world) => {
  const lead = await leadInGrenoble(world);
  await postList(lead, 'Nom;Ville\nGeodavics;Grenoble');
  const rounds =
    'Entreprise;Tour;Date;Montant;Site web\nGeodAlvics;Seed;2024;7654005;https://geodavics.example';
  const answered = await upload(lead, factsPath, rounds, { ...someSource, newCompanies: 'public' });
  await lead.post(answered.headers.get('location') ?? assert.fail(await answered.text()), { act: 'apply' });
  assert.equal((await storedRows(world, 'register.actor')).length, 2);
  assert.deepEqual(await storedRows(world, 'register.pair_decision'), []);
});
