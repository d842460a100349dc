import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { formWords } from '#kit/forms/messages.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { apiAs } from '../../test/harness/api-client.ts';
import { addPage, publishPage } from '../../test/harness/page-steps.ts';
import { sampleLives } from '../../test/harness/random-life.ts';
import { leadOfNewTerritory } from '../../test/harness/site-steps.ts';
import { storedRow } from '../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../test/harness/visitor.ts';
import { onPeople, type World } from '../../test/harness/world.ts';
import { editorWords } from './core/editor.messages.ts';
import { linkWords } from './core/links.messages.ts';
import { menuPaths } from './core/menu.rules.ts';
import { pages } from './core/page.rules.ts';
import { siteRefusals } from './core/refusals.messages.ts';
import { menuWords } from './menu/messages.ts';
import { ownPageWords } from './own-pages/messages.ts';
import { siteWords } from './posts/messages.ts';
import { postListPath } from './posts/text.rules.ts';

const origin = 'http://localhost:3000';
const event = { state: 'published', startsAt: '2026-12-10T18:00:00Z', venue: 'own', place: 'Le Totem' };

const linksIn = (page: SeenPage, within: string): string[] =>
  page.root.querySelectorAll(`${within} a[href]`).map((one) => one.getAttribute('href') ?? '');

async function write(team: Visitor, titleFr: string, bodyFr = 'Texte', button = formWords.publish) {
  return team.send((await team.get('/actualites/nouvelle')).form(button), { titleFr, bodyFr });
}

async function unpublishPage(team: Visitor, editor: string): Promise<SeenPage> {
  const asked = await team.follow(await team.get(editor), siteWords.unpublish);
  await team.send(asked.form(siteWords.unpublish));
  return asked;
}

onPeople('a withdrawal names what links to its target, and visitors lose those links', async (world) => {
  const [team, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  const api = await apiAs(world, 'territory-lead');
  const editor = await addPage(team, { titleFr: 'Offre', placement: 'none' }, 'Nos services.');
  await publishPage(team, editor);
  await write(team, 'Bilan');
  const forum = await api.done('POST', '/events', {
    ...event,
    title: 'Forum',
    description: '[Lire](/pages/offre) ici',
  });
  await write(
    team,
    'Rentrée',
    `Voir [l’offre](${origin}/pages/offre), [le bilan](/actualites/bilan) et [le forum](/agenda/forum).`,
  );
  await write(team, 'Projet', 'Voir [l’offre](/pages/offre).', formWords.saveDraft);
  await team.send((await team.get(menuPaths.header)).form(menuWords.add), {
    labelFr: 'Services',
    address: '/pages/offre',
  });
  await saveForm(team, `${pages.home.editor}/en-tete`, {
    'links-1-labelFr': 'Zanzibar',
    'links-1-address': `${origin}/pages/offre`,
  });
  await publishPage(team, pages.home.editor);
  assert.ok(linksIn(await visitor.get('/en'), '.hero').includes('/en/pages/offre'));
  // Another territory's page at the same address is another target.
  const other = await leadOfNewTerritory(world, 'Armor');
  await other.post('/territoires/armor/actualites/nouvelle', {
    titleFr: 'Ailleurs',
    bodyFr: 'Une [offre](/pages/offre).',
    publish: 'yes',
  });

  const named = (page: SeenPage) => linksIn(page.shows(linkWords.linkedFrom), 'main .notice').sort();
  for (const path of [
    '/actualites/bilan/depublier',
    '/actualites/bilan/supprimer',
    `/territoire/evenements/${forum.id}/suppression`,
  ])
    assert.deepEqual(named(await team.get(path)), ['/actualites/rentree'], path);
  assert.deepEqual(
    named(
      await team.get(
        `${postListPath}/selection/depublication?selection=lignes&ligne=${(await storedRow(world, 'site.post', { slug: 'bilan' }))['id']}`,
      ),
    ),
    ['/actualites/rentree'],
  );
  (await team.get('/actualites/rentree/depublier')).lacks(linkWords.linkedFrom);
  const asked = await unpublishPage(team, editor);
  assert.deepEqual(named(asked.shows(linkWords.menu)), ['/', '/', '/actualites/rentree', '/agenda/forum']);

  for (const path of ['/', '/actualites/rentree', '/agenda/forum', '/actualites.atom'])
    assert.doesNotMatch((await visitor.get(path)).body, /pages\/offre/, path);
  (await visitor.get('/')).lacks('Zanzibar', 'Services');
  (await visitor.get('/actualites/rentree')).shows('Voir l’offre, le bilan');
  assert.deepEqual(
    (await team.get('/actualites/rentree')).root
      .querySelectorAll('article [data-not-public]')
      .map((one) => one.text),
    ['l’offre'],
  );
  await publishPage(team, editor);
  assert.ok(linksIn(await visitor.get('/actualites/rentree'), 'article').includes('/pages/offre'));
});

onPeople('a draft’s address follows its title, and a post’s can be changed', async (world) => {
  const [team, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
  const edit = async (slug: string, answers: Record<string, string>) =>
    team.send((await team.get(`/actualites/${slug}/modifier`)).form(siteWords.save), answers);
  await write(team, 'Essai', 'Texte', formWords.saveDraft);
  const draft = await edit('essai', { titleFr: 'Forum' });
  assert.equal(draft.path, '/actualites/forum');
  assert.equal((await visitor.raw('/actualites/essai')).status, 404);
  await team.send((await team.follow(draft, siteWords.publish)).form(siteWords.publish));
  assert.equal((await edit('forum', { titleFr: 'Bilan du forum' })).path, '/actualites/forum');
  assert.equal((await write(team, 'Forum')).path, '/actualites/forum-2');
  assert.deepEqual((await write(team, 'Bilan du forum')).path, '/actualites/bilan-du-forum');

  assert.equal(
    (await edit('forum', { address: `${origin}/actualites/Bilan 2026` })).path,
    '/actualites/bilan-2026',
  );
  const moved = await visitor.raw('/en/actualites/forum');
  assert.deepEqual([moved.status, moved.headers.get('location')], [301, '/en/actualites/bilan-2026']);
  for (const [address, code] of [
    ['forum', 'POST_ADDRESS_TAKEN'],
    ['bilan-2026', 'POST_ADDRESS_TAKEN'],
    ['nouvelle', 'POST_ADDRESS_TAKEN'],
    ['???', 'PAGE_ADDRESS_INVALID'],
  ] as const)
    assert.deepEqual((await edit('forum-2', { address })).refusals(siteRefusals), { address: code });
  assert.equal((await edit('bilan-2026', { address: 'forum' })).path, '/actualites/forum');

  const address = async (editor: string) =>
    (await storedRow(world, 'site.post', { id: editor.split('/').at(-1) ?? '' }))['address'];
  const rename = (editor: string, titleFr: string) => saveForm(team, `${editor}/en-tete`, { titleFr });
  const [editor, chosen] = [
    await addPage(team, { titleFr: 'Brouillon', placement: 'menu' }, 'Texte'),
    await addPage(team, { titleFr: 'Contact', address: 'nous-ecrire' }),
  ];
  await rename(editor, 'Équipe');
  await rename(chosen, 'Courrier');
  assert.deepEqual([await address(editor), await address(chosen)], ['equipe', 'nous-ecrire']);
  assert.ok(linksIn(await team.get(`${editor}/apercu`), '.site-nav').includes('/pages/equipe'));
  assert.equal(await address(await addPage(team, { titleFr: 'Brouillon' })), 'brouillon');
  await publishPage(team, editor);
  await rename(editor, 'Le bureau');
  await publishPage(team, editor);
  assert.equal(await address(editor), 'equipe');
});

/** A page, a post or an event, with the text that it is given. */
interface Item {
  path(): Promise<string>;
  publish(): Promise<unknown>;
  rename(title: string): Promise<unknown>;
  withdraw(): Promise<unknown>;
  delete(): Promise<unknown>;
}

async function creators(world: World, team: Visitor) {
  const api = await apiAs(world, 'territory-lead');
  const pathOf = (table: string, id: string, section: string, column: string) => async () =>
    `/${section}/${(await storedRow(world, table, { id }))[column]}`;
  return {
    post: async (title: string, text: string): Promise<Item> => {
      const { id } = await api.done('POST', '/posts', {
        title: { fr: title },
        body: { fr: text },
        state: 'draft',
      });
      const path = pathOf('site.post', id, 'actualites', 'slug');
      return {
        path,
        publish: () => api.done('PATCH', `/posts/${id}`, { state: 'published' }),
        rename: async (titleFr) => saveForm(team, `${await path()}/modifier`, { titleFr, address: titleFr }),
        withdraw: () => api.done('PATCH', `/posts/${id}`, { state: 'unpublished' }),
        delete: async () => team.send((await team.get(`${await path()}/supprimer`)).form(siteWords.delete)),
      };
    },
    page: async (titleFr: string, text: string): Promise<Item> => {
      const editor = await addPage(team, { titleFr }, text);
      return {
        path: pathOf('site.post', editor.split('/').at(-1) ?? '', 'pages', 'address'),
        publish: () => publishPage(team, editor),
        rename: async (address) =>
          team.send((await team.get(`${editor}/adresse`)).form(editorWords.save), { address }),
        withdraw: () => unpublishPage(team, editor),
        delete: async () =>
          team.send(
            (await team.follow(await team.get(editor), ownPageWords.delete)).form(ownPageWords.delete),
          ),
      };
    },
    event: async (title: string, description: string): Promise<Item> => {
      const { id } = await api.done('POST', '/events', { ...event, title, description, state: 'draft' });
      const remove = () => api.done('DELETE', `/events/${id}`);
      return {
        path: pathOf('events.event', id, 'agenda', 'slug'),
        publish: () => api.done('PATCH', `/events/${id}`, { state: 'published' }),
        rename: (next) => api.done('PATCH', `/events/${id}`, { title: next }),
        withdraw: remove,
        delete: remove,
      };
    },
  };
}

/** Opens every page, post and event that the site links to. None may be missing, or redirect. */
async function crawl(visitor: Visitor): Promise<string[]> {
  const starts = ['/', '/actualites', '/agenda', '/actualites.atom', '/sitemap.xml', '/recherche?q=titre'];
  const paths = new Set(starts);
  for (const path of paths) {
    const answer = await visitor.raw(path);
    assert.equal(answer.status, 200, path);
    for (const [link] of (await answer.text()).matchAll(/\/(actualites|pages|agenda)\/titre-\d+/g))
      paths.add(link);
  }
  return [...paths].slice(starts.length).sort();
}

const kinds = ['post', 'page', 'event'] as const;
const move = fc.record({ slot: fc.nat(5), step: fc.constantFrom('switch', 'switch', 'rename', 'delete') });

for (const [rank, moves] of (
  await sampleLives(fc.array(move, { minLength: 36, maxLength: 36 }), 1)
).entries())
  onPeople(
    `a visitor meets no dead link after random publishing, renaming and withdrawing, life ${rank + 1}`,
    async (world) => {
      const [team, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
      const create = await creators(world, team);
      const slots = new Map<number, { item: Item; isPublic: boolean }>();
      const typed: string[] = [];
      for (const [turn, { slot, step }] of moves.entries()) {
        const [kind, title, held] = [kinds[slot % 3] ?? 'post', `Titre ${turn}`, slots.get(slot)];
        if (!held) {
          const links = typed.map((path, at) => `[lien](${at % 2 ? origin : ''}${path})`);
          const item = await create[kind](title, `Voir ${links.join(', ')}.`);
          const address = await item.path();
          if (typed.length < 20)
            await team.send((await team.get(menuPaths.footer)).form(menuWords.add), {
              labelFr: title,
              address,
            });
          if (step !== 'rename') await item.publish();
          slots.set(slot, { item, isPublic: step !== 'rename' });
          typed.push(address);
        } else if (step === 'rename') {
          await held.item.rename(title);
          typed.push(await held.item.path());
        } else {
          await held.item[step === 'delete' ? step : held.isPublic ? 'withdraw' : 'publish']();
          if (step === 'delete' || (kind === 'event' && held.isPublic)) slots.delete(slot);
          held.isPublic = !held.isPublic;
        }
        const shown = [...slots.values()].filter((one) => one.isPublic);
        const expected = await Promise.all(shown.map(({ item }) => item.path()));
        assert.deepEqual(await crawl(visitor), expected.sort(), `turn ${turn}: ${step} ${kind}`);
      }
      assert.ok(typed.length > slots.size, 'some of the typed links have lost their target');
    },
  );
