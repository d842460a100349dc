import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { parquetReadObjects } from 'hyparquet';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { story, type World } from '../../../../test/harness/world.ts';

const own = 'commerce.vente-a-distance';
const list = 'Nom;Secteur\nCorolle (fictif);vente à distance\nDahlia (fictif);Commerce\n';

/** Adds « Vente à distance » under commerce; answers the taxonomy, which can withdraw it. */
async function addField(lead: Visitor): Promise<SeenPage> {
  const form = (await lead.get('/territoire/taxonomie')).form('Ajouter ce sous-domaine');
  const named = { domain: 'commerce', nameFr: 'Vente à distance', nameEn: 'Online sales' };
  return lead.post(form.action, { ...form.fields, ...named });
}

/** What the card of an actor says of its fields. */
async function tagsOf(world: World, path: string): Promise<string[]> {
  const page = await world.visitor().get(path);
  return page.root.querySelectorAll('.card [data-sector]').map((tag) => tag.text.trim());
}

async function fileOf(world: World, path: string): Promise<Response> {
  const answer = await world.visitor().raw(path);
  assert.equal(answer.status, 200, path);
  return answer;
}

/** The fields of an actor in /acteurs.csv: domains, then the territory’s own in code and in French. */
async function cellsOf(world: World, query: string): Promise<(string | undefined)[]> {
  const text = await (await fileOf(world, `/acteurs.csv?${query}`)).text();
  const rows: Record<string, string>[] = parse(text, { columns: true, bom: true });
  assert.equal(rows.length, 1, query);
  return ['domains', 'subdomains', 'subdomains_fr'].map((column) => rows[0]?.[column]);
}

story('a field of the territory’s own is on the card, the profile and in every file', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const taxonomy = await addField(lead);
  await confirmImport(lead, await judgeList(lead, list));

  assert.deepEqual(await tagsOf(world, '/acteurs?q=corolle'), ['Commerce', 'Vente à distance']);
  assert.deepEqual(await tagsOf(world, '/en/acteurs?q=corolle'), ['Commerce', 'Online sales']);
  assert.deepEqual(await tagsOf(world, '/acteurs?q=dahlia'), ['Commerce']);
  assert.match((await world.visitor().get('/acteurs/corolle-fictif')).text, /Commerce, Vente à distance/);

  assert.deepEqual(await cellsOf(world, 'q=corolle'), ['commerce', own, 'Vente à distance']);
  assert.deepEqual(await cellsOf(world, 'q=dahlia'), ['commerce', '', '']);
  const told = [{ code: own, name: { fr: 'Vente à distance', en: 'Online sales' } }];
  const json = JSON.parse(await (await fileOf(world, '/acteurs.json?q=corolle')).text());
  assert.deepEqual(json.actors[0].subdomains, told);
  const profile = JSON.parse(await (await fileOf(world, '/acteurs/corolle-fictif.json')).text());
  assert.deepEqual(profile.actor.subdomains, told);
  const map = JSON.parse(await (await fileOf(world, '/acteurs.geojson?q=corolle')).text());
  assert.deepEqual(map.features[0].properties.subdomains, [own]);
  const file = await (await fileOf(world, '/acteurs.parquet?q=corolle')).arrayBuffer();
  assert.equal((await parquetReadObjects({ file }))[0]?.['subdomains_fr'], 'Vente à distance');

  const action = taxonomy.root.querySelector('form[action$="/retrait"]')?.getAttribute('action') ?? '';
  await lead.post(action, {});
  assert.deepEqual(await tagsOf(world, '/acteurs?q=corolle'), ['Commerce'], 'withdrawn');
  assert.deepEqual(await cellsOf(world, 'q=corolle'), ['commerce', '', '']);
});

story('a list exported and imported again keeps the territory’s own fields', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await addField(lead);
  const done = await confirmImport(lead, await judgeList(lead, list));
  const before = await cellsOf(world, `domain=${own}`);
  const exported = await (await fileOf(world, `/acteurs.csv?domain=${own}`)).text();
  await lead.submit(done, 'Annuler tout l’import');
  assert.deepEqual(await tagsOf(world, `/acteurs?domain=${own}`), [], 'nobody is left in it');

  const page = await judgeList(lead, exported, { name: 'acteurs.csv' });
  assert.match(page.text, /Domaines : Commerce : Vente à distance \(ajouté\)/);
  assert.doesNotMatch(page.text, /domaine non reconnu/);
  await confirmImport(lead, page);
  assert.deepEqual(await cellsOf(world, `domain=${own}`), before);
});
