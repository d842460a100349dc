import assert from 'node:assert/strict';
import { formWords } from '#kit/forms/messages.ts';
import { mainOrganisation } from '#people/public.ts';
import { leadOfNewTerritory, newUser, setUpWith, typedIn } from '../../test/harness/site-steps.ts';
import { onEmpty, onPeople, story } from '../../test/harness/world.ts';
import { pages } from './core/page.rules.ts';
import { siteRefusals } from './core/refusals.messages.ts';
import { loadSiteExample } from './example/example.ts';
import { findPage } from './pages/queries.ts';

story('every part of the example’s pages goes through the forms unchanged', async (world) => {
  assert.equal(await loadSiteExample(world.ctx, () => assert.fail('the example is loaded already')), 0);
  const ctx = { ...world.ctx, territory: (await mainOrganisation(world.ctx, 'territory')) ?? assert.fail() };
  for (const name of ['home', 'territory', 'programme'] as const) {
    const editor = newUser(
      world,
      await world.enter(name === 'programme' ? 'mandate/programme-office' : 'mandate/territory-editor'),
    );
    const { content } = await findPage(ctx, name);
    const parts = ['en-tete', ...content.sections.map((one) => `sections/${one.id}`)];
    for (const part of parts) {
      await editor.open(`${pages[name].editor}/${part}`);
      await editor.submit('Enregistrer');
    }
    await editor.submit('Publier');
    assert.deepEqual(await findPage(ctx, name), { name, content, number: 2 + parts.length });
  }
});

onEmpty(
  'a section is added, placed and removed; HTML and bad links are refused with the text kept',
  async (world) => {
    const anna = await setUpWith(world, { 'Un territoire': true });
    await anna.open('/');
    await anna.follow('Modifier cette page', 'Ajouter une section', 'Texte');
    for (const [text, message] of [
      ['Un <b>mot</b> : oui', 'Le HTML n’est pas accepté'],
      ['[ici](javascript:void(0))', 'n’est pas un lien valide'],
    ] as const) {
      await anna.submit(
        'Enregistrer',
        { 'Titre, en français': 'Notre cap', 'Texte, en français': text },
        { status: 422 },
      );
      anna.sees(message);
      assert.equal(typedIn(anna, 'textFr'), text);
    }
    await anna.submit('Enregistrer', {
      'Texte, en français': 'PME < 50 salariés\n- [la liste](/acteurs)',
    });
    await anna.submit('Monter, Notre cap');
    await anna.submit('Publier');
    const section = (await world.visitor().get('/en')).root.querySelector('.page-section');
    assert.equal(section?.querySelector('h2[lang=fr]')?.text, 'Notre cap');
    assert.equal(section?.querySelector('li a')?.getAttribute('href'), '/en/acteurs');
    await anna.follow('Retirer, Notre cap');
    await anna.submit('Retirer la section');
    await anna.submit('Publier');
    assert.doesNotMatch((await world.visitor().get('/')).text, /Notre cap/);
  },
);

onPeople(
  'each fault of a section is beside its field, and a post may hold more than the page asks',
  async (world) => {
    const editor = await world.enter('mandate/territory-editor');
    const refused = await editor.post(`${pages.home.editor}/ajouter/cards`, {
      titleFr: 'Cartes',
      titleEn: '<b>Cards</b>',
      textEn: 'English alone',
      'items-1-titleFr': 'Une carte',
      'items-1-actors': 'Personne',
      'sources-2-url': 'ftp://exemple.invalid',
      position: '1',
    });
    assert.deepEqual(refused.refusals(siteRefusals), {
      titleEn: 'HTML_IN_TEXT',
      'items-1-actors': 'ACTOR_UNKNOWN',
      'sources-2-publisher': 'REQUIRED',
      'sources-2-url': 'URL_INVALID',
    });
    const { fields } = (await editor.get(`${pages.home.editor}/en-tete`)).form('Enregistrer');
    await editor.post(`${pages.home.editor}/en-tete`, { ...fields, illustration: 'mountains' });
    assert.deepEqual((await editor.get(`${pages.home.editor}/en-tete`)).field('illustration').values, [
      'mountains',
    ]);
  },
);

onPeople('of two editors, the second is warned before replacing the first one’s text', async (world) => {
  const editor = await world.enter('mandate/territory-editor');
  await editor.post('/actualites/nouvelle', { titleFr: 'Un', bodyFr: 'Texte', publish: 'yes' });
  for (const path of ['/territoire/pages/accueil/en-tete', '/actualites/un/modifier']) {
    const [first, second] = [await editor.get(path), await editor.get(path)];
    await editor.submit(first, 'Enregistrer', { Titre: 'Premier' });
    const warned = await editor.submit(second, 'Enregistrer', { Titre: 'Second' });
    assert.ok(warned.body.includes(formWords.changedMeanwhile.fr), path);
    await editor.submit(warned, 'Enregistrer');
    assert.equal((await editor.get(path)).form('Enregistrer').fields['titleFr'], 'Second');
  }
  const { content } = await findPage(world.ctx, 'home', 'latest');
  const section = `/territoire/pages/accueil/sections/${content.sections[0]?.id}`;
  for (const path of ['/territoire/pages/accueil/en-tete', section, '/actualites/un/modifier']) {
    const open = async () => (await editor.get(path)).form('Enregistrer').fields;
    const [first, second] = [await open(), await open()];
    await editor.post(path, { ...first, titleFr: 'Autre titre' });
    const merged = await editor.post(path, { ...second, titleEn: 'Other title' });
    assert.equal(merged.status, 409, path);
    await editor.submit(merged, 'Enregistrer');
    const { titleFr, titleEn } = await open();
    assert.deepEqual([titleFr, titleEn], ['Autre titre', 'Other title'], path);
  }
});

onEmpty('a post in French only is corrected, unpublished and published again', async (world) => {
  const anna = await setUpWith(world, { 'Un territoire': true });
  const visitor = world.visitor();
  await anna.follow('Actualités', 'Écrire une actualité');
  await anna.submit('Publier', {
    'Titre en français': 'Forum',
    'Texte en français': 'Lundi',
    'Source : titre': 'Note interne',
  });
  await anna.follow('Modifier l’actualité');
  await anna.submit('Enregistrer', { 'Texte en français': 'Mardi', 'Date de l’événement': '2026-10' });
  assert.match(
    (await visitor.get('/en/actualites/forum')).text,
    /October 2026 Forum Mardi.*corrected.*Note interne/,
  );
  await anna.follow('Dépublier');
  await anna.submit('Dépublier');
  assert.equal((await visitor.get('/actualites/forum')).status, 404);
  for (const path of ['/', '/actualites', '/actualites.atom'])
    assert.doesNotMatch((await visitor.get(path)).body, /Forum/);
  await anna.follow('Actualités', 'Forum', 'Republier');
  await anna.submit('Republier');
  assert.match((await visitor.get('/actualites.atom')).body, /Mardi/);
});

for (const runs of ['Un territoire', 'Un programme'])
  onEmpty(`a territory that joins has its own site and cannot change the host’s (${runs})`, async (world) => {
    const anna = await setUpWith(world, { [runs]: true });
    await anna.follow('Actualités', 'Écrire une actualité');
    await anna.submit('Publier', { 'Titre en français': 'Bonjour', 'Texte en français': 'De l’hôte' });
    const session = await leadOfNewTerritory(world, 'Léon');
    assert.match(String((await session.post('/actualites/bonjour/depublier', {})).status), /^40[34]$/);
    assert.equal(
      (await session.post('/site/pages/programme/en-tete', { titleFr: 'Léon' })).status,
      runs === 'Un programme' ? 403 : 404,
    );
    const lead = newUser(world, session);
    await lead.open('/');
    assert.doesNotMatch(lead.text, /Modifier cette page/);
    await lead.follow('Les territoires', 'Léon', 'Modifier cette page', 'Bandeau');
    await lead.submit('Enregistrer', { 'Introduction, en français': 'Le Léon innove' });
    await lead.submit('Publier');
    await lead.open('/territoires/leon/actualites');
    await lead.follow('Écrire une actualité');
    await lead.submit('Publier', { 'Titre en français': 'Bonjour', 'Texte en français': 'Du Léon' });
    await lead.open('/territoires/leon/territoire/identite');
    await lead.submit('Enregistrer', { 'Nom du site': 'Léon Tech' });
    await lead.open('/territoires/leon');
    lead.sees('Léon Tech', 'Le Léon innove', 'Du Léon');
    const visitor = world.visitor();
    for (const path of ['', '/actualites/bonjour', '/actualites.atom']) {
      const [host, own] = [
        (await visitor.get(path)).body,
        (await visitor.get(`/territoires/leon${path}`)).body,
      ];
      assert.match(host, /De l’hôte/);
      assert.doesNotMatch(host, /Léon/);
      assert.match(own, /Léon Tech.*Du Léon/s);
      assert.doesNotMatch(own, /De l’hôte/);
    }
    for (const path of ['actualites/bonjour/modifier', 'territoire/identite', 'territoire/pages/accueil'])
      assert.equal((await anna.window.fetch(`/territoires/leon/${path}`)).status, 403);
  });

onPeople('the programme office writes the programme’s page, but not the legal notice', async (world) => {
  const office = newUser(world, await world.enter('mandate/programme-office'));
  await office.open('/programme');
  await office.follow('Modifier cette page', 'Ajouter une section', 'Cartes');
  await office.submit('Enregistrer', {
    'Titre, en français': 'Nos priorités',
    'Élément 1 > Titre, en français': 'La mer',
  });
  await office.submit('Publier');
  await office.follow('Voir la page');
  office.sees('Nos priorités La mer');
  await office.follow('Modifier cette page', 'Retirer, Nos priorités');
  await office.submit('Retirer la section');
  await office.submit('Publier');
  await office.follow('Voir la page');
  assert.doesNotMatch(office.text, /Nos priorités/);
  assert.equal((await office.window.fetch('/site/pages/mentions-legales')).status, 403);
});
