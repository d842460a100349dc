import assert from 'node:assert/strict';
import { test } from 'node:test';
import { listWords } from '#register/actors/core/messages.ts';
import { remarkWords } from '#register/imports/rows.messages.ts';
import { fundingWords } from '#register/observatory/dashboards/funding.messages.ts';
import { headlineWords, lowerBoundWords } from '#register/public.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { caseBytes } from '../../test/harness/cases.ts';
import { criteriaFields, publishCohort, writeRules } from '../../test/harness/champions-steps.ts';
import { importFacts } from '../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../test/harness/import-steps.ts';
import { draftReport, publishReport, reportCard, reportHeadlines } from '../../test/harness/report-steps.ts';
import { storedRow } from '../../test/harness/stored.ts';
import type { Visitor } from '../../test/harness/visitor.ts';
import { filled } from '../../test/harness/wording.ts';
import { onPeople } from '../../test/harness/world.ts';
import { eventItems } from './content/activity.component.ts';
import { cohortBefore, cohortOfYear } from './content/cohorts.rules.ts';
import { townBars } from './content/map.component.ts';
import { measureNames, measureWords } from './content/messages.ts';
import { editWords } from './editing/messages.ts';

test('a list that is cut ends with a line for the rest', () => {
  const towns = Array.from({ length: 11 }, (_, rank) => ({ name: `Town ${rank}`, count: 2 }));
  const bars = townBars(towns);
  assert.deepEqual([bars.length, bars[8].label.en, bars[8].value], [9, measureWords.otherTowns.en(3), 6]);
  assert.equal(townBars(towns.slice(0, 8)).length, 8);

  const event = { title: 'Forum', startsAt: new Date('2026-03-01'), attended: 5, place: 'Rennes' };
  const events = Array.from({ length: 14 }, () => ({ ...event }));
  const items = eventItems(events);
  assert.deepEqual([items.length, items[12].title.en], [13, measureWords.otherEvents.en(2)]);
  assert.equal(eventItems(events.slice(0, 12)).length, 12);
});

test('a cohort belongs to one year', () => {
  const cohort = (asOf: string, published: string) => ({ asOf, publishedAt: new Date(published) });
  const latest = cohort('2025-12-31', '2026-12-29T10:00:00Z');
  const sameYear = cohort('2025-12-31', '2026-03-01T10:00:00Z');
  const first = cohort('2023-12-31', '2024-02-01T10:00:00Z');
  const years = (cohorts: (typeof first)[], reported = new Map()) =>
    [2027, 2026, 2025, 2024, 2023].map((year) => cohortOfYear(cohorts, year, reported));
  const none = undefined;
  assert.deepEqual(years([latest, sameYear, first]), [none, latest, none, first, none]);
  assert.deepEqual(years([latest], new Map([[latest, 2025]])), [none, none, latest, none, none]);
  const [current, old] = [cohort('2026-12-31', '2026-12-31T10:00:00Z'), cohort('2023-12-31', '2026-12-30')];
  assert.deepEqual(years([current, old, latest]), [none, current, latest, none, old]);
  assert.equal(cohortBefore([latest, sameYear, first], latest), first);
  assert.equal(cohortBefore([latest, sameYear, first], first), undefined);
});

onPeople('the report counts startups as the directory does, and a cohort in one year only', async (world) => {
  world.at('2026-12-31T10:00:00Z');
  const lead = await world.enter('mandate/territory-lead');
  await saveForm(lead, '/territoire/taxonomie/types/nouveau', { nameFr: 'Deeptech', kind: 'startup' });
  const list = 'Nom;Type;Date de création\nAlpha;Deeptech;2010\nBeta;Start-up;2010\nGamma;Start-up;2026\n';
  await confirmImport(lead, await judgeList(lead, list));
  await importFacts(lead, 'Nom;Effectif 2025\nAlpha;40\nBeta;2\n');
  await publishCohort(lead, await writeRules(lead, 'Promotion', criteriaFields('headcount >= 10')));
  const kinds = measureNames.kinds.fr[0];
  const [earlier, report] = [await draftReport(lead, 2025), await draftReport(lead, 2026)];
  (await lead.get('/acteurs?kind=startup')).shows('Alpha', 'Beta', 'Gamma');
  assert.match(reportCard(report, kinds), /Start-up 3 .*dont Deeptech 1 /);
  assert.match(reportCard(earlier, kinds), /Start-up 2 .*Start-up \(1\)/);
  assert.throws(() => reportCard(earlier, 'Champions'));
  assert.doesNotMatch(reportCard(report, 'Champions'), /2025\s*:|recalcul/);

  // Without the published report, the new cohort would take 2026 and send the first one to 2025.
  await publishReport(lead, report);
  await importFacts(lead, 'Nom;Effectif 2026\nBeta;30\n');
  await publishCohort(lead, await writeRules(lead, 'Dernière', criteriaFields('headcount >= 10'), 2026));
  const again = await lead.get('/territoire/rapports/2025');
  assert.equal(again.status, 200);
  assert.throws(() => reportCard(again, 'Champions'));
});

onPeople('a report counts the companies that are active at its date, and states the rest', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const rows = [
    'Alpha;Start-up;2010;',
    'Beta;Start-up;2010;2024',
    'Gamma;Start-up;2026;',
    'Delta;Start-up;2010;2026',
  ];
  const list = `Nom;Type;Date de création;Date de fermeture\n${rows.join('\n')}\nKappa;PME;2010;2020\n`;
  await confirmImport(lead, await judgeList(lead, list));
  const visitor = world.visitor();
  (await visitor.get('/acteurs?kind=startup')).shows('Beta', filled(listWords.inYear, '3', 2026));
  (await visitor.get('/acteurs?q=alpha')).lacks(filled(listWords.inYear, '1', 2026));
  const kinds = measureNames.kinds.fr[0];
  assert.match(reportCard(await draftReport(lead, 2026), kinds), /Start-up 2 .*Start-up \(2\)/);
  assert.match(reportCard(await draftReport(lead, 2025), kinds), /Start-up 2 .*Start-up \(2\)/);
});

onPeople('a bracket meets a threshold, and a year with few answers is not a fall', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const rows = ['Alpha;PME;10-19', 'Beta;PME;5-19', 'Gamma;PME;1-9', 'Delta;PME;900', 'Kappa;PME;100'];
  await confirmImport(lead, await judgeList(lead, `Nom;Type;Effectif 2025\n${rows.join('\n')}\n`));
  await importFacts(lead, 'Nom;Effectif 2026\nKappa;206\n');
  const cohort = await publishCohort(
    lead,
    await writeRules(lead, 'Promotion', criteriaFields('headcount >= 10')),
  );
  assert.partialDeepStrictEqual(await storedRow(world, 'champions.cohort'), { selected: 3, undecided: 1 });
  cohort.shows('Alpha');
  const goal = { titleFr: 'Grandes', target: '3', fact: 'headcount', op: '>=', value: '10', source: 'Plan' };
  await saveForm(lead, '/champions/objectifs/nouveau', { ...goal, startYear: '2024', endYear: '2030' });
  assert.equal((await draftReport(lead, 2026)).root.querySelector('#goals .report-number')?.text, '3');

  const visitor = world.visitor();
  const directory = await visitor.get('/acteurs?headcountMin=10&headcountMax=19');
  directory.shows('Alpha');
  directory.lacks('Beta', 'Gamma', 'Delta');
  const chart = (await visitor.get('/champions')).root.querySelector('.block-bars');
  assert.match(
    chart?.text ?? '',
    new RegExp(`2025 \\S+ 1\\s000\\s*2026 \\S+ ${headlineWords.incomplete.fr} ${lowerBoundWords.atLeast.fr}`),
  );
  assert.match((await visitor.get('/acteurs/tableau?perimetre=annuaire')).body, /block-value">au moins 206/);
});

async function jsonAt(visitor: Visitor, path: string): Promise<unknown> {
  return (await visitor.raw(path)).json();
}

async function homeFigures(visitor: Visitor): Promise<string[]> {
  const { root } = await visitor.get('/');
  return root.querySelectorAll('.territory-figures strong').map((one) => one.text.replace(/\D/g, ''));
}

onPeople('brackets count at their lower end everywhere, until an exact number is known', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  const totalsPath = '/acteurs/chiffres.json?faits=oui';
  await confirmImport(lead, await judgeList(lead, caseBytes('directories/open-bracket.csv')));
  assert.partialDeepStrictEqual(await jsonAt(visitor, totalsPath), {
    totals: { jobs: { atLeast: 1512, exact: null, known: 3, inBrackets: 3 } },
  });
  const preview = await judgeList(lead, caseBytes('directories/exact-after-bracket.csv'));
  const updated = await lead.get(`${preview.path}?voir=updated`);
  updated.shows(remarkWords.FIGURE_ADDED);
  updated.lacks(remarkWords.FIGURE_BESIDE);
  await confirmImport(lead, preview);

  await importFacts(lead, 'Nom;Effectif 2025\nWalgrine;777\n', { confidential: 'yes' });
  assert.partialDeepStrictEqual(await jsonAt(visitor, totalsPath), {
    totals: { jobs: { atLeast: 1524, exact: 23, known: 3, inBrackets: 2 } },
  });
  assert.partialDeepStrictEqual(await jsonAt(visitor, '/.well-known/totem.json'), {
    totals: [{ measure: 'jobs', year: 2025, value: 23, known: 1 }],
    jobsAtLeast: [{ year: 2025, value: 1524, known: 3 }],
  });
  assert.deepEqual(await homeFigures(visitor), ['3', '23'], 'large employers wait for the team');
  await saveForm(lead, '/territoire/decompte/selection/choix?selection=tout', { counting: 'whole' });
  assert.deepEqual(await homeFigures(visitor), ['3', '1524']);
  const report = await draftReport(lead, 2026);
  for (const page of [
    report,
    await visitor.get('/acteurs/tableau'),
    await visitor.get('/acteurs/tableau/effectif'),
  ]) {
    page.shows(`${lowerBoundWords.atLeast.fr} 1 524`);
    page.lacks('777', '1 801');
  }
  assert.doesNotMatch(reportCard(report, measureWords.jobs.fr), /2025 : /);

  await confirmImport(lead, await judgeList(lead, 'Nom;Type\nZéphire;PME\n'));
  await importFacts(lead, 'Nom;Effectif 2025\nXandrive;1200\nZéphire;100\n', { confidential: 'yes' });
  const inAll = reportCard(await draftReport(lead, 2025), measureWords.inAll.fr(measureWords.jobs.fr));
  assert.match(inAll, / 2 100 /);
});

onPeople(
  'a sparse total is no headline, and the report names public rounds and the picked cohort',
  async (world) => {
    world.at('2027-01-15T10:00:00Z');
    const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
    const rows = ['Alpha', 'Beta', 'Gamma', 'Delta', 'Kappa', 'Sigma'].map((name) => `${name};PME\n`);
    await confirmImport(lead, await judgeList(lead, `Nom;Type\n${rows.join('')}`));
    await importFacts(lead, 'Nom;Effectif 2026\nAlpha;40\n');
    const head = 'Entreprise;Date;Montant;Tour\n';
    const rounds = [
      'Alpha;2026-03-20;1 M€;Seed',
      'Beta;2026-04-20;9 M€;Série A',
      'Gamma;2026-05-20;2 M€;Seed',
      'Delta;2027-01-14;5 M€;Seed',
    ];
    await importFacts(lead, head + rounds.join('\n'));
    await importFacts(lead, `${head}Kappa;2026-06-20;70 M€;Série B\n`, { confidential: 'yes' });
    assert.deepEqual(await homeFigures(visitor), ['6', '12']);

    await publishCohort(lead, await writeRules(lead, 'Promotion', criteriaFields('headcount >= 10'), 2026));
    const { slug } = await storedRow(world, 'champions.cohort');
    const report = await draftReport(lead, 2026, { cohort: slug });
    assert.match(reportCard(report, measureNames.cohortNames.fr[0]), /Alpha/);
    assert.ok(!reportHeadlines(report).includes(measureWords.jobs.fr));
    report.notice('info').shows(filled(editWords.sparseHeadlines, measureWords.jobs.fr));
    assert.ok(reportCard(report, measureWords.jobs.fr).includes(' 40 '));
    assert.match(reportCard(report, measureNames.fundsByStage.fr[0]), /Amorçage 3 M€ Série A 9 M€/);
    for (const page of [report, await visitor.get('/acteurs/tableau')]) {
      const largest = page.rows(fundingWords.largest);
      assert.equal(largest.length, 3);
      largest[0].shows('Beta', '9 M€');
      page.lacks('Kappa', 'Série B');
    }
  },
);
