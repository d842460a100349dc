import assert from 'node:assert/strict';
import { test } from 'node:test';
import { listEntries } from '#journal/public.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../test/harness/api-client.ts';
import { criteriaFields, follow, publishCohort, writeRules } from '../../../test/harness/champions-steps.ts';
import { addFact, importFacts } from '../../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../../test/harness/import-steps.ts';
import { territoryLead } from '../../../test/harness/territories.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { answerTo } from '../evaluator/answer.rules.ts';
import { readDocument } from '../evaluator/document.rules.ts';

const siren = '732829320';
const warning = /Plusieurs territoires ont une organisation avec le même SIREN/;

async function addCompany(lead: Visitor, name: string, number = ''): Promise<void> {
  await confirmImport(lead, await judgeList(lead, `Nom;Type;SIREN\n${name};Start-up;${number}\n`));
}

function examined(page: SeenPage): string[] {
  return page.root
    .querySelectorAll('.selection-result tbody a[href*="/entreprises/"]')
    .map((one) => one.text);
}

/** Océane is the older profile and has more facts, but Alpha had the SIREN first. */
async function twoTerritories(world: World) {
  const other = await territoryLead(world, 'Littoral', 'littoral@example.org');
  await addCompany(other, 'Océane');
  const lead = await world.enter('mandate/territory-lead');
  await addCompany(lead, 'Alpha', siren);
  await importFacts(lead, 'Nom;CA 2025\nAlpha;20 M€\n');
  const office = await world.enter('mandate/programme-office');
  const rules = await writeRules(office, 'National', criteriaFields('turnover >= 5 M€'));
  assert.doesNotMatch(rules.text, warning);
  await addCompany(other, 'Océane', siren);
  await importFacts(other, 'Nom;CA 2023;CA 2024;CA 2025\nOcéane;7 M€;8 M€;9 M€\n');
  const choose = async (label: string): Promise<SeenPage> => {
    const form = await follow(office, await office.get(rules.path), siren);
    const option = form.root.querySelectorAll('option').find((one) => one.text.startsWith(label));
    return saveForm(office, form.path, { territory: option?.getAttribute('value') ?? label });
  };
  return { lead, other, office, rules, choose };
}

onPeople(
  'a territory that takes another’s SIREN replaces nobody, and the office is warned',
  async (world) => {
    const { office, rules } = await twoTerritories(world);
    const page = await office.get(rules.path);
    assert.deepEqual(examined(page), ['Alpha']);
    assert.match(page.text, /Alpha \(Digital Grenoble\).*Océane \(Littoral\).*À choisir/);
    for (const rest of ['', '/publication', '/simulation?seuil-track-2-1=1+M'])
      assert.match((await office.get(rules.path + rest)).text, warning, rest);

    await publishCohort(office, page);
    const visitor = world.visitor();
    const [{ members }] = JSON.parse((await visitor.get('/champions/cohortes.json')).body).cohorts;
    assert.deepEqual(
      members.map((one: { slug: string }) => one.slug),
      ['alpha'],
    );
    assert.match((await visitor.get('/champions/cohortes.csv')).body, new RegExp(`alpha,Alpha,${siren}`));
  },
);

onPeople(
  'the office chooses who counts, can change its mind, and is asked again for a newcomer',
  async (world) => {
    const { office, rules, choose } = await twoTerritories(world);
    const outdated = await office.get(`${rules.path}/publication`);
    const chosen = await choose('Océane');
    assert.deepEqual(examined(chosen), ['Océane']);
    assert.doesNotMatch(chosen.text, warning);
    assert.match((await office.submit(outdated, 'Publier le palmarès')).text, /La sélection a changé/);
    const [entry] = await listEntries(world.ctx, { subject: 'champions', limit: 1 });
    assert.equal(entry?.event, 'shared_siren.chosen');

    assert.equal((await choose('personne')).status, 422);
    assert.deepEqual(examined(await choose('Toutes')), ['Alpha', 'Océane']);
    const third = await territoryLead(world, 'Plateau', 'plateau@example.org');
    await addCompany(third, 'Cime', siren);
    const again = await office.get(rules.path);
    assert.deepEqual(examined(again), ['Alpha', 'Océane']);
    assert.match(again.text, warning);
    assert.deepEqual(examined(await choose('Alpha')), ['Alpha']);
  },
);

onPeople('a territory’s own selection keeps its company, and its team cannot choose', async (world) => {
  const { other, rules } = await twoTerritories(world);
  const own = await writeRules(other, 'Côte', criteriaFields('turnover >= 5 M€'));
  assert.deepEqual(examined(own), ['Océane']);
  assert.doesNotMatch(own.text, /Alpha/);
  for (const { path } of [rules, own]) assert.equal((await other.get(`${path}/siren/${siren}`)).status, 403);
});

onPeople('two profiles of one directory with the same SIREN take one place', async (world) => {
  const api = await apiAs(world, 'territory-lead');
  const lead = await world.enter('mandate/territory-lead');
  for (const name of ['Alpha', 'Zeta Conseil'])
    await api.done('POST', '/actors', { name, kind: 'startup', siren, distinct: true });
  await addFact(lead, 'alpha', 'turnover', { date: '2025', value: '20 M€' });
  for (const date of ['2024', '2025'])
    await addFact(lead, 'zeta-conseil', 'turnover', { date, value: '9 M€' });
  const rules = await writeRules(lead, 'Local', criteriaFields('turnover >= 5 M€'));
  assert.deepEqual(examined(rules), ['Zeta Conseil']);
  rules.shows('Zeta Conseil / Alpha');
  await publishCohort(lead, rules);
  assert.equal(JSON.parse((await lead.get('/champions/cohortes.json')).body).cohorts[0].members.length, 1);
});

onPeople('the office’s simulation says nothing of a confidential figure', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  for (const [name, confidential] of Object.entries({ Alpha: 'yes', Zeta: 'no' })) {
    await addCompany(lead, name);
    await addFact(lead, name.toLowerCase(), 'turnover', { date: '2025', value: '20 M€', confidential });
  }
  const named = async (reader: Visitor): Promise<string[][]> => {
    const { path } = await writeRules(reader, 'Essai', criteriaFields('turnover >= 50 M€'));
    const tried = (millions: number) => reader.get(`${path}/simulation?seuil-track-2-1=${millions}+M`);
    return [await tried(19), await tried(21)].map(({ text }) => [...(text.match(/Alpha|Zeta/g) ?? [])]);
  };
  assert.deepEqual(await named(lead), [['Alpha', 'Zeta'], []]);
  assert.deepEqual(await named(await world.enter('mandate/programme-office')), [['Zeta'], []]);
});

test('the command drops no company for its SIREN, and refuses an id given twice', () => {
  const read = (...ids: string[]) =>
    readDocument({ tracks: [{ id: 'all' }], companies: ids.map((id) => ({ id, siren, facts: {} })) });
  const both = read('alpha', 'oceane');
  assert.ok(both.ok);
  assert.deepEqual(
    JSON.parse(answerTo(both.value)).companies.map((one: { id: string }) => one.id),
    ['alpha', 'oceane'],
  );
  const twice = read(siren, siren);
  assert.deepEqual(twice.ok || twice.refusals.map((one) => one.code), ['ID_TWICE']);
});
