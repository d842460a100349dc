// Territories that are renamed, merged or split, or that move to a site, imported in any order, against totals worked out here.
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { importPath } from '#network/spreadsheet/import.page.ts';
import { allowLoopback, company, order, SimulatedTerritory, startSite } from '../harness/network-site.ts';
import { agreedJobs, importAnswering, programmeIn, valuesOf } from '../harness/office-past.ts';
import { ownProgramme } from '../harness/own-programme.ts';
import { sampleLives } from '../harness/random-life.ts';
import { addPledges } from '../harness/results-steps.ts';
import { onEmpty } from '../harness/world.ts';

/** A label's title, its territory, its first year and its departments. Those of 2014 end in 2019. */
const labels = [
  ['Vercors', 'Cimes', 2014, '38'],
  ['Cimes', 'Cimes', 2019, '38'],
  ['Saône', 'Confluent', 2014, '69'],
  ['Forez', 'Confluent', 2014, '42'],
  ['Confluent', 'Confluent', 2019, '69, 42'],
  ['Léon', 'Léon', 2014, '29'],
  ['Trégor', 'Trégor', 2014, '22'],
  ['Ponant', 'Ponant', 2019, '29, 22'],
  ['Bocage', 'Bocage', 2014, '14, 76'],
  ['Odon', 'Odon', 2019, '14'],
  ['Caux', 'Caux', 2019, '76'],
] as const;

/** The names before 2019, and those after. */
const areas = [
  [['Vercors'], ['Cimes']],
  [['Saône', 'Forez'], ['Confluent']],
  [['Léon', 'Trégor'], ['Ponant']],
  [['Bocage'], ['Odon', 'Caux']],
];

const files = 5;
// From 500, a site's company would count only for its local jobs.
const jobs = fc.integer({ min: 1, max: 499 });
const file = fc.nat(files - 1);
const figure = (min: number, max: number) => fc.record({ year: fc.integer({ min, max }), jobs, file });

const history = fc.record({
  rows: fc.tuple(
    ...labels.map(([, , since]) =>
      fc.record({
        file,
        figures:
          since === 2014
            ? fc.tuple(figure(2014, 2014), figure(2015, 2018))
            : fc.tuple(figure(2020, 2022), figure(2023, 2025)),
      }),
    ),
  ),
  site: fc.record({ name: fc.constantFrom('Cimes', 'Confluent', 'Ponant', 'Odon'), jobs, file }),
  target: jobs,
});

async function importFile(office: Visitor, { rows }, rank: number): Promise<void> {
  const given = labels
    .filter((_, at) => rows[at].file === rank)
    .map(([title, territory, since, departments]) =>
      [
        title,
        territory,
        since === 2014 ? '13/11/2014;14/04/2019' : '15/04/2019;31/12/2035',
        departments,
      ].join(';'),
    );
  if (given.length > 0)
    await importAnswering(
      office,
      '/labels/imports',
      ['Nom;Territoire;Date;Fin;Départements', ...given],
      (name) => (name.startsWith('successors-') ? 'yes' : undefined),
    );
  const declared = labels.flatMap(([title], at) =>
    rows[at].figures.filter((one) => one.file === rank).map((one) => `${title};${one.year};${one.jobs}`),
  );
  if (declared.length > 0)
    await importAnswering(office, importPath, ['Territoire;Année;Emplois', ...declared]);
}

for (const [number, sample] of (await sampleLives(history, 2)).entries())
  onEmpty(`random history ${number + 1}: each area counts once a year, on both pages`, async (world) => {
    allowLoopback(world);
    const office = await (await ownProgramme(world)).person('Bruno', ['programme_office', 'office']);
    const { site, target } = sample;
    const rowOf = (name: string) => sample.rows[labels.findIndex(([title]) => title === name)];
    const slugOfLabel = (name: string): string => `${name.toLowerCase()}-2019`;
    const simulated = new SimulatedTerritory(site.name, [company('Alpha', { jobs: { 2026: site.jobs } })]);
    const { url } = await startSite(() => simulated.files());
    for (let rank = 0; rank < files; rank++) {
      await importFile(office, sample, rank);
      if (rank === Math.max(site.file, rowOf(site.name).file))
        assert.ok('territories' in (await order(world, 'add', url, { label: slugOfLabel(site.name) })));
    }
    const present = areas.flatMap(([, after]) => after);
    for (const name of present)
      await addPledges(world, slugOfLabel(name), [
        { wording: 'Emplois', kind: 'result', due: '2030', jobs: target },
      ]);

    const jobsOf = (names: readonly string[], year: number): number =>
      names.reduce(
        (sum, name) =>
          sum +
          (name === site.name && year === 2026
            ? site.jobs
            : (rowOf(name).figures.findLast((one) => one.year <= year)?.jobs ?? 0)),
        0,
      );
    for (let year = 2014; year <= 2026; year++) {
      const expected = areas.reduce(
        (sum, [before, after]) => sum + (jobsOf(after, year) || jobsOf(before, year)),
        0,
      );
      assert.deepEqual([year, await agreedJobs(world, year)], [year, expected]);
    }
    const { territories } = await programmeIn(world, 2026);
    assert.deepEqual(
      territories.map((one) => one.name.fr),
      present.toSorted(),
    );
    for (const [before, after] of areas)
      for (const name of after) {
        const start = after.length > 1 ? rowOf(name).figures[0].jobs : jobsOf(before, 2014);
        const { jobsTotalChange, jobsTarget } = valuesOf(
          territories.find((one) => one.name.fr === name).figures,
        );
        assert.deepEqual([name, jobsTotalChange, jobsTarget], [name, jobsOf([name], 2025) - start, target]);
      }
  });
