import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { onPeople, story } from '../../../test/harness/world.ts';
import { findOrganisation } from '../core/organisations.queries.ts';
import { personName } from '../core/persons.queries.ts';
import { listFunctions, listPublicRoles } from './queries.ts';

story(
  'the programme says who steers, who operates, who is coordinated, each with its source',
  async (world) => {
    const functions = await listFunctions(world.ctx);
    const said = functions.map((one) =>
      [one.organisation.name, one.function, one.of?.name ?? null].join(' | '),
    );
    for (const expected of [
      'Mission French Tech | steers | ',
      'Caisse des Dépôts | operates | ',
      'Bpifrance | coordinated | Caisse des Dépôts',
      'Ubifrance | coordinated | Caisse des Dépôts',
      'Agence française pour les investissements internationaux | coordinated | Caisse des Dépôts',
      'Grenoble-Alpes Métropole | carries | Digital Grenoble',
    ]) {
      assert.ok(said.includes(expected), `${expected} is missing from ${said.join('; ')}`);
    }
    for (const one of functions) assert.match(one.source.url, /^https?:\/\//);
  },
);

story('a date that no source gives stays unknown', async (world) => {
  for (const one of await listFunctions(world.ctx)) assert.deepEqual([one.starts, one.ends], [null, null]);
});

story('only the persons whom the seed text names are named, and they cannot sign in', async (world) => {
  const roles = await listPublicRoles(world.ctx);
  const names = [...new Set(roles.map((role) => role.personName))];
  assert.deepEqual(names, ['Fleur Pellerin', 'Jean-Pierre Verjus', 'Fabrice Hugelé']);
  const choice = await world.visitor().get('/entrer-comme');
  for (const name of names) assert.doesNotMatch(choice.text, new RegExp(name ?? 'nobody'));
});

story('a person is named by id, an erased or unknown one is not invented', async (world) => {
  const expert = exampleId('person/expert');
  const names = await personName(world.ctx, [expert, expert, exampleId('person/nobody'), 'not an id']);
  assert.deepEqual([...names], [[expert, 'Expert 1 (fictif)']]);
  assert.equal((await findOrganisation(world.ctx, 'digital-grenoble'))?.kind, 'territory');
  assert.equal(await findOrganisation(world.ctx, 'ailleurs'), null);
});

onPeople('the programme office edits functions and public roles, which a territory cannot', async (world) => {
  const [office, lead] = [
    await world.enter('mandate/programme-office'),
    await world.enter('mandate/territory-lead'),
  ];
  const fields = {
    organisation: exampleId('organisation/afii'),
    function: 'steers',
    name: 'Maud Riou',
    titleFr: 'directrice',
    source: 'Arrêté',
    mark: 'S',
    attested: '20/06/2026',
  };
  for (const path of [
    '/mandats/fonctions/nouvelle',
    `/mandats/fonctions/${exampleId('function/afii/manages_fund')}`,
    '/mandats/roles-publics/nouveau',
    `/mandats/roles-publics/${exampleId('public-role/jean-pierre-verjus/lead')}`,
  ]) {
    assert.equal((await lead.post(path, fields)).status, 403);
    assert.equal((await office.post(path, fields)).path, '/mandats/fonctions');
  }
  assert.equal((await world.visitor().get('/programme')).text.match(/Arrêté/g)?.length, 4);
});

onPeople('a lead renames their own territory only, and its slug stays', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  for (const [slug, status] of [
    ['afii', 404],
    ['digital-grenoble', 200],
    ['digital-grenoble', 200],
  ] as const) {
    const fields = { organisation: exampleId(`organisation/${slug}`), name: 'Alpes', once: 'sent-twice' };
    assert.equal((await lead.post('/mandats/organisation/nom', fields)).status, status);
  }
  assert.equal((await findOrganisation(world.ctx, 'digital-grenoble'))?.name, 'Alpes');
  assert.equal((await sqlOn(world, 'select title from people.former_title')).length, 1);
});
