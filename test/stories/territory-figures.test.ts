// Every page and file that gives a territory's companies, jobs or funds gives the number of a separate model.

import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { registerCountWords } from '#label/candidature/dossier/figures/messages.ts';
import { saveForm } from '../harness/actor-steps.ts';
import {
  anyChoice,
  anyTown,
  expectedFigures,
  isActive,
  isLocalCompany,
  listedTwice,
  nameOf,
  perimeterCode,
  someOrganisations,
} from '../harness/counting-model.ts';
import { enterOrganisations, setMerged } from '../harness/counting-steps.ts';
import { figureGrid, figureOptions } from '../harness/figure-steps.ts';
import { sampleLives } from '../harness/random-life.ts';
import { draftReport } from '../harness/report-steps.ts';
import { rowsOf, save } from '../harness/table-steps.ts';
import { openDraft, territoryLead } from '../harness/territories.ts';
import { story } from '../harness/world.ts';

const site = '/territoires/alpes';
const thisYear = 2026;

function numberIn(text) {
  const digits = /\d[\d\s]*/.exec(text ?? '')?.[0];
  return digits ? Number(digits.replace(/\s/g, '')) : null;
}

async function openTerritory(world, organisations) {
  const lead = await territoryLead(world, 'Alpes', 'alpes@example.org');
  await enterOrganisations(lead, organisations);
  return { lead, visitor: world.visitor(), file: await openDraft(lead, 'Alpes', perimeterCode) };
}

async function inDossier({ lead, file }, key) {
  const options = figureOptions(await figureGrid(lead, file), key);
  return numberIn(options.find(({ text }) => text.endsWith(registerCountWords.title.fr))?.text);
}

async function onHomePage({ visitor }, code) {
  const link = (await visitor.get(site)).root.querySelector(`.territory-figures a[href*="/${code}"]`);
  return { value: numberIn(link?.querySelector('strong').text), path: link?.getAttribute('href') };
}

async function checkYear({ lead, visitor }, organisations, year) {
  const expected = Object.values(expectedFigures(organisations, year));
  const dashboard = await visitor.get(`${site}/acteurs/tableau?annee=${year}`);
  const links = ['entreprises-du-territoire', 'effectif', 'fonds-leves'].map((code) =>
    dashboard.root.querySelector(`[aria-labelledby=key-figures] a[href*="/${code}"]`),
  );
  const shown = links.map((link) => numberIn(link.closest('.figure')?.querySelector('.figure-number').text));
  assert.deepEqual(shown, expected, `dashboard, ${year}`);

  const lists = [];
  for (const link of links) {
    const list = await visitor.get(link.getAttribute('href'));
    const rows = list.root.querySelector('#behind')?.closest('table').querySelectorAll('tbody tr') ?? [];
    lists.push(rows.map((row) => numberIn(row.querySelector('td').text)));
  }
  const sum = (values) => values.reduce((a, b) => a + b, 0);
  assert.deepEqual(
    [lists[0].length, sum(lists[1]) || null, sum(lists[2]) / 1e6 || null],
    expected,
    `lists, ${year}`,
  );

  const file = await visitor.get(dashboard.root.querySelector('a[href*="tableau.csv"]').getAttribute('href'));
  const rows = parse(file.body, { columns: true, bom: true }).filter((row) => row.year === String(year));
  const cell = (key) => numberIn(rows.find((row) => row.measure === key || row.value_code === key)?.number);
  assert.deepEqual(
    [cell('territory_companies'), cell('territory_jobs'), cell('fonds-leves') / 1e6 || null],
    expected,
    `CSV, ${year}`,
  );

  const report = await lead.get(`/territoire/rapports/${year}`);
  const printed = [/^Entreprises?$/, /^Emplois$/, /^Fonds levés$/].map((label) => {
    const items = report.root.querySelectorAll('.report-figures > li');
    const item = items.find((one) => label.test(one.querySelector('.report-label').text));
    return numberIn(item?.querySelector('.report-number').text);
  });
  assert.deepEqual(printed, expected, `report, ${year}`);
}

async function checkToday(territory, organisations) {
  const { companies, jobs } = expectedFigures(organisations, thisYear);
  const millionsIn = (year) => expectedFigures(organisations, Number(year)).millions;
  assert.deepEqual(
    [await inDossier(territory, 'entreprises'), await inDossier(territory, 'emplois')],
    [companies, jobs],
    'dossier',
  );

  assert.equal((await onHomePage(territory, 'entreprises-du-territoire')).value, companies);
  const headline = await onHomePage(territory, 'effectif');
  const funds = await onHomePage(territory, 'fonds-leves');
  // A total that covers too few companies is no headline.
  if (headline.path) assert.equal(headline.value, jobs);
  if (funds.path) assert.equal(funds.value, millionsIn(/annee=(\d+)/.exec(funds.path)[1]));

  const press = await territory.visitor.get(`${site}/territoire/presse`);
  const blocks = press.root.querySelectorAll('main h4, main dd').map((one) => one.text);
  const quoted = (heading) =>
    blocks.includes(heading) ? numberIn(blocks[blocks.indexOf(heading) + 1]) : null;
  assert.deepEqual(
    [quoted('Entreprises'), quoted('Emplois'), quoted('Fonds levés') / 1e6 || null],
    [companies, jobs, funds.value],
    'press kit',
  );

  const data = JSON.parse((await territory.visitor.get(`${site}/acteurs/chiffres.json?faits=oui`)).body)
    .totals.territory;
  assert.deepEqual([data.companies, data.jobs.minimum], [companies, jobs], 'open data');
  for (const year of [2023, 2024, 2025, 2026])
    assert.equal(data.raised.find((one) => one.year === year)?.amountCents / 1e8 || null, millionsIn(year));
}

/** Moves, closures and choices in the table, then local jobs from the team's task. */
async function applyChanges({ lead }, organisations, changes) {
  const rows = await rowsOf(lead);
  const rowOf = ({ name }) => rows.find((row) => row.cells.name === name);
  for (const [rank, { choice, town, closed }] of changes.entries()) {
    const one = organisations[rank];
    Object.assign(one, { choice, town: town ?? one.town, closed: one.closed || closed });
  }
  await save(
    lead,
    ...organisations.map((one) => [
      { ...rowOf(one), cells: {} },
      { counting: one.choice, commune: one.town, active_until: one.closed },
    ]),
  );
  for (const [rank, { local }] of changes.entries()) {
    const one = organisations[rank];
    if (!local || !isLocalCompany(one) || !isActive(one, thisYear)) continue;
    const { key } = rowOf(one);
    await saveForm(lead, `/territoire/decompte/selection/choix?ligne=${key}`, {
      [`jobs-${key}`]: String(local.low),
      year: String(local.year),
    });
    // Hiding a year's headcount hides every count of staff for that year.
    const isHidden = one.staff.some((each) => each.isHidden && each.year === local.year);
    one.localJobs = [{ ...local, high: local.low, isHidden }];
  }
}

story('thirty companies give the same jobs in a dossier and on the home page', async (world) => {
  // Ten have only an older figure.
  const organisations = Array.from({ length: 30 }, (_, rank) => ({
    ...{ name: nameOf(rank), kind: 'sme', town: 'Grenoble', choice: '', founded: '', closed: '' },
    staff: [{ year: rank < 10 ? 2023 : 2025, low: 50, high: 50 }],
    localJobs: [],
    rounds: [],
  }));
  const territory = await openTerritory(world, organisations);
  const { jobs } = expectedFigures(organisations, thisYear);
  assert.deepEqual(
    { dossier: await inDossier(territory, 'emplois'), home: (await onHomePage(territory, 'effectif')).value },
    { dossier: jobs, home: jobs },
  );
});

const size = 20;
const change = fc.record({
  choice: anyChoice,
  town: fc.option(anyTown, { freq: 2 }),
  closed: fc.constantFrom('', '', '', '', '', '', '2026'),
  local: fc.option(fc.record({ year: fc.constantFrom(2025, 2026), low: fc.integer({ min: 1, max: 300 }) }), {
    freq: 2,
  }),
});
const life = fc.tuple(someOrganisations(size), fc.array(change, { minLength: size, maxLength: size }));

for (const [rank, [sample, changes]] of (await sampleLives(life, 2)).entries())
  story(`random territory ${rank + 1} has the model's figures everywhere`, async (world) => {
    const organisations = [...structuredClone(sample), ...listedTwice()];
    const territory = await openTerritory(world, organisations);
    const years = [thisYear - 1, thisYear];
    for (const year of years) await draftReport(territory.lead, year);
    const check = async (counted) => {
      await checkToday(territory, counted);
      for (const year of years) await checkYear(territory, counted, year);
    };
    await setMerged(territory.lead, true, rank % 2 === 0);
    await check(organisations.slice(0, -1));
    await setMerged(territory.lead, false, rank % 2 === 0);
    await applyChanges(territory, organisations, changes);
    await check(organisations);
  });
