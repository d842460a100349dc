// An office with imported labels, spreadsheets, a hosted territory and one on its own site, over two New Years, against a separate model.

import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { yearWords } from '#network/members/years.messages.ts';
import { yearsToPublishAgain } from '#network/members/years.queries.ts';
import { yearsPath } from '#network/members/years.rules.ts';
import { definitionTexts } from '#network/model/messages.ts';
import { nationalWords } from '#network/national/messages.ts';
import { issueCredentials } from '#proof/credentials/actions.ts';
import { saveForm } from '../harness/actor-steps.ts';
import { expectedFigures, listedTwice, someOrganisations } from '../harness/counting-model.ts';
import { enterOrganisations, setMerged } from '../harness/counting-steps.ts';
import { addFact } from '../harness/fact-steps.ts';
import { LabelLife } from '../harness/label-life.ts';
import { networkJson, order } from '../harness/network-site.ts';
import { importDeclared, importLabels, programmeIn, valuesOf } from '../harness/office-past.ts';
import { sqlOn } from '../harness/other-file.ts';
import { ownProgramme } from '../harness/own-programme.ts';
import { followOfficeAt } from '../harness/own-site-steps.ts';
import { sampleLives } from '../harness/random-life.ts';
import { rowsOf, save } from '../harness/table-steps.ts';
import { night, serve, withOtherSite } from '../harness/two-sites.ts';
import { takeWay, waysOn } from '../harness/ways-forward.ts';
import { onEmpty, onPeople } from '../harness/world.ts';

const size = 7;
const labels = [
  'Armor Numérique;2024;2025;22',
  'Armor Numérique;01/01/2026;2035;22',
  'Iroise Numérique;2025;2035;29',
  'Causses;2014;2018;48',
  'French Tech Causses;2019;2035;48',
];
const days = ['2026-12-01', '2027-03-01', '2027-09-01', '2028-03-01'];

const change = fc.record({
  kind: fc.constantFrom('count', 'count', 'late', 'late', 'late', 'hide', 'archive', 'move', 'exclude'),
  rank: fc.nat(size - 1),
  value: fc.integer({ min: 1, max: 400 }),
});
const times = (count, one) => fc.array(one, { minLength: count, maxLength: count });
const life = fc.record({
  labels: fc.shuffledSubarray(labels, { minLength: labels.length }),
  isSpreadsheetFirst: fc.boolean(),
  directories: times(2, someOrganisations(size)),
  changes: times(days.length, times(2, times(4, change))),
  keepsFirst: fc.boolean(),
  // Whether the company that is listed twice is merged, on each day. One territory always merges after New Year, then separates.
  merged: fc.tuple(fc.constant([false, true, false, true]), times(days.length, fc.boolean())),
  removed: fc.constantFrom('Armor', 'Iroise', 'Causses'),
});

/** Enters that year's headcount, corrects it, or makes it confidential. */
async function setStaff({ world, lead }, one, year, value) {
  const [slug, known] = [one.name.toLowerCase(), one.staff.find((figure) => figure.year === year)];
  if (known?.isHidden || (!known && value === null)) return;
  if (!known) {
    (await addFact(lead, slug, 'headcount', { date: String(year), value: String(value) })).withStatus(200);
    one.staff.push({ year, low: value, high: value });
    return;
  }
  const [{ id }] = await sqlOn(
    world,
    `select f.id from register.standing_company_fact as f join register.actor as a on a.id = f.actor_id
    where a.slug = $1 and f.type = 'headcount' and f.date = $2`,
    [slug, String(year)],
  );
  const answers = value === null ? { confidential: 'yes' } : { value: String(value) };
  (await saveForm(lead, `/acteurs/${slug}/faits/nouveau?remplace=${id}`, answers)).withStatus(200);
  Object.assign(known, value === null ? { isHidden: true } : { low: value, high: value });
}

async function applyChange(territory, { kind, rank, value }, year) {
  const { lead, organisations } = territory;
  const one = organisations[rank];
  if (one.isArchived) return;
  if (kind === 'count') return setStaff(territory, one, year, value);
  if (kind === 'late' || kind === 'hide')
    return setStaff(territory, one, Math.max(2026, year - 1), kind === 'hide' ? null : value);
  if (kind === 'archive') {
    const path = `/acteurs/${one.name.toLowerCase()}/archiver`;
    one.isArchived = true;
    return (
      await takeWay(
        lead,
        waysOn(await lead.get(path)).find((way) => way.path.endsWith(path)),
        {},
      )
    ).withStatus(200);
  }
  if (kind === 'exclude') one.choice = 'no';
  else if (one.town) one.town = one.town === 'Lyon' ? 'Meylan' : 'Lyon';
  const row = (await rowsOf(lead)).find(({ cells }) => cells.name === one.name);
  await save(lead, [row, { counting: one.choice, commune: one.town }]);
}

async function merge({ lead, organisations }, isMerged, { keepsFirst }) {
  const duplicate = organisations.at(-1);
  if (isMerged !== Boolean(duplicate.isMerged)) await setMerged(lead, isMerged, keepsFirst);
  duplicate.isMerged = isMerged;
}

/** A year keeps who counted, then their figures. Each copy knows its original, which may be hidden later. */
class Model {
  years = new Map();
  declared = { 2014: 4000 };
  territories;

  constructor(territories) {
    this.territories = territories;
  }

  present() {
    const listed = ({ organisations }) =>
      organisations.filter((one) => !one.isArchived).map((original) => ({ ...original, original }));
    return { directories: this.territories.map(listed), declared: this.declared, versions: 0 };
  }

  close(year, { isCorrection = false } = {}) {
    const kept = this.years.get(year);
    for (const one of kept.directories.flat()) {
      one.staff = one.original.staff.map((original) => ({ ...original, original }));
      one.isMerged = one.original.isMerged;
      if (isCorrection) one.choice = one.original.choice;
    }
    Object.assign(kept, { declared: { ...this.declared }, versions: kept.versions + 1 });
  }

  expected(year) {
    const { directories, declared, versions } = this.years.get(year) ?? this.present();
    const shown = (one) => ({ ...one, staff: one.staff.filter((figure) => !figure.original?.isHidden) });
    const counts = (one) => !(versions > 0 ? one : one.original).isMerged;
    const [Armor, Iroise] = directories.map((all) => expectedFigures(all.filter(counts).map(shown), year));
    const Causses = {
      jobs: Object.entries(declared).findLast(([of]) => Number(of) <= year)[1],
      companies: 0,
    };
    return { rows: { Armor, Iroise, Causses }, versions };
  }
}

const jobsIn = (figures) =>
  Object.entries(valuesOf(figures)).filter(([key]) => /^(jobs|companies)(?!Counted)/.test(key));

async function checkYear(world, model, year, ownPages) {
  const file = await programmeIn(world, year);
  const { rows, versions } = model.expected(year);
  const rowOf = (name) => file.territories.find((one) => one.name.fr.includes(name));
  assert.deepEqual([file.territories.length, file.status?.versions.length ?? 0], [3, versions]);
  for (const [name, { jobs, companies }] of Object.entries(rows)) {
    const values = valuesOf(rowOf(name).figures);
    assert.deepEqual(
      [year, name, values['jobsCounted'] ?? values['jobsDeclared'] ?? 0, values['companiesCounted'] ?? 0],
      [year, name, jobs ?? 0, companies],
    );
  }
  assert.equal(valuesOf(rowOf('Causses').figures)['jobsBaseline'], 4000);
  const jobsTotal = Object.values(rows).reduce((sum, one) => sum + (one.jobs ?? 0), 0);
  assert.partialDeepStrictEqual(valuesOf(file.total), { jobsTotal, jobsDeclared: rows.Causses.jobs });
  if (!file.status) assert.equal((await networkJson(world)).territoryTotals.jobs.value, jobsTotal);
  for (const { name, world: site, path } of ownPages) {
    const own = await (
      await site.visitor().raw(`${path}/territoire/resultats?annee=${year}&format=json`)
    ).json();
    assert.deepEqual(
      [name, own.status, jobsIn(own.figures)],
      [name, file.status, jobsIn(rowOf(name).figures)],
    );
  }
}

async function openNetwork(world, home, sample) {
  const programmes = [await ownProgramme(home), await ownProgramme(world)];
  const territories = [
    { name: 'Armor', world: home, path: '' },
    { name: 'Iroise', world, path: '/territoires/iroise' },
  ].map((one, rank) => ({
    ...one,
    lead: null,
    organisations: [...sample.directories[rank], ...listedTwice()].map((each) => ({
      ...each,
      rounds: [],
      staff: each.staff.filter(({ year }) => year < 2026),
    })),
  }));
  const signIn = async (day) => {
    for (const [rank, one] of territories.entries())
      one.lead = await programmes[rank].person(`Anne ${day}`, ['territory_lead', one.name.toLowerCase()]);
    return programmes[1].person(`Bruno ${day}`, ['programme_office', 'office']);
  };
  const office = await signIn('');
  const imports = [
    () => importLabels(office, sample.labels),
    () => importDeclared(office, ['Causses;2014;4000']),
  ];
  for (const step of sample.isSpreadsheetFirst ? imports.reverse() : imports) await step();
  for (const territory of territories) {
    await enterOrganisations(territory.lead, territory.organisations);
    for (const [rank, one] of territory.organisations.slice(2, -1).entries())
      await setStaff(territory, one, 2026, 20 + rank);
  }
  const [site, officeSite] = [await serve(home), await serve(world)];
  await issueCredentials(world.ctx, world.parts.publicUrl);
  await order(world, 'add', site.url, { label: 'armor-numerique-2026' });
  await followOfficeAt(territories[0].lead, officeSite.url);
  return { territories, signIn };
}

for (const [number, sample] of (await sampleLives(life, 1)).entries())
  onEmpty(`random office ${number + 1}: rows add up, both sites agree, and past years stay`, (world) =>
    withOtherSite(world, async (home) => {
      const { territories, signIn } = await openNetwork(world, home, structuredClone(sample));
      const model = new Model(territories);
      const check = async (years, ownPages = territories) => {
        await night(world, home);
        for (const year of years) await checkYear(world, model, year, ownPages);
      };
      for (const [turn, day] of days.entries()) {
        const year = Number(day.slice(0, 4));
        for (const site of [world, home]) site.at(`${day}T09:00:00Z`);
        await night(world, home);
        if (day.includes('-03-')) model.years.set(year - 1, model.present());
        if (day.includes('-09-')) model.close(year - 1);
        const office = await signIn(day);
        for (const [rank, territory] of territories.entries())
          for (const one of sample.changes[turn][rank]) await applyChange(territory, one, year);
        for (const [rank, territory] of territories.entries())
          await merge(territory, sample.merged[rank][turn], sample);
        model.declared[2026] = 9000 + turn;
        await importDeclared(office, [`Causses;2026;${9000 + turn}`]);
        await check([...model.years.keys(), year]);
      }
      const { Armor, Iroise } = model.expected(2028).rows;
      if (Armor.jobs || Iroise.jobs)
        (await world.visitor().get('/reseau')).shows(
          nationalWords.mixed,
          (lang) => `${definitionTexts.declared[lang]} ${nationalWords.usedBy[lang]('French Tech Causses')}`,
        );
      // A final year stays as it is after a separation or a merge, and the office is asked to correct it.
      for (const [turn, isMerged] of [true, false, true].entries()) {
        await signIn(`merge ${turn}`);
        await merge(territories[0], isMerged, sample);
        await check([2026], []);
        assert.deepEqual(await yearsToPublishAgain(world.ctx), [2026]);
        const office = await signIn(`correction ${turn}`);
        await office.send((await office.get(yearsPath)).form(yearWords.publish), {
          year: '2026',
          reason: 'Chiffres révisés',
        });
        model.close(2026, { isCorrection: true });
        await check([2026]);
        assert.deepEqual(await yearsToPublishAgain(world.ctx), []);
      }
      await order(
        world,
        'remove',
        (await networkJson(world)).territories.find((one) => one.name.includes(sample.removed)).id,
      );
      await check([2026, 2027], []);
    }),
  );

for (const [number, organisations] of (await sampleLives(someOrganisations(16), 1)).entries())
  onPeople(
    `random directory ${number + 1}: the summary, the network and the review give the model's figures`,
    async (world) => {
      const label = await LabelLife.start(world);
      await enterOrganisations(await label.as('lead'), organisations);
      await night(world);
      const summary = await (await world.visitor().raw('/territoires/essai/.well-known/totem.json')).json();
      for (const year of [2025, 2026]) {
        const { jobs, millions } = expectedFigures(organisations, year);
        const expected = {
          companies: expectedFigures(organisations, 2026).companies,
          jobs,
          raised: millions && millions * 1e8,
        };
        const national = (await networkJson(world, `?annee=${year}`)).territoryTotals;
        for (const [measure, value] of Object.entries(expected)) {
          const own = summary.territoryTotals.find(
            (one) => one.measure === measure && (one.year ?? year) === year,
          );
          assert.deepEqual([measure, own?.value ?? null, national[measure].value], [measure, value, value]);
        }
      }
      await label.on('2027-11-01');
      (await (await label.as('office')).post('/instruction/essai/audit', {})).withStatus(200);
      const [{ after }] = await sqlOn(world, 'select after from label.audit');
      const reviewed = (code) =>
        after.figures.find(({ figure }) => figure?.given?.definition === code)?.figure.given.value ?? null;
      const { companies, jobs } = expectedFigures(organisations, 2027);
      assert.deepEqual([reviewed('territory_companies'), reviewed('territory_jobs')], [companies, jobs]);
    },
  );
