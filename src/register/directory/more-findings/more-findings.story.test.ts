import assert from 'node:assert/strict';
import { startWords } from '#champions/starts/messages.ts';
import { nationalWords } from '#register/imports/national/messages.ts';
import { benchmarkFindings, readComparisons } from '#register/observatory/benchmark/queries.ts';
import { findingsPath } from '#register/observatory/findings/kept.rules.ts';
import { layerWords } from '#register/observatory/settings/layers.messages.ts';
import { columnWords } from '#register/team-table/columns/messages.ts';
import { sendOwnFile } from '../../../../test/harness/import-steps.ts';
import { leadInGrenoble } from '../../../../test/harness/list-versions.ts';
import { importPublicList, nationalCompanies, nationalList } from '../../../../test/harness/national-list.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';
import { moreRefusals, moreWords } from './messages.ts';

const source = {
  'source-title': 'Liste',
  'source-publisher': 'Éditeur',
  'source-url': 'https://exemple.invalid/liste',
};

/** Ten companies in Meylan, whose funds all differ, and two in Crolles. Totem knows no column « Vestiaire ». */
function list(): string {
  const [head, ...rows] = nationalList().split('\n');
  const ranked = rows.map((row, at) => (at < 10 ? row.replace('€1m', `€${at + 1}m`) : row));
  const all = [...ranked, 'Quartzine;Crolles;health;€2m', 'Wolframe;Crolles;health;€3m'];
  return [`${head};Vestiaire`, ...all.map((row, at) => `${row};casier ${at}`)].join('\n');
}

async function imported(lead: Visitor): Promise<SeenPage> {
  const questions = await sendOwnFile(lead, list());
  return lead.send(questions.form(nationalWords.import), source);
}

onPeople(
  'a national list gives its source with its answers, and is imported from that page',
  async (world) => {
    const lead = await leadInGrenoble(world);
    const body = new FormData();
    body.append('origin', 'cited');
    body.append('file', new Blob([list()]), 'liste.csv');
    const questions = await lead.navigate('/acteurs/imports/nouveau', body);
    questions.shows(nationalWords.why, filled(nationalWords.inside, 10));
    const refused = await lead.send(questions.form(nationalWords.import), { ...source, 'source-url': 'ici' });
    assert.equal(refused.status, 422);
    assert.equal((await storedRows(world, 'register.actor')).length, 0);

    const result = await lead.send(refused.form(nationalWords.import), {
      'source-url': source['source-url'],
    });
    assert.partialDeepStrictEqual(await storedRow(world, 'register.import', {}), {
      state: 'applied',
      source_title: 'Liste',
    });
    const findings = await benchmarkFindings(world.ctx);
    assert.ok(findings.length > 0 && findings.every((one) => one.isPublishable));
    const page = await lead.follow(result, nationalWords.findings);
    page.shows(moreWords.jobs);
    page.lacks(moreWords.funding, moreWords.sectors);
  },
);

for (const [published, year] of [
  ['2024', '2024'],
  ['', '2026'],
])
  onPeople(`undated figures are of ${year} when the source’s date is “${published}”`, async (world) => {
    const lead = await leadInGrenoble(world);
    const rows = nationalCompanies(10).map((one) => [...one, 12, '€1m'].join(';'));
    // The last row has no name, which does not call for the preview.
    const questions = await sendOwnFile(
      lead,
      ['Nom;Ville;Effectif;Total levé', ...rows, ';Lyon;3;'].join('\n'),
    );
    await lead.send(questions.form(nationalWords.import), { ...source, 'source-published': published });
    const { state, columns } = await storedRow(world, 'register.import', {});
    assert.deepEqual(
      [state, ...columns.flatMap(({ figure }) => figure?.year ?? [])],
      ['applied', year, year],
    );
  });

onPeople('a neighbour joins the perimeter with its rows, and the list stays one list', async (world) => {
  const lead = await leadInGrenoble(world);
  const page = await lead.follow(await imported(lead), nationalWords.findings);
  page.shows('CC Le Grésivaudan', '2 organisations et 5 M€ levés');
  const columns = await storedRows(world, 'register.own_column');
  const wider = await lead.send(page.form(moreWords.widen), {});
  assert.equal(wider.path, findingsPath);
  wider.lacks(moreWords.nearby);
  assert.equal((await storedRows(world, 'register.actor')).length, 12);
  assert.deepEqual(await storedRows(world, 'register.own_column'), columns);
  assert.deepEqual(
    (await readComparisons(world.ctx)).map(({ own }) => own.tally.companies),
    [12],
  );
  const again = await lead.post(findingsPath, { act: 'widen', place: '200018166' });
  assert.deepEqual(again.refusals(moreRefusals), { _form: 'NOT_NEARBY' });
});

onPeople('the champions and the layers are each accepted in one action', async (world) => {
  const lead = await leadInGrenoble(world);
  const page = await lead.follow(await imported(lead), nationalWords.findings);
  const named = await lead.send(page.form(startWords.accept), {});
  assert.equal(named.path, findingsPath);
  assert.equal((await storedRows(world, 'champions.cohort_company')).length, 5);
  const filledIn = await lead.send(named.form(layerWords.apply), {});
  filledIn.lacks(startWords.accept, layerWords.apply);
  assert.ok((await storedRows(world, 'register.actor', { layer: 'hardware' })).length > 0);
});

onPeople('a column that an import created is in the form only once the team shows it', async (world) => {
  const lead = await leadInGrenoble(world);
  await imported(lead);
  const { slug } = await storedRow(world, 'register.actor', { name: nationalCompanies(10)[0]?.[0] });
  const { key } = await storedRow(world, 'register.own_column', { name_fr: 'Vestiaire' });
  const path = `/acteurs/${slug}/modifier`;
  const form = await lead.get(path);
  form.lacks('Vestiaire');
  await lead.send(form.form('Enregistrer'), { website: 'https://exemple.invalid' });
  await lead.send((await lead.get('/territoire/colonnes/affichage')).form(columnWords.save), {
    shown: [String(key)],
  });
  assert.equal((await lead.get(path)).form('Enregistrer').fields[String(key)], 'casier 0');
});

story('a draft application on the same places takes the wider perimeter', async (world) => {
  const lead = await leadInGrenoble(world);
  const { id } = await storedRow(world, 'label.candidature', { slug: 'digital-grenoble-repetition' });
  const codes = async (): Promise<unknown[]> =>
    (await storedRows(world, 'label.standing_territory', { candidature_id: id }))
      .map(({ code }) => code)
      .sort();
  assert.deepEqual(await codes(), ['200040715']);
  await importPublicList(lead, list());
  await lead.send((await lead.get(findingsPath)).form(moreWords.widen), {});
  assert.deepEqual(await codes(), ['200018166', '200040715']);
});

onPeople('a neighbour’s rounds come from the kept file, and no round is counted twice', async (world) => {
  const lead = await leadInGrenoble(world);
  const rows = [...nationalCompanies(10), ['Quartzine', 'Crolles']].map(
    (one) => `${one.join(';')};25/03/2025;2 M€`,
  );
  await importPublicList(lead, ['Entreprise;Ville;Date de la levée;Montant levé', ...rows].join('\n'));
  assert.equal((await storedRows(world, 'register.company_fact')).length, 10);
  const page = await lead.get(findingsPath);
  page.shows('1 organisation et 2 M€ levés en 2025');
  assert.equal((await lead.send(page.form(moreWords.widen), {})).path, findingsPath);
  assert.equal((await storedRows(world, 'register.company_fact')).length, 11);
  assert.equal((await storedRows(world, 'register.actor')).length, 11);
});
