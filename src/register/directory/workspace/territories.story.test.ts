import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { routes } from '#app/routes.ts';
import { journalHead } from '#journal/public.ts';
import { listedNames, saveForm } from '../../../../test/harness/actor-steps.ts';
import { confirmImport, judgeList, someSource } from '../../../../test/harness/import-steps.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import { story } from '../../../../test/harness/world.ts';

const armor = '/territoires/armor';
const indicator = {
  ...someSource,
  nameFr: 'Étudiants',
  definitionFr: 'Inscrits',
  countedFr: 'Tous',
  unitFr: 'personnes',
  measure: 'number',
  kind: 'end_of_year',
  topic: 'other',
};

story('two territories list the same company, and each shows only its own register', async (world) => {
  const visitor = world.visitor();
  const mainFiles = () =>
    Promise.all(
      [
        '/acteurs.json',
        '/relations.csv',
        '/acteurs/chiffres.csv',
        '/acteurs/tableau.csv',
        '/acteurs/carte.csv',
      ].map(async (path) => (await visitor.get(path)).body),
    );
  const before = await mainFiles();
  const lead = await territoryLead(world, 'Armor', 'lead@armor.invalid');
  await confirmImport(
    lead,
    await judgeList(lead, 'Nom,SIREN,Commune,Membre de\nKalray,507620557,Brest,Algolab\nAlgolab,,Brest,\n'),
  );
  assert.equal(
    (await lead.post('/acteurs/indicateurs/nouveau', indicator)).path,
    `${armor}/acteurs/indicateurs#etudiants`,
  );
  assert.deepEqual(await mainFiles(), before);
  assert.deepEqual(await listedNames(visitor, `${armor}/acteurs.json`), ['Algolab', 'Kalray']);
  assert.deepEqual(await listedNames(visitor, '/acteurs.json?q=algolab'), []);
  assert.match(
    (await visitor.get(`${armor}/acteurs.csv`)).body,
    /3000\/territoires\/armor\/acteurs\/kalray-2/,
  );
  assert.equal((await visitor.get('/acteurs/algolab')).path, `${armor}/acteurs/algolab`);

  for (const [team, prefix] of [
    [await world.enter('mandate/territory-lead'), ''],
    [lead, armor],
  ] as const) {
    assert.equal((await team.post('/donnees/registre', {})).path, `${prefix}/donnees/registre/1`);
    const view = { nameFr: 'Tous', picture: 'list', query: '', once: crypto.randomUUID() };
    assert.equal((await team.post('/vues/nouvelle', view)).path, `${prefix}/vues/tous`);
    assert.equal(
      (await team.post('/territoire/taxonomie', { domain: 'energy', nameFr: 'Houle' })).status,
      200,
    );
  }

  const paths = routes
    .filter(
      ({ method, path }) =>
        method === 'GET' &&
        /^\/(acteurs|relations|vues$|territoire\/(per|tax|arc|reg)|donnees\/registre)/.test(path),
    )
    .map(({ path }) => path.replace(':slug', 'kalray-2'))
    .filter((path) => !/:|separation|\.svg|levees\./.test(path));
  for (const file of ['pdf', 'csv'])
    assert.equal((await lead.get(`${armor}/acteurs/tableau/levees.${file}`)).status, 404, 'it has no round');
  assert.ok(paths.length > 50);
  for (const path of [
    ...paths,
    '/acteurs/suggestions?q=mina',
    '/api/reconciliation/acteurs/suggest/entity?prefix=mina',
  ]) {
    const page = await lead.get(armor + path);
    assert.equal(page.status, 200, path);
    const content = page.root.querySelector('main')?.innerHTML ?? page.body;
    assert.equal(
      /.{0,60}(grenobl|minalogic|minatec|soitec|href="\/acteurs|acteurs\/kalray").{0,60}/i.exec(content)?.[0],
      undefined,
      path,
    );
  }
});

story('no write of one territory reaches the records of another', async (world) => {
  const main = await world.enter('mandate/territory-lead');
  await main.post('/territoire/taxonomie', { domain: 'energy', nameFr: 'Houle' });
  await main.post('/acteurs/kalray/confirmation', { lookedAt: 'Son site' });
  const lead = await territoryLead(world, 'Armor', 'lead@armor.invalid');
  await saveForm(lead, '/acteurs/nouveau', { name: 'Algolab', kind: 'sme' });
  const { rows } = await sql<Record<'figure' | 'slug' | 'subdomain' | 'confirmation', string>>`
    select f.id as figure, a.slug, s.id as subdomain, c.id as confirmation
    from register.actor_figure as f join register.actor as a on a.id = f.actor_id, register.subdomain as s, register.actor_confirmation as c
    limit 1`.execute(world.ctx.db);
  assert.ok(rows[0]);
  const { figure, slug, subdomain, confirmation } = rows[0];
  const head = await journalHead(world.ctx);
  const paths = [
    ...routes
      .filter(
        ({ method, path, gate }) =>
          method === 'POST' && gate.kind !== 'public' && /^\/acteurs.*:(slug|a)\b/.test(path),
      )
      .map(({ path }) =>
        path
          .replace(/:(slug|b)\b/, slug)
          .replace(':a', 'algolab')
          .replace(':id', figure)
          .replace(':field', 'name'),
      ),
    `/acteurs/algolab/chiffres/${figure}/retrait`,
    '/acteurs/algolab/confirmation/annulation',
    '/acteurs/indicateurs/etudiants/retrait',
    `/territoire/taxonomie/${subdomain}/retrait`,
  ];
  for (const path of paths) {
    assert.equal((await lead.post(path, { confirmation })).status, 404, path);
    assert.equal(
      (await lead.post(`/territoires/digital-grenoble${path}`, { confirmation })).status,
      403,
      path,
    );
  }
  assert.equal(
    (await lead.post('/acteurs/algolab/liens', { ...someSource, type: 'member_of', to: 'minalogic' })).status,
    422,
  );
  assert.equal(await journalHead(world.ctx), head);
  await main.post('/acteurs/kalray/confirmation/annulation', { confirmation });
  assert.notEqual(await journalHead(world.ctx), head, 'the same request works for the owner');
});
