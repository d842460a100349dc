import assert from 'node:assert/strict';
import sharp from 'sharp';
import type { Said } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import { formWords } from '#kit/forms/messages.ts';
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

const list = '/territoire/pages';

async function write(editor: Visitor, answers: Record<string, string>): Promise<SeenPage> {
  const form = await editor.get(`${list}?act=save&image=oui`);
  return editor.send(form.form(formWords.saveDraft), { bodyFr: 'Un texte.', ...answers });
}

/** Opens one of the forms that release 0.9 had for the page at this path. */
async function formOf(editor: Visitor, { path }: SeenPage, act: string): Promise<SeenPage> {
  const link = (await editor.get(path)).link(pageWords.edit);
  return editor.get(link.replace(/\/([^/]+)$/, `?act=${act}&id=$1`));
}

async function confirm(editor: Visitor, page: SeenPage, act: string, label: Said): Promise<SeenPage> {
  await editor.send((await formOf(editor, page, act)).form(label));
  return editor.get(page.path);
}

async function publish(editor: Visitor, answers: Record<string, string>): Promise<SeenPage> {
  return confirm(editor, await write(editor, answers), 'publish', siteWords.publish);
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
  const draft = await write(lead, {
    titleFr: 'Notre <équipe>',
    titleEn: 'Our team',
    bodyFr: '## Qui\n\nZanzibar',
  });
  assert.equal(draft.path, '/pages/notre-equipe');
  draft.shows(editorWords.draftNotice, 'Notre <équipe>');
  assert.equal(draft.root.querySelector('main h2')?.text, 'Qui');
  const bytes = await sharp({ create: { width: 40, height: 30, channels: 3, background: 'teal' } })
    .png()
    .toBuffer();
  await lead.send((await formOf(lead, draft, 'add-image')).form(siteWords.addImage), {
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

  const published = await confirm(lead, illustrated, 'publish', siteWords.publish);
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

  const form = (await formOf(lead, published, 'save')).form(siteWords.save);
  const renamed = await lead.send(form, { address: 'https://example.org/pages/L’équipe' });
  assert.equal(renamed.path, '/pages/l-equipe');
  assert.equal((await visitor.raw(`/en${draft.path}`)).headers.get('location'), '/en/pages/l-equipe');
  for (const [address, code] of [
    ['notre-equipe', 'ADDRESS_TAKEN'],
    ['l-equipe', 'ADDRESS_TAKEN'],
    ['???', 'ADDRESS_INVALID'],
  ] as const)
    assert.deepEqual((await write(lead, { titleFr: 'Autre', address })).refusals(ownPageRefusals), {
      address: code,
    });

  const bare = await confirm(
    lead,
    renamed,
    `remove-image&image=${image.split('/').at(-1)}`,
    siteWords.removeImage,
  );
  assert.deepEqual(await statuses(image), [404]);
  const hidden = await confirm(lead, bare, 'unpublish', siteWords.unpublish);
  hidden.shows(editorWords.draftNotice);
  assert.deepEqual(await statuses(draft.path, renamed.path), [404, 404]);
  assert.deepEqual(await listing(renamed.path), []);

  const deletion = (
    await formOf(lead, await confirm(lead, hidden, 'publish', siteWords.publish), 'delete')
  ).form(w.delete);
  for (const _ of ['first click', 'second click'])
    assert.equal((await lead.send(deletion)).withStatus(200).path, list);
  assert.deepEqual(await listing(renamed.path), []);
  assert.equal((await lead.get(renamed.path)).status, 404);
  assert.equal((await write(lead, { titleFr: 'Notre équipe' })).path, draft.path);
});

onPeople('each territory places and orders its own pages', async (world) => {
  const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  for (const [titleFr, placement] of [
    ['Acteurs', 'menu'],
    ['Locaux', 'footer'],
    ['Offre', 'menu'],
    ['Annexe', 'none'],
  ] as const)
    await publish(lead, { titleFr, placement });
  const [offer] = await storedRows(world, 'site.post', { address: 'offre' });
  await lead.post(list, { act: 'move', way: 'up', id: String(offer?.['id']) });
  const home = await visitor.get('/');
  assert.deepEqual(pageLinks(home, '.site-nav'), ['/pages/offre', '/pages/acteurs']);
  assert.deepEqual(pageLinks(home, '.site-footer'), ['/pages/offre', '/pages/acteurs', '/pages/locaux']);
  assert.equal((await visitor.get('/pages/annexe')).status, 200);

  const other = await leadOfNewTerritory(world, 'Armor');
  const theirs = await publish(other, { titleFr: 'Offre', bodyFr: 'Bretagne' });
  assert.equal(theirs.path, '/territoires/armor/pages/offre');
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
