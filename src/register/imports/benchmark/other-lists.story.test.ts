import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { parse } from 'csv-parse/sync';
import { epciOf, everyEpci } from '#register/actors/places/epci.rules.ts';
import { readComparisons } from '#register/observatory/benchmark/queries.ts';
import { findingsPath } from '#register/observatory/findings/kept.rules.ts';
import { type Finding, sentenceOf } from '#register/observatory/findings/model/finding.rules.ts';
import { proposedFindings } from '#register/observatory/findings/proposals.queries.ts';
import { foldDistrict } from '#sirene/public.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { leadInGrenoble, undo } from '../../../../test/harness/list-versions.ts';
import { importPublicList, nationalCompanies, nationalList } from '../../../../test/harness/national-list.ts';
import { sharedData } from '../../../../test/harness/shared-data.ts';
import { storedRows } from '../../../../test/harness/stored.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { listWords as w } from './words.rules.ts';

async function finding({ ctx }: World, key: RegExp): Promise<Finding> {
  return (await proposedFindings(ctx)).find((one) => key.test(one.key)) ?? assert.fail(String(key));
}

onPeople(
  'a list of schools ranks the territory by its rows and by a column, and adds no profile',
  async (world) => {
    const lead = await leadInGrenoble(world);
    const rows = nationalCompanies(6).map((one, at) => [...one, at < 6 ? 1_000 : 200].join(';'));
    const repeated = ['Arvel;Lyon;70', 'Arvel;Lyon;70', 'Bornex;Lyon;10', 'Bornex;Lyon;20', 'Cirra;Meylan;'];
    const file = ['Nom;Ville;Inscrits', ...rows, ...repeated, 'Total;;30 000'].join('\n');
    const answers = { kind: 'academic', summed: 'Inscrits', ownRows: 'count' };
    const done = await importPublicList(lead, file, { title: 'Écoles' }, answers);
    assert.deepEqual(await storedRows(world, 'register.actor'), []);
    const [byRows, bySum] = [
      await finding(world, /^rank-density/),
      await finding(world, /^rank-column-\w+-\d+$/),
    ];
    assert.match(sentenceOf(byRows, 'en'), /^Ranked 1st of 16 .* organisations in “Écoles” per inhabitant$/);
    assert.match(sentenceOf(bySum, 'en'), /^Ranked 2nd of 16 .* the total of “Inscrits”$/);
    assert.deepEqual(
      bySum.picture.items.slice(0, 3).map(({ value }) => value.amount),
      [12_000, 6_000, 12 * 200 + 70],
    );
    assert.match(bySum.caveat.en, /missing for 2 organisations .* 1 of them here/);
    assert.doesNotMatch(
      JSON.stringify([byRows, bySum].map(({ kind, values, ...texts }) => texts)),
      /start-up|entreprise|compan/i,
    );
    done.shows(w.brought, sentenceOf(bySum, 'fr'), w.unchanged);
    await undo(lead, done);
    assert.deepEqual(await proposedFindings(world.ctx), []);
  },
);

onPeople(
  'a list of laureates marks its companies and counts them, and a list may bring nothing',
  async (world) => {
    const lead = await leadInGrenoble(world);
    (await importPublicList(lead, 'Nom;Ville\nOrvanne;Meylan', { title: 'Visites' })).shows(
      w.notNational,
      w.changed,
    );
    (await importPublicList(lead, nationalList(2), { title: 'Pays' })).shows(w.noRank, w.fewRows);
    const schools = nationalCompanies(2).map((one, at) => [...one, ['1', ''][at] ?? '900'].join(';'));
    const summed = { kind: 'academic', summed: 'Inscrits', ownRows: 'count' };
    const withBlank = ['Nom;Ville;Inscrits', ...schools, 'Arvel;Nice;900', 'Bornex;Toulon;900'].join('\n');
    (await importPublicList(lead, withBlank, { title: 'Écoles' }, summed)).shows(w.blankRows);
    const names = nationalCompanies(2).map(([name]) => name);
    const file = ['Nom', ...names].join('\n');
    const done = await importPublicList(lead, file, { title: 'Next40 2026' }, { replaces: 'none' });
    const sentence = '2 entreprises du territoire sont lauréates de « Next40 2026 »';
    done.shows(sentence);
    (await lead.get(findingsPath)).shows(sentence);
    (await world.visitor().get(`/acteurs/${names[0].toLowerCase()}`)).shows('Next40 2026');
    await undo(lead, done);
    (await lead.get(findingsPath)).lacks(sentence);
  },
);

onPeople('the team’s word names a list’s rows in its ranks', async (world) => {
  await importPublicList(await leadInGrenoble(world), nationalList(), {}, { word: 'jeunes pousses' });
  assert.match(
    sentenceOf(await finding(world, /^rank-density/), 'fr'),
    /pour les jeunes pousses par habitant$/,
  );
});

const schools = sharedData('esr_etablissements/fr-esr-principaux-etablissements-enseignement-superieur.csv');
const title = 'the real list of higher education gives the students that a separate sum gives';

async function countStudents(world: World): Promise<void> {
  const lead = await world.enter('mandate/territory-lead');
  const toulouse = '243100518';
  await saveForm(lead, '/territoire/perimetre/modifier', { perimeter: toulouse });
  const [text, summed] = [readFileSync(schools, 'utf8'), "Effectifs d'étudiants inscrits 2022-23"];
  const sums = new Map<string, number>();
  for (const row of parse(text, { bom: true, columns: true, delimiter: ';' })) {
    const code = epciOf(foldDistrict(row['Code commune']))?.code;
    sums.set(code, (sums.get(code) ?? 0) + Number(row[summed]));
  }
  const done = await importPublicList(
    lead,
    text,
    { title: 'Établissements' },
    { kind: 'academic', summed, word: 'étudiants', ownRows: 'count' },
  );
  const [{ columns }] = await storedRows(world, 'register.import');
  assert.deepEqual(
    columns.filter(({ field }) => /^(?:contact|source)_/.test(field)).map(({ heading }) => heading),
    ['Numéro de téléphone'],
  );
  const [{ own, group, list }] = await readComparisons(world.ctx);
  assert.equal(list.counts.subject, 'organisations');
  done.shows('3e rang des 16 grandes intercommunalités pour le nombre d’étudiants');
  const areas = [own, ...group];
  assert.deepEqual(
    areas.map(({ name, tally }) => [name, tally.summed?.total ?? 0]),
    areas.map(({ name, code }) => [name, sums.get(code) ?? 0]),
  );
  const large = everyEpci().filter(({ population }) => population >= 400_000);
  const rank = 1 + large.filter(({ code }) => (sums.get(code) ?? 0) > sums.get(toulouse)).length;
  assert.equal(Number.parseInt((await finding(world, /^rank-column-\w+-\d+$/)).values.rank.en, 10), rank);
}

if (schools) onPeople(title, countStudents);
else test(title, { skip: '../shared/data/esr_etablissements is not here' });
