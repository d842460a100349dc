import assert from 'node:assert/strict';
import { readConfidentiality } from '#register/actors/company-facts/facts.queries.ts';
import { factFormWords } from '#register/actors/company-facts/messages.ts';
import { figureFormWords } from '#register/actors/figures/messages.ts';
import { panelWords } from '#register/directory/panel/messages.ts';
import { answerWords } from '#register/for-companies/survey/messages.ts';
import { dashboardWords } from '#register/observatory/dashboards/messages.ts';
import { registerYear } from '#register/observatory/dashboards/year.queries.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { addFact } from '../../../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { lastEntry, storedRow } from '../../../../test/harness/stored.ts';
import { answerSurvey, createSurvey, downloadLinks } from '../../../../test/harness/survey-steps.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { selectedFigureRefusals, selectedFigureWords } from './visibility/figures.messages.ts';

const list =
  'Nom;Site;Effectif 2025;CA 2025\nOrvalys;orvalys.example;12;7654001\nTalvenor;talvenor.example;30;7654002';

/** The amounts of these tests that a reader finds on an organisation's pages and in the open data. */
async function amountsSeen(reader) {
  const texts = [];
  for (const path of [
    'orvalys',
    'orvalys/chiffres',
    'orvalys/faits',
    'chiffres.csv',
    'faits-entreprises.csv',
  ]) {
    const page = await reader.get(`/acteurs/${path}`);
    assert.equal(page.status, 200, path);
    texts.push(page.text.replace(/(?<=\d)\s(?=\d{3}\b)/g, ''));
  }
  return [...new Set(texts.join(' ').match(/(?<=7654)\d{3}\b/g))].map(Number).sort();
}

async function selectionForm(lead, count = 2) {
  const keys = (await rowsOf(lead)).slice(0, count).map((row) => row.key);
  return lead.get(`/territoire/acteurs/selection/chiffres?ligne=${keys.join('_')}`);
}

async function choose(lead, answers, count = 2) {
  return lead.send((await selectionForm(lead, count)).form(selectedFigureWords.save), answers);
}

async function audiences(lead) {
  const { columns } = JSON.parse((await lead.get('/territoire/acteurs/lignes.json')).body);
  return Object.fromEntries(columns.map(({ head, audience }) => [head, audience]));
}

onPeople('figures imported earlier become confidential or public for a selection', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const visitor = world.visitor();
  await confirmImport(lead, await judgeList(lead, list));
  await addFact(lead, 'orvalys', 'turnover', { date: '2024', value: '7654003' });
  await addFact(lead, 'orvalys', 'round', { date: '2024', value: '7654004', parties: 'Talvenor' });
  assert.deepEqual(await amountsSeen(visitor), [1, 2, 3, 4]);
  const turnover = 'Chiffre d’affaires 2025';
  assert.partialDeepStrictEqual(await audiences(lead), { Nom: 'public', [turnover]: 'public' });
  assert.ok(Object.values(await audiences(lead)).includes('team'));

  await lead.post('/donnees/registre', {});
  (await selectionForm(lead)).shows(selectedFigureWords.versions.fr('1'));
  await choose(lead, {}, 1);
  assert.deepEqual(await amountsSeen(visitor), [2, 4]);
  assert.partialDeepStrictEqual(await lastEntry(world), {
    event: 'figures.made_confidential',
    role: 'territory_lead',
  });
  assert.equal((await audiences(lead))[turnover], 'mixed');
  const [first, second] = await rowsOf(lead);
  assert.deepEqual([first?.confidential?.includes('turnover_2025'), second?.confidential], [true, undefined]);
  const { root } = await lead.get(`/territoire/acteurs?fiche=${first?.key}`);
  const marked = root.querySelectorAll('.list tbody tr').filter((row) => row.querySelector('td .padlock'));
  assert.deepEqual(
    marked.map((row) => row.querySelector('th a')?.text),
    ['Orvalys'],
  );
  const inPanel = root
    .querySelectorAll('.record-value')
    .filter((one) => one.text.includes(panelWords.confidential.fr));
  assert.deepEqual(
    inPanel.map((one) => one.text.includes(turnover)),
    [true],
  );
  const dashboard = await visitor.get('/acteurs/tableau');
  const counts = dashboard.root.querySelectorAll('[aria-labelledby=by-year] [aria-current] td').slice(0, 2);
  assert.equal(dashboard.root.querySelector('[aria-labelledby=year] .figure-number').text, '2');
  assert.deepEqual(
    counts.map((one) => one.text),
    [dashboardWords.countUnknown.fr, dashboardWords.countUnknown.fr],
  );
  await choose(lead, { figures: ['accounts', 'funding'] });
  assert.deepEqual(await amountsSeen(visitor), []);
  assert.equal((await audiences(lead))[turnover], 'team');
  assert.deepEqual(await amountsSeen(lead), [1, 3]);
  assert.equal((await readConfidentiality(world.ctx)).size, 2);
  const { totals } = await registerYear(world.ctx, 2025);
  assert.equal(totals.find(({ type }) => type === 'turnover')?.confidential.length, 2);
  assert.deepEqual((await choose(lead, {})).refusals(selectedFigureRefusals), { _form: 'NOTHING_TO_CHANGE' });
  assert.deepEqual((await choose(lead, { figures: [] })).refusals(selectedFigureRefusals), {
    figures: 'GROUP_MISSING',
  });

  await choose(lead, { visibility: 'public', figures: ['accounts', 'funding'], year: '2024' });
  assert.deepEqual(await amountsSeen(visitor), [3, 4]);
  (await visitor.get('/acteurs/orvalys/faits')).shows('Talvenor');
  await choose(lead, { visibility: 'public' });
  assert.deepEqual(await amountsSeen(visitor), [1, 2, 3, 4]);

  await choose(lead, { figures: ['headcount'] });
  const edited = await save(lead, [(await rowsOf(lead))[0], { headcount_2025: '4321' }]);
  assert.deepEqual(edited.rows[0]?.row?.confidential, ['headcount_2025']);
  assert.equal(
    (await storedRow(world, 'register.company_fact', { type: 'headcount' }))['confidential'],
    true,
  );
});

onPeople('the team cannot publish what a company answered in confidence', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, 'Nom\nOrvalys'));
  await saveForm(lead, '/acteurs/orvalys/contacts/nouveau', { email: 'a@exemple.invalid' });
  const survey = await createSurvey(lead, { year: '2025', closesOn: '2027-02-28' });
  const [link = ''] = (
    await downloadLinks(lead, '/territoire/acteurs/selection/enquete?selection=tout')
  ).values();
  await answerSurvey(world.visitor(), link, { turnover: '7654001' });
  await lead.submit(await lead.get(`${survey}/reponses/decision?selection=tout`), answerWords.accept.fr);
  assert.deepEqual(await amountsSeen(lead), [1]);
  const refused = await choose(lead, { visibility: 'public' });
  assert.deepEqual(refused.refusals(selectedFigureRefusals), { _form: 'NOTHING_TO_CHANGE' });
  assert.deepEqual(await amountsSeen(world.visitor()), []);
});

onPeople(
  'forms propose confidential accounts, and only the team sees what was withdrawn or replaced',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const visitor = world.visitor();
    await confirmImport(lead, await judgeList(lead, list));
    const path = '/acteurs/orvalys/chiffres';
    const figure = (period, value) => ({ indicator: 'chiffre-d-affaires', period, value });
    const idOf = async (cents) =>
      (await storedRow(world, 'register.actor_figure', { amount_cents: cents }))['id'];
    const formOf = async (query = '') =>
      (await lead.get(`${path}/nouveau${query}`)).form(figureFormWords.save);
    await lead.send(await formOf(), figure('2023', '7654003'));
    await lead.post(`${path}/nouveau`, figure('2020', '7654009'));
    await lead.post(`${path}/nouveau`, { ...figure('2022', '7654004'), visibility: 'public' });
    await lead.post(`${path}/nouveau`, { ...figure('2023', '7654005'), replaces: await idOf(765400300) });
    const factForm = (await lead.get('/acteurs/orvalys/faits/nouveau?type=turnover')).form(
      factFormWords.save,
    );
    await lead.send(factForm, { date: '2021', value: '7654006' });
    assert.deepEqual(await amountsSeen(visitor), [1, 2, 4]);

    await lead.send(await formOf(`?remplace=${await idOf(765400400)}`), { value: '7654007' });
    assert.deepEqual(await amountsSeen(visitor), [1, 2, 7]);
    await lead.send(await formOf(`?remplace=${await idOf(765400700)}`), {
      value: '7654008',
      visibility: 'confidential',
    });
    await lead.post(`${path}/${await idOf(765400800)}/retrait`, {});
    await lead.post(`${path}/${await idOf(765400100)}/retrait`, {});
    assert.deepEqual(await amountsSeen(visitor), [2]);
    assert.deepEqual(await amountsSeen(lead), [1, 2, 3, 4, 5, 6, 7, 8, 9]);

    await save(lead, [(await rowsOf(lead))[0], { website: 'neuf.example' }]);
    const other = await territoryLead(world, 'Ailleurs', 'lead@ailleurs.example');
    for (const reader of [visitor, other])
      for (const page of ['/acteurs/orvalys', '/acteurs/orvalys/valeurs', path]) {
        const seen = await reader.get(page);
        assert.equal(seen.status, 200);
        assert.doesNotMatch(seen.text, /orvalys\.example|7 654/, page);
      }
    assert.match((await lead.get('/acteurs/orvalys/valeurs')).text, /orvalys\.example/);
  },
);
