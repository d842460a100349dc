import assert from 'node:assert/strict';
import { frameWords } from '#kit/http/messages.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { criteriaFields, publishCohort, writeRules } from '../../../test/harness/champions-steps.ts';
import { importFacts } from '../../../test/harness/fact-steps.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { leadOfNewTerritory } from '../../../test/harness/site-steps.ts';
import { lastEntry } from '../../../test/harness/stored.ts';
import { onPeople, story } from '../../../test/harness/world.ts';
import { menuPaths } from '../core/menu.rules.ts';
import { settingsWords } from '../settings/messages.ts';
import { menuRefusals, menuWords as w } from './messages.ts';

const linksIn = (page, part) => page.root.querySelectorAll(`${part} a`).map((one) => one.attributes.href);

const saveIdentity = async (lead, answers) =>
  lead.send((await lead.get('/territoire/identite')).form(settingsWords.save), answers);

onPeople('the team orders, renames, hides and adds the entries of both menus', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  for (const [path, part] of [
    [menuPaths.header, '.site-nav'],
    [menuPaths.footer, '.site-sections'],
  ]) {
    const shown = async () => linksIn(await visitor.get('/'), part);
    const move = (entry, way) => lead.post(path, { act: 'move', entry, way });
    const form = (await lead.get(path)).form(w.add);
    const refused = await lead.send(form, { labelFr: 'Blog', address: 'javascript:void(0)' });
    assert.deepEqual(refused.refusals(menuRefusals), { address: 'MENU_ADDRESS' });
    const page = await lead.send(form, { labelFr: 'Blog', address: 'blog.exemple.org' });
    assert.deepEqual((await shown()).slice(-2), ['/territoire/nous-rejoindre', 'https://blog.exemple.org']);
    const link = page.root.querySelector('[value=remove]').closest('form').querySelector('[name=entry]')
      .attributes.value;
    await move(link, 'up');
    await move('/conseil', 'hide');
    await move('/champions', 'show');
    await lead.post(path, { act: 'edit', entry: '/territoire', labelFr: 'Chez nous', labelEn: 'Our place' });
    assert.equal((await lastEntry(world)).event, 'menu.saved');
    await saveIdentity(lead, { name: 'Alpes' });

    const links = await shown();
    assert.deepEqual(links.slice(-2), ['https://blog.exemple.org', '/territoire/nous-rejoindre']);
    assert.deepEqual([links.includes('/conseil'), links.includes('/champions')], [false, true]);
    assert.equal(
      (await visitor.get('/en')).root.querySelector(`${part} [href="/en/territoire"]`).text,
      'Our place',
    );
    await move(link, 'remove');
    assert.ok(!(await shown()).includes('https://blog.exemple.org'));
    assert.deepEqual((await move('/mentions-legales', 'hide')).refusals(menuRefusals), {
      _form: 'ENTRY_GONE',
    });
  }
  assert.ok(linksIn(await visitor.get('/'), '.site-footer').includes('/mentions-legales'));
});

onPeople('an entry that is renamed in one language keeps its name in the other', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const names = async () => [
    (await world.visitor().get('/')).root.querySelector('.site-nav [href="/territoire"]').text,
    (await world.visitor().get('/en')).root.querySelector('.site-nav [href="/en/territoire"]').text,
  ];
  const [fr, en] = await names();
  const rename = (labelFr, labelEn) =>
    lead.post(menuPaths.header, { act: 'edit', entry: '/territoire', labelFr, labelEn });
  await rename('', 'Our place');
  assert.deepEqual(await names(), [fr, 'Our place']);
  await rename('Chez nous', '');
  assert.deepEqual(await names(), ['Chez nous', en]);
});

onPeople('the figures enter the menu as soon as champions are published', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const isListed = async () => linksIn(await world.visitor().get('/'), 'nav').includes('/chiffres');
  await saveForm(lead, '/acteurs/nouveau', { name: 'Thau Aqua', kind: 'startup' });
  await importFacts(lead, 'Nom;CA 2025\nThau Aqua;10 M€\n');
  const rules = await writeRules(lead, 'Première', criteriaFields('turnover >= 5 M€'));
  assert.equal(await isListed(), false);
  await publishCohort(lead, rules);
  assert.equal(await isListed(), true);
});

onPeople('an empty page answers, and enters the menus with its first content', async (world) => {
  const [lead, visitor] = [await leadOfNewTerritory(world, 'Armor'), world.visitor()];
  const site = '/territoires/armor';
  const listed = async () => linksIn(await visitor.get(`${site}/territoire`), 'nav');
  for (const path of ['/champions', '/acteurs', '/chiffres', '/actualites', '/sources']) {
    assert.ok(!(await listed()).includes(site + path), path);
    assert.equal((await visitor.get(site + path)).status, 200);
  }
  assert.ok(!(await listed()).includes('/journal'));
  await lead.post(`${site}/actualites/nouvelle`, {
    titleFr: 'Bonjour',
    bodyFr: 'Bienvenue.',
    publish: 'yes',
  });
  await saveForm(lead, `${site}/acteurs/nouveau`, { name: 'Thau Aqua', kind: 'startup' });
  for (const path of ['/actualites', '/acteurs']) assert.ok((await listed()).includes(site + path), path);
  const views = linksIn(await visitor.get(`${site}/acteurs`), '.view-switch').map((one) =>
    one.split('/').at(-1),
  );
  assert.deepEqual(views, ['acteurs', 'paysage', 'graphe', 'tableau']);
});

onPeople('an upgraded site keeps the journal in its footer, with its address and logo', async (world) => {
  await sqlOn(
    world,
    `update totem.migration set applied_at = applied_at + interval '1 day' where name > '2299'`,
  );
  const lead = await world.enter('mandate/territory-lead');
  const files = new File(['<svg xmlns="http://www.w3.org/2000/svg"/>'], 'logo.svg');
  await saveIdentity(lead, { name: 'Alpes', address: '2 rue du Lac', hidesName: true, files });
  const home = await world.visitor().get('/');
  assert.ok(linksIn(home, '.site-footer').includes('/journal'));
  assert.match(home.root.querySelector('.site-owner').text, /2 rue du Lac/);
  assert.equal(home.root.querySelector('.brand .visually-hidden').text.trim(), 'Alpes');
  assert.equal(home.root.querySelector('.site-owner img').attributes.alt, 'Alpes');
});

story('« Voir le site » shows every page as a visitor gets it, until a working page', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  const home = await lead.send((await lead.get('/mon-espace')).form(frameWords.viewSite), {});
  assert.equal(home.root.querySelectorAll('.hero :is(a, button, input)').length, 2);
  await lead.raw('/mon-espace/en-attente.json');
  for (const path of ['/actualites', '/acteurs', '/champions', '/']) {
    const [seen, expected] = [await lead.get(path), await visitor.get(path)];
    assert.equal(seen.root.querySelector('main').text, expected.root.querySelector('main').text, path);
    assert.deepEqual(
      [linksIn(seen, '.visitor-view'), linksIn(expected, '.visitor-view')],
      [['/mon-espace'], []],
    );
  }
  await lead.get('/mon-espace');
  assert.ok((await lead.get('/actualites')).root.querySelector('.shell-menu'));
});
