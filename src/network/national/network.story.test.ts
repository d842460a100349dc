import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { lowerBoundWords } from '#register/public.ts';
import {
  allowLoopback,
  company,
  networkJson,
  order,
  SimulatedTerritory,
  startSite,
} from '../../../test/harness/network-site.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty, onPeople, story } from '../../../test/harness/world.ts';
import { loadNetworkExample } from '../example/example.ts';
import { definitionTexts, measureNames, networkWords } from '../model/messages.ts';
import { companyWords, comparisonWords, nationalWords, tableExportNames } from './messages.ts';

onEmpty(
  'a company counts once, unknown is not zero, and the page, the JSON and the CSV agree',
  async (world) => {
    allowLoopback(world);
    const shared = {
      siren: '732829320',
      sectors: ['health'],
      commune: 'Brest',
      raised: { 2025: 300_000_000 },
    };
    const armor = new SimulatedTerritory('Armor', [
      company('Alpha', { ...shared, jobs: { 2024: 50 } }),
      company('Beta', {
        jobs: { 2025: 7 },
        raised: { 2024: 50_000_000, 2025: 100_000_000 },
        sectors: ['energy'],
      }),
      company('Labo', { isCompany: false, jobs: { 2023: 100 }, closedIn: 2024 }),
    ]);
    const iroise = new SimulatedTerritory(
      'Iroise',
      [company('Alpha Ouest', { ...shared, jobs: { 2025: 40 } })],
      '29',
    );
    iroise.outline.indicators.jobs.code = 'emplois-salaries';
    armor.select(['alpha', 'beta']);
    iroise.select(['alpha-ouest']);
    armor.outline.cohorts[0].asOf = '2025-03-01';
    iroise.outline.cohorts[0].asOf = '2023-03-01';
    armor.outline.calls = [{ slug: 'salon', title: { fr: 'Salon', en: 'Show' }, closesOn: '2026-12-01' }];
    const others = ['Léon', 'Trégor', 'Penthièvre'].map(
      (name) => new SimulatedTerritory(name, [company(name)]),
    );
    const sites = await Promise.all([armor, iroise, ...others].map((one) => startSite(() => one.files())));
    assert.doesNotMatch((await world.visitor().get('/champions')).body, /reseau\/champions/);
    for (const { url } of sites) await order(world, 'add', url);

    const network = await networkJson(world);
    assert.partialDeepStrictEqual(network, {
      raisedYear: 2025,
      companiesWithoutSiren: 4,
      totals: {
        companies: { value: 5, territories: 5, duplicates: 1, median: 1 },
        jobs: { value: 47, territories: 2, known: 2, median: 48.5, definitions: ['headcount', 'local_jobs'] },
        raised: { value: 400_000_000, territories: 2 },
        champions: { value: 2 },
      },
      territories: [
        { name: 'Armor', url: sites[0].url, organisations: 3, companies: 2, jobs: 57, stale: false },
        { name: 'Léon', jobs: null, raisedCents: null, champions: null },
      ],
    });
    assert.equal((await networkJson(world, '?annee=2024')).totals.raised.value, 50_000_000);
    assert.equal((await world.visitor().raw('/reseau.json?annee=hier')).status, 400);

    const visitor = world.visitor();
    const page = await visitor.get('/en/reseau');
    page.shows(filled(networkWords.years, 2024, 2025));
    const row = page.row(nationalWords.territories, 'Armor');
    assert.equal(row.link('57'), `${sites[0].url}/en/acteurs/tableau/effectif?annee=2026&derniers=oui`);
    assert.equal(page.link('Show'), `${sites[0].url}/en/places/salon`);
    page.row(nationalWords.territories, 'Léon').cell(measureNames.jobs).is(networkWords.unknown);
    const ascending = await visitor.follow(await visitor.follow(page, measureNames.jobs), measureNames.jobs);
    const names = ascending.root.querySelectorAll('tbody th').map((cell) => cell.text);
    assert.deepEqual(names.slice(0, 2), ['Iroise', 'Armor']);
    const csv = parse(await (await visitor.raw(ascending.link(nationalWords.asCsv))).text(), {
      columns: true,
      bom: true,
    });
    assert.deepEqual(
      csv.map((one) => [one.Territory, one.Jobs]),
      names.map((name, rank) => [name, ['40', '57'][rank] ?? '']),
    );

    page.shows(definitionTexts.territory_jobs, definitionTexts.latest_cohort);

    // A directory and a cohort keep their own years when another is asked for.
    assert.partialDeepStrictEqual((await networkJson(world, '?annee=2024')).totals, {
      companies: { figureYears: { first: 2026, last: 2026 } },
      champions: { figureYears: { first: 2023, last: 2025 } },
    });
    const past = await visitor.get('/reseau?annee=2024');
    past.shows(filled(networkWords.years, 2026, 2026), filled(networkWords.years, 2023, 2025));
    past.row(nationalWords.territories, 'Armor').cell(measureNames.champions).is('2 (2025)');
    const [dated] = parse(await (await visitor.raw('/en/reseau.csv?annee=2024')).text(), {
      columns: true,
      bom: true,
    });
    assert.deepEqual(
      [dated[tableExportNames.companiesYear.en], dated[tableExportNames.championsYear.en]],
      ['2026', '2025'],
    );

    const showcase = await visitor.follow(await visitor.get('/champions'), companyWords.champions);
    assert.match(showcase.root.querySelectorAll('.champion-figures')[1].text, /2024–2025\s*1,5\sM/);
    const searched = await visitor.get('/recherche?q=beta');
    assert.equal(searched.link('Beta'), `${sites[0].url}/acteurs/beta`);
    assert.equal(searched.link(companyWords.allResults), '/reseau?q=beta');

    const found = await visitor.get('/reseau?q=732+829+320');
    found.row(filled(companyWords.resultCount, 1), 'Alpha').shows('Armor', 'Iroise');
    const cards = async (query) =>
      (await visitor.get(`/reseau/champions${query}`)).root.querySelectorAll('h3').map((one) => one.text);
    assert.deepEqual(await cards(''), ['Alpha', 'Beta']);
    assert.deepEqual(await cards('?domain=energy'), ['Beta']);
    assert.deepEqual(await cards(`?commune=Brest&territory=${network.territories[1].id}`), ['Alpha']);

    const bars = (await visitor.get('/labels/reseau/comparaison')).root.querySelectorAll('.block-card');
    const barsOf = (rank) => bars[rank].querySelectorAll('li').map((one) => one.text);
    assert.deepEqual(barsOf(1), ['Armor 57', 'Iroise 40'], 'a territory without jobs has no bar');

    const all = network.territories.map((one) => `avec=${one.id}`).join('&');
    const comparison = await visitor.get(`/labels/reseau/comparaison?${all}`);
    const verdict = (measure) =>
      comparison.row(comparisonWords.comparison, measure).cell(comparisonWords.like);
    verdict(measureNames.companies).is(comparisonWords.alike);
    for (const measure of [measureNames.champions, measureNames.raised])
      verdict(measure).shows(comparisonWords.SOME_UNKNOWN);
    const compared = comparison.row(comparisonWords.comparison, measureNames.jobs);
    compared.cell('Iroise').shows('40');
    Object.assign(iroise.outline, { perimeter: ['29'] });
    await order(world, 'refresh');
    (await visitor.get(`/labels/reseau/comparaison?${all}`))
      .row(comparisonWords.comparison, measureNames.jobs)
      .cell(comparisonWords.like)
      .shows(comparisonWords.PERIMETERS_DIFFER);
  },
);

story('the example shows a fictitious network, which has no address to read', async (world) => {
  await loadNetworkExample(world.ctx);
  assert.equal(await loadNetworkExample(world.ctx), 0);
  const page = await world.visitor().get('/reseau');
  page.shows(nationalWords.fictitious);
  assert.equal(page.root.querySelectorAll('.network-logos img').length, 8);
  const { territories, example } = await networkJson(world);
  assert.deepEqual(
    [example, territories.length, territories.filter((one) => one.url || one.stale)],
    [true, 6, []],
  );
  assert.deepEqual(await order(world, 'refresh'), { territories: [] });
});

onEmpty('brackets count once beside the exact jobs, and a sparse total is no key figure', async (world) => {
  allowLoopback(world);
  const add = async (territory: SimulatedTerritory): Promise<unknown> =>
    order(world, 'add', (await startSite(() => territory.files())).url);
  const alpha = company('Alpha', { siren: '732829320', jobBrackets: { 2025: { low: 250, high: null } } });
  await add(new SimulatedTerritory('Armor', [alpha, company('Beta', { jobs: { 2025: 7 } })]));
  await add(new SimulatedTerritory('Iroise', [alpha]));
  assert.partialDeepStrictEqual(await networkJson(world), {
    totals: { jobs: { value: 7, known: 1 } },
    jobsAtLeast: { value: 257, known: 2, inBrackets: 1, duplicates: 1 },
    territories: [
      { jobs: 7, jobsAtLeast: { value: 257 } },
      { jobs: null, jobsAtLeast: { value: 250 } },
    ],
  });
  const total = `${lowerBoundWords.atLeast.fr} 257`;
  const covered = await world.visitor().get('/reseau');
  assert.ok(covered.root.querySelector('.network-totals').text.includes(total));

  await add(
    new SimulatedTerritory(
      'Léon',
      Array.from({ length: 9 }, (_, rank) => company(`Gamma${rank}`)),
    ),
  );
  const page = await world.visitor().get('/reseau');
  assert.ok(!page.root.querySelector('.network-totals').text.includes(total));
  page.shows(filled(nationalWords.partialTotal, total));
});

onPeople('the office’s list of territories shows the network’s figures', async (world) => {
  allowLoopback(world);
  const armor = new SimulatedTerritory('Armor', [
    company('Alpha', { jobs: { 2025: 57 }, raised: { 2025: 300_000_000 } }),
  ]);
  const { url } = await startSite(() => armor.files());
  await order(world, 'add', url);
  const office = await world.enter('mandate/programme-office');
  const figuresAt = async (path: string) =>
    (await office.get(path)).root.querySelectorAll(`td a[href^="${url}/acteurs"]`).map(String);
  const listed = await figuresAt('/reseau/territoires');
  assert.equal(listed.length, 3);
  assert.deepEqual(listed, await figuresAt('/reseau'));
});
