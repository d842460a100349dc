import assert from 'node:assert/strict';
import sharp from 'sharp';
import { present } from '#kit/base/result.ts';
import { addPage, publishPage } from '../../../test/harness/page-steps.ts';
import { leadOfNewTerritory, newUser } from '../../../test/harness/site-steps.ts';
import { lastEntry, storedRows } from '../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onEmpty, onPeople } from '../../../test/harness/world.ts';
import { editorWords } from '../core/editor.messages.ts';
import { pageWords } from '../pages/messages.ts';
import { siteWords } from '../posts/messages.ts';
import { settingsWords } from '../settings/messages.ts';
import { issueSetUpLink } from '../settings/set-up.actions.ts';
import { ownPageRefusals, ownPageWords as w } from './messages.ts';
import { addPagePath } from './paths.rules.ts';

const list = '/territoire/pages';

async function create(team: Visitor, answers: Record<string, string>): Promise<SeenPage> {
  return team.send((await team.get(addPagePath)).form(editorWords.createPage), answers);
}

async function publish(team: Visitor, answers: Record<string, string>, text = 'Un texte.'): Promise<void> {
  await publishPage(team, await addPage(team, answers, text));
}

function pageLinks(page: SeenPage, within: string): string[] {
  return page.root
    .querySelectorAll(`${within} a[href*="/pages/"]`)
    .map((one) => one.getAttribute('href') ?? '');
}

onPeople('a page is drafted, published, renamed, unpublished and deleted', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  const listing = async (address: string): Promise<string[]> => {
    const found = [];
    for (const path of ['/accessibilite', '/recherche?q=zanzibar&type=pages', '/sitemap.xml']) {
      const page = await visitor.get(path);
      const text = path.startsWith('/recherche') ? pageLinks(page, 'main').join() : page.body;
      if (text.includes(address)) found.push(path.replace(/\?.*/, ''));
    }
    return found;
  };
  const editor = await addPage(lead, { titleFr: 'Notre <équipe', titleEn: 'Our team' }, '## Qui\n\nZanzibar');
  const draft = await lead.get('/pages/notre-equipe');
  draft.shows(editorWords.draftNotice, 'Notre <équipe');
  assert.ok(draft.root.querySelectorAll('main :is(h2, h3)').some((one) => one.text === 'Qui'));
  const bytes = await sharp({ create: { width: 40, height: 30, channels: 3, background: 'teal' } })
    .png()
    .toBuffer();
  await lead.send((await lead.get(`${editor}/ajouter/picture`)).form(editorWords.save), {
    files: new File([new Uint8Array(bytes)], 'salle.png', { type: 'image/png' }),
    altFr: 'La salle',
  });
  const illustrated = await lead.get(draft.path);
  const image = illustrated.root.querySelector('main img')?.getAttribute('src') ?? '';
  const statuses = async (...paths: string[]): Promise<number[]> => {
    const answers = [];
    for (const path of paths) answers.push((await visitor.raw(path)).status);
    return answers;
  };
  assert.deepEqual(await statuses(draft.path, image), [404, 404]);
  assert.deepEqual(await listing(draft.path), []);

  (await lead.post(`${editor}/brouillon`, {})).withStatus(422);
  assert.deepEqual(await statuses(draft.path), [404]);

  await publishPage(lead, editor);
  assert.partialDeepStrictEqual(await lastEntry(world), {
    event: 'own_page.published',
    role: 'territory_lead',
  });
  assert.deepEqual(await statuses(draft.path, image), [200, 200]);
  assert.deepEqual(await listing(draft.path), ['/accessibilite', '/recherche', '/sitemap.xml']);
  const english = await visitor.get(`/en${draft.path}`);
  english.shows('Our team', 'Zanzibar');
  english.lacks(pageWords.edit);
  for (const path of ['/actualites', '/'])
    assert.deepEqual(pageLinks(await visitor.get(path), 'main'), [], path);
  assert.doesNotMatch((await visitor.get('/actualites.atom')).body, /Zanzibar/);
  const [row] = await storedRows(world, 'site.post');
  assert.deepEqual(await statuses('/actualites/notre-equipe', `/actualites/${row?.['slug']}`), [404, 404]);

  const form = (await lead.get(`${editor}/adresse`)).form(editorWords.save);
  await lead.send(form, { address: 'https://example.org/pages/L’équipe' });
  const renamed = (await visitor.get('/pages/l-equipe')).withStatus(200);
  assert.equal((await visitor.raw(`/en${draft.path}`)).headers.get('location'), '/en/pages/l-equipe');
  for (const [address, code] of [
    ['notre-equipe', 'ADDRESS_TAKEN'],
    ['l-equipe', 'ADDRESS_TAKEN'],
    ['???', 'PAGE_ADDRESS_INVALID'],
  ] as const)
    assert.deepEqual((await create(lead, { titleFr: 'Autre', address })).refusals(ownPageRefusals), {
      address: code,
    });

  await lead.send((await lead.follow(await lead.get(editor), siteWords.unpublish)).form(siteWords.unpublish));
  const hidden = await lead.get(renamed.path);
  hidden.shows(editorWords.draftNotice);
  assert.deepEqual(await statuses(draft.path, renamed.path, image), [404, 404, 404]);
  assert.deepEqual(await listing(renamed.path), []);

  const deletion = (await lead.follow(await publishPage(lead, editor), w.delete)).form(w.delete);
  for (const _ of ['first click', 'second click'])
    assert.equal((await lead.send(deletion)).withStatus(200).path, list);
  assert.deepEqual(await listing(renamed.path), []);
  assert.equal((await lead.get(renamed.path)).status, 404);
  await addPage(lead, { titleFr: 'Notre équipe' });
  (await lead.get(draft.path)).shows('Notre équipe');
});

onPeople('each territory places its own pages', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  for (const [titleFr, placement] of [
    ['Acteurs', 'menu'],
    ['Locaux', 'footer'],
    ['Offre', 'menu'],
    ['Annexe', 'none'],
  ] as const)
    await publish(lead, { titleFr, placement });
  const home = await visitor.get('/');
  assert.deepEqual(pageLinks(home, '.site-nav'), ['/pages/acteurs', '/pages/offre']);
  assert.deepEqual(pageLinks(home, '.site-footer'), ['/pages/acteurs', '/pages/offre', '/pages/locaux']);
  assert.equal((await visitor.get('/pages/annexe')).status, 200);

  const other = await leadOfNewTerritory(world, 'Armor');
  await publish(other, { titleFr: 'Offre' }, 'Bretagne');
  const theirs = await visitor.get('/territoires/armor/pages/offre');
  theirs.shows('Bretagne');
  assert.deepEqual(pageLinks(await visitor.get('/territoires/armor'), '.site-nav'), [theirs.path]);
  (await visitor.get('/pages/offre')).lacks('Bretagne');
  assert.ok((await visitor.get('/sitemap.xml')).body.includes(theirs.path));
  assert.equal((await visitor.get('/territoires/armor/pages/locaux')).status, 404);
  const [row] = await storedRows(world, 'site.post', { address: 'locaux' });
  assert.equal((await other.post(list, { act: 'delete', id: String(row?.['id']) })).status, 404);
});

onEmpty('an instance that runs no territory has pages too', async (world) => {
  const office = world.visitor();
  const anna = newUser(world, office);
  await anna.open(present(await issueSetUpLink(world.ctx), 'the instance is empty'));
  await anna.submit(settingsWords.create.fr, {
    [settingsWords.personName.fr]: 'Anna',
    [settingsWords.email.fr]: 'anna@programme.example',
    [settingsWords.name.fr]: 'Programme',
    [settingsWords.programme.fr]: true,
  });
  await publish(office, { titleFr: 'Charte' });
  await leadOfNewTerritory(world, 'Armor');
  assert.deepEqual(pageLinks(await world.visitor().get('/pages/charte'), '.site-nav'), ['/pages/charte']);
  (await office.get(list)).shows('Charte');
});
