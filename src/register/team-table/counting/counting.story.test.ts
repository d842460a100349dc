import assert from 'node:assert/strict';
import { companiesWithConfidentialFacts } from '#register/actors/company-facts/facts.queries.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import { ownPageWords } from '#register/for-companies/own-page/messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { companyWithManager } from '../../../../test/harness/company-steps.ts';
import { addFact } from '../../../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { ownPage } from '../../../../test/harness/publishing-steps.ts';
import { draftReport, publishReport, reportCard } from '../../../../test/harness/report-steps.ts';
import { save } from '../../../../test/harness/table-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { countDoubts } from './doubts.queries.ts';
import { countingFormPath, doubtsPath } from './list.page.tsx';
import { countingRefusals, countingWords } from './messages.ts';
import { countingRows } from './queries.ts';

const members = [
  ['Arvelune', 'sme', 'Grenoble', '20'],
  ['Belcadre', 'startup', '', '12'],
  ['Dorsavel', 'sme', 'Lyon', '200'],
  ['Hexomond', 'large_company', 'Grenoble', '10001+'],
  ['Trois Cimes', 'academic', 'Grenoble', '600'],
];

async function leadOfGrenoble(world) {
  const lead = await world.enter('mandate/territory-lead');
  await saveForm(lead, '/territoire/perimetre/modifier', { perimeter: '200040715' });
  await save(
    lead,
    ...members.map(([name, kind, commune, staff]) => [null, { name, kind, commune, headcount_2025: staff }]),
  );
  return lead;
}

async function totals(world) {
  const { jobs, territory } = JSON.parse(
    (await world.visitor().get('/acteurs/chiffres.json?faits=oui')).body,
  ).totals;
  assert.equal(jobs.atLeast, 10_833, 'the released total is still the whole directory’s');
  return [territory.companies, territory.jobs.minimum, await countDoubts(world.ctx, '2026-11-23')];
}

async function change(lead, name, { jobs, ...answers }) {
  const form = (await lead.get(`${countingFormPath}?q=${name}&selection=tout`)).form(countingWords.save);
  const box = Object.keys(form.fields).find((one) => one.startsWith('jobs-'));
  return lead.send(form, { ...answers, ...(jobs !== undefined && { [box]: jobs }) });
}

onPeople('the team settles a large employer and an unknown town, and corrects itself', async (world) => {
  const lead = await leadOfGrenoble(world);
  assert.deepEqual(await totals(world), [3, 32, 2]);
  assert.ok((await lead.get('/mon-espace')).root.querySelector('main a[href*="/decompte?"]'));
  const task = await lead.get(doubtsPath);
  task.shows('Hexomond', 'Belcadre');
  task.lacks('Arvelune', 'Trois Cimes');
  const single = await lead.follow(task, `${countingWords.edit.fr}, Hexomond`);
  single.form(countingWords.save);
  single.lacks('Belcadre');
  await change(lead, 'Hexomond', {});
  assert.deepEqual(await totals(world), [3, 32, 2], 'the form sent as proposed changes nothing');

  const refusals = async (name, answers) =>
    Object.values((await change(lead, name, answers)).refusals(countingRefusals));
  assert.equal((await change(lead, 'Hexomond', { jobs: 'beaucoup' })).status, 422);
  assert.equal((await change(lead, 'Hexomond', { jobs: '30', year: '2031' })).status, 422);
  assert.deepEqual(await refusals('Dorsavel', { jobs: '30' }), ['JOBS_NOT_COUNTED']);
  assert.deepEqual(await refusals('Arvelune', { jobs: '2000' }), ['JOBS_ABOVE_HEADCOUNT']);

  await change(lead, 'Hexomond', { jobs: '3 000' });
  await change(lead, 'Hexomond', { jobs: '300' });
  await change(lead, 'Belcadre', { commune: 'Lille' });
  await change(lead, 'Dorsavel', { counting: 'local_site', jobs: '7' });
  assert.deepEqual(await totals(world), [3, 327, 0]);
  await change(lead, 'Hexomond', { jobs: '' });
  assert.deepEqual(await totals(world), [3, 27, 1]);
});

onPeople('members elsewhere stay listed, and are neither counted nor featured', async (world) => {
  const lead = await leadOfGrenoble(world);
  await addFact(lead, 'dorsavel', 'round', { date: '2026', value: '300 M€' });
  await addFact(lead, 'arvelune', 'round', { date: '2026', value: '2 M€' });
  const visitor = world.visitor();
  (await visitor.get('/acteurs')).shows('Dorsavel');
  for (const path of ['/', '/acteurs/tableau'])
    (await visitor.get(path)).shows(territoryWords.withoutLarge.fr(1));
  for (const path of ['/', '/acteurs?local=yes', '/acteurs/tableau']) {
    const page = await visitor.get(path);
    page.shows('Arvelune');
    page.lacks('Dorsavel');
  }
  const jobs = await visitor.get('/acteurs/tableau/effectif?perimetre=territoire');
  assert.deepEqual(
    jobs.root
      .querySelectorAll('[data-reason]')
      .map((one) => [one.getAttribute('data-reason'), one.querySelector('a').text]),
    [
      ['outside', 'Dorsavel'],
      ['large', 'Hexomond'],
      ['not_company', 'Trois Cimes'],
    ],
  );
  const file = async (query: string): Promise<string> =>
    (await visitor.get(`/acteurs/tableau.csv${query}`)).body;
  assert.match(await file('?perimetre=annuaire'), /,10833,/);
  assert.equal(await file(''), await file('?perimetre=territoire'));
});

onPeople('a report is not compared with one that counted another perimeter', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const rows = [
    ['Arvelune', 'Grenoble', 20],
    ['Belcadre', 'Meylan', 12],
    ['Dorsavel', 'Lyon', 200],
  ];
  await save(
    lead,
    ...rows.map(([name, commune, staff]) => [
      null,
      { name, kind: 'sme', commune, headcount_2025: String(staff), headcount_2026: String(staff + 1) },
    ]),
  );
  await publishReport(lead, await draftReport(lead, 2025));
  await saveForm(lead, '/territoire/perimetre/modifier', { perimeter: '200040715' });
  const card = reportCard(await draftReport(lead, 2026), 'Emplois');
  assert.match(card, /\b34\b.*\b32\b/);
  assert.doesNotMatch(card, /232/);
  assert.match(reportCard(await lead.get('/rapports-annuels/2025'), 'Emplois'), /232/);
});

onPeople('a total raised to date ranks a company on the home page', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(
    lead,
    await judgeList(lead, 'Nom;Type;Total levé\nArvelune;PME;\nBelcadre;PME;30 M€\n'),
  );
  await addFact(lead, 'arvelune', 'round', { date: '2026', value: '2 M€' });
  const { root } = await world.visitor().get('/');
  assert.deepEqual(
    root.querySelectorAll('.home-companies h3').map((one) => one.text),
    ['Belcadre', 'Arvelune'],
  );
  const funding = await world.visitor().get('/acteurs/belcadre/faits');
  assert.equal(funding.root.querySelector('.facts dd').text.replace(/\D/g, ''), '30000000');
});

onPeople('local jobs are hidden and published with the company’s headcounts', async (world) => {
  const { team, manager, slug } = await companyWithManager(world, { name: 'Bolide' });
  const choose = async (headcount: string): Promise<unknown> =>
    manager.send((await manager.get(ownPage)).form(ownPageWords.save), { headcount });
  const isPublic = async (jobs: string): Promise<boolean[]> => [
    (await world.visitor().get(`/acteurs/${slug}`)).text.includes(jobs),
    (await world.visitor().get('/acteurs/chiffres.csv')).body.split(/[;,]/).includes(jobs),
  ];
  await change(team, 'Bolide', { jobs: '159' });
  assert.deepEqual(await isPublic('159'), [true, true]);
  (await manager.get(ownPage)).shows('159');
  await choose('confidential');
  assert.deepEqual(await isPublic('159'), [false, false]);
  await change(team, 'Bolide', { jobs: '171', year: '2025' });
  assert.deepEqual(await isPublic('171'), [false, false]);
  (await team.get('/territoire/decompte')).shows(countingWords.hidesStaff, '159');
  await choose('public');
  assert.deepEqual(await isPublic('159'), [true, true]);
});

onPeople(
  'the task counts the doubts that its list shows, whatever the kind, town and size',
  async (world) => {
    const lead = await leadOfGrenoble(world);
    const rows = ['sme', 'large_company', 'academic'].flatMap((kind) =>
      ['Grenoble', 'Lyon', ''].flatMap((commune) =>
        ['', '499', '500', '250-999', 'plus de 499', '1k+'].map((staff) => ({
          kind,
          commune,
          headcount_2025: staff,
        })),
      ),
    );
    await save(lead, ...rows.map((row, at) => [null, { name: `Fictive ${at}`, ...row }]));
    const counts = async () => [
      await countDoubts(world.ctx, '2026-11-23'),
      (await countingRows(world.ctx, '2026-11-23')).filter((row) => row.doubt).length,
    ];
    assert.deepEqual(await counts(), [23, 23]);
    await addFact(lead, 'arvelune', 'headcount', { date: '2020', value: '800' });
    await addFact(lead, 'fictive-0', 'headcount', { date: '2020', value: '800', confidential: 'yes' });
    assert.deepEqual(await counts(), [24, 24]);
    const companies = await companiesWithConfidentialFacts({ db: world.ctx.db.withTables() });
    assert.equal(companies.find((one) => one.slug === 'fictive-0')?.facts.headcount[0]?.confidential, true);
    await saveForm(lead, '/territoire/perimetre/modifier', { perimeter: '69' });
    assert.deepEqual(await counts(), [22, 22]);
  },
);
