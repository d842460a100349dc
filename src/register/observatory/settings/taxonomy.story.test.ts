import assert from 'node:assert/strict';
import { valueField } from '#kit/imports/answers.ts';
import { caseBytes } from '../../../../test/harness/cases.ts';
import {
  beginImport,
  checkColumns,
  confirmImport,
  judgeList,
} from '../../../../test/harness/import-steps.ts';
import { storedRows } from '../../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, story, type World } from '../../../../test/harness/world.ts';
import { sectorListWords, termRefusals } from './taxonomy.messages.ts';

const team = (world: World) => world.enter('mandate/territory-lead');
const path = '/territoire/taxonomie';
const list = 'Nom;Type;Secteur\nCorolle (fictif);PME;E-commerce\n';

story('the taxonomy is stated with what it means and how many are filed there', async (world) => {
  const page = await world.visitor().get(path);
  assert.match(page.text, /Matériel Produits physiques.* 51/);
  assert.match(page.text, /Commerce Vendre, acheter, livrer\. aucun 4/);
  assert.doesNotMatch(page.text, /Ajouter un sous-domaine/);
  assert.equal(
    (await world.visitor().raw(path, { method: 'POST', body: new URLSearchParams() })).status,
    303,
  );
  const secretariat = await world.enter('mandate/council-secretariat');
  assert.equal((await secretariat.raw(path, { method: 'POST', body: new URLSearchParams() })).status, 403);
});

story(
  'the team adds a field of its own: lists that name it are understood; withdrawn, they no longer are',
  async (world) => {
    const lead = await team(world);
    assert.match((await beginImport(lead, list)).text, /« E-commerce »/);
    const form = (await lead.get(path)).form('Ajouter ce sous-domaine');
    const typed = {
      ...form.fields,
      domain: 'commerce',
      nameFr: 'e-commerce',
      nameEn: 'Online sales',
      definitionFr: 'Vendre en ligne.',
    };
    const faulty = await lead.post(form.action, {
      ...typed,
      domain: 'cuisine',
      nameFr: 'Santé',
      nameEn: '?',
    });
    assert.equal(faulty.status, 422);
    for (const said of ['Choisissez un domaine', 'Un domaine porte déjà ce nom', 'Saisissez un nom'])
      assert.ok(faulty.text.includes(said), said);
    assert.equal(faulty.root.querySelector('#f-nameFr')?.getAttribute('value'), 'Santé');

    const added = await lead.post(form.action, typed);
    assert.match(
      added.text,
      /Commerce Vendre, acheter, livrer\. e-commerce Vendre en ligne\. 0 organisation/,
    );
    assert.match((await lead.get(`/en${path}`)).text, /Online sales/);
    const twice = await lead.post(form.action, {
      ...typed,
      once: `${form.fields['once']}-2`,
      nameFr: 'E-Commerce',
    });
    assert.match(twice.text, /Un sous-domaine porte déjà ce nom/);
    const read = await judgeList(lead, list);
    assert.match(read.text, /Domaines : Commerce : e-commerce \(ajouté\)/);
    assert.doesNotMatch(read.text, /domaine non reconnu/);
    assert.doesNotMatch((await beginImport(lead, list)).text, /« E-commerce »/);

    const action = added.root.querySelector('form[action$="/retrait"]')?.getAttribute('action') ?? '';
    assert.doesNotMatch((await lead.post(action, {})).text, /Vendre en ligne/);
    await lead.post(action, {});
    assert.match((await beginImport(lead, list)).text, /« E-commerce »/);
    const back = await lead.post(form.action, { ...typed, once: `${form.fields['once']}-3` });
    assert.match(back.text, /Vendre en ligne/, 'a field withdrawn may come back');
  },
);

const answerField = (key: string): string => valueField({ column: 1, key });
const menusOn = (page: SeenPage): unknown[] =>
  page.root.querySelectorAll('select[name^="v1-"]').map((one) => one.getAttribute('name'));

async function sectorsByName(world: World): Promise<Record<string, string>> {
  const rows = await storedRows(world, 'register.actor', { state: 'listed' });
  return Object.fromEntries(
    rows.map((row) => [row['name'], [row['domains'], row['subdomains']].flat().sort().join(' ')]),
  );
}

async function namesAt(who: Visitor, query: string): Promise<string[]> {
  const { actors } = JSON.parse((await who.get(`/acteurs.json?${query}`)).body);
  return actors.map((one: { name: string }) => one.name).sort();
}

async function idsOf(world: World, key: string, domain: string): Promise<string[]> {
  return (await storedRows(world, 'register.subdomain', { key, domain })).map((row) => String(row['id']));
}

onPeople('an import files usual sectors unasked, and their spellings are one', async (world) => {
  const lead = await team(world);
  const columns = await beginImport(lead, caseBytes('directories/sectors.csv'));
  assert.deepEqual(menusOn(columns), []);
  await confirmImport(lead, await checkColumns(lead, columns, { kind: 'sme' }));
  await confirmImport(
    lead,
    await judgeList(lead, 'Nom;Secteurs\nElvane;FOOD-TECHS\nFumarel;Deeptech, Travel\nGalvire;Autre\n'),
  );
  assert.deepEqual(await sectorsByName(world), {
    Zeltrane: 'real_estate',
    Abrelys: 'travel',
    Bolvarn: 'hr',
    Cindrale: 'food food.foodtech',
    Drumelis: 'food food.foodtech',
    Elvane: 'food food.foodtech',
    Fumarel: 'other.deeptech travel',
    Galvire: '',
  });
});

onPeople(
  'unknown sectors are all kept without a parent, with three menus and others on demand',
  async (world) => {
    const lead = await team(world);
    const rows = Array.from({ length: 160 }, (_, at) => `Atelier ${at};Vannerie ${at}`);
    const columns = await beginImport(lead, ['Nom;Secteurs', ...rows].join('\n'));
    assert.equal(menusOn(columns).length, 3);
    const field = answerField('vannerie 9');
    const asked = await checkColumns(lead, columns, { kind: 'sme', changeValue: field });
    assert.deepEqual(menusOn(asked).sort(), [...menusOn(columns), field].sort());
    await confirmImport(lead, await checkColumns(lead, asked, { [field]: 'culture' }));
    assert.partialDeepStrictEqual(await sectorsByName(world), {
      'Atelier 9': 'culture',
      'Atelier 159': 'other.vannerie-159',
    });
    assert.deepEqual(await namesAt(lead, 'domain=other.vannerie-159'), ['Atelier 159']);
    assert.deepEqual(await namesAt(lead, 'domain=unknown'), []);
    (await lead.get('/acteurs/atelier-159')).shows('Vannerie 159');
  },
);

onPeople('sectors filed under industry are merged, refiled and restored', async (world) => {
  const lead = await team(world);
  const file =
    'Nom;Secteurs\nZeltrane;Immobilier\nAbrelys;Lutherie\nBolvarn;Lutherie | Industrie\nCindrale;Startups\nDrumelis;Industrie\n';
  const released = Object.fromEntries(
    ['immobilier', 'lutherie', 'startups'].map((key) => [answerField(key), 'new:industry']),
  );
  const imported = await confirmImport(
    lead,
    await checkColumns(lead, await beginImport(lead, file), { kind: 'sme', ...released }),
  );
  assert.equal((await namesAt(lead, 'domain=industry')).length, 5);
  const move = async (answers: Parameters<Visitor['send']>[1]): Promise<SeenPage> =>
    lead.send((await lead.get(path)).form(sectorListWords.apply), answers);
  assert.deepEqual((await move({ move: 'delete' })).refusals(termRefusals), { _form: 'NONE_SELECTED' });

  await move({ all: true, move: 'suggested' });
  const tidied = {
    Zeltrane: 'real_estate',
    Abrelys: 'other.lutherie',
    Bolvarn: 'industry other.lutherie',
    Cindrale: '',
    Drumelis: 'industry',
  };
  assert.deepEqual(await sectorsByName(world), tidied);
  assert.deepEqual(await namesAt(lead, 'domain=industry.lutherie'), ['Abrelys', 'Bolvarn']);
  const table = await lead.get('/territoire/acteurs?domains=industry.immobilier');
  table.shows('Zeltrane');
  table.lacks('Abrelys');

  const sector = await idsOf(world, 'lutherie', 'other');
  await move({ sector, move: 'merge:industry' });
  await confirmImport(
    lead,
    await judgeList(lead, 'Nom;Secteurs\nElvane;lutheries\n', { source: { title: 'Salon' } }),
  );
  assert.deepEqual(await namesAt(lead, 'domain=industry.lutherie'), [
    'Abrelys',
    'Bolvarn',
    'Drumelis',
    'Elvane',
  ]);

  const restored = [...sector, ...(await idsOf(world, 'startups', 'industry'))];
  const page = await lead.send((await lead.get(path)).form(sectorListWords.restore), { restored });
  assert.deepEqual(await sectorsByName(world), {
    ...tidied,
    Cindrale: 'industry industry.startups',
    Elvane: 'industry',
  });
  await lead.send((await lead.follow(page, 'Lutherie')).form(sectorListWords.refileButton), {
    parent: 'culture',
  });
  assert.deepEqual(await namesAt(lead, 'domain=culture'), ['Abrelys', 'Bolvarn']);
  await move({ all: true, move: 'back' });
  assert.equal((await sectorsByName(world))['Abrelys'], 'other.lutherie');

  await lead.submit(await lead.get(imported.path), 'Annuler tout l’import');
  assert.deepEqual(await sectorsByName(world), { Elvane: 'industry' });
});

onPeople('the many choices of a new column get a menu on demand only', async (world) => {
  const lead = await team(world);
  const rows = Array.from({ length: 48 }, (_, at) => `Atelier ${at};Allée ${at % 12}`);
  const columns = await beginImport(lead, ['Nom;Stand', ...rows].join('\n'));
  const field = answerField('allee 3');
  const asked = await checkColumns(lead, columns, {
    kind: 'sme',
    c1: 'column:choice:new',
    changeValue: field,
  });
  assert.deepEqual(menusOn(asked), [field]);
  await confirmImport(lead, await checkColumns(lead, asked, { [field]: '' }));
  assert.equal((await storedRows(world, 'register.own_value')).length, 44);
});
