import assert from 'node:assert/strict';
import { readDeliberations } from '#council/deliberations/queries.ts';
import { insideReader } from '#council/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import { nobody } from '#kit/context/viewer.ts';
import { mandatesInForce } from '#people/public.ts';
import { apiAs } from '../../../test/harness/api-client.ts';
import { slug as envelope, propose } from '../../../test/harness/committee-file.ts';
import { anotherFile } from '../../../test/harness/funding-steps.ts';
import { addForeignFiles, addHiddenFacts, marker } from '../../../test/harness/hidden-facts.ts';
import { committeeVotes, constituteCommittee } from '../../../test/harness/investment-committee.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, story } from '../../../test/harness/world.ts';
import { searchPageWords } from './messages.ts';

async function search(who: Visitor, query: string, more = '') {
  const page = await who.get(`/recherche?q=${encodeURIComponent(query)}${more}`);
  assert.equal(page.status, 200);
  return {
    page,
    paths: page.root.querySelectorAll('main h3 a').map((link) => link.getAttribute('href') ?? ''),
    counts: page.root.querySelectorAll('main nav .row a').map((link) => link.text),
  };
}

story('one box finds each kind, whatever the accents and case, and each result opens', async (world) => {
  const visitor = world.visitor();
  const expected = {
    MINALOGÏC: '/acteurs/minalogic',
    'metropole LABELLISEE neuf': '/actualites/',
    "evenements a l'etranger": '/financements/appels/evenements-a-l-etranger-repetition',
    'soutien candidature': '/conseil/deliberations/soutien-digital-grenoble-2014',
    'premiers tickets': '/financements/dossiers/',
    mobiliser: '/territoire',
    mobilisation: '/programme',
    'appel 2014': '/appels/',
  };
  for (const [query, start] of Object.entries(expected)) {
    const path = (await search(visitor, query)).paths.find((one) => one.startsWith(start));
    assert.equal((await visitor.get(path ?? `/missing/${query}`)).status, 200, query);
  }
  for (const query of ['%', '<script>zqx"\'', '\\', 'zqx '.repeat(500)]) {
    const { page, counts } = await search(visitor, query);
    assert.deepEqual(counts, [], query);
    assert.doesNotMatch(page.body, /<script>/);
  }
});

onPeople('a post is found by the words of its last version, those of its title first', async (world) => {
  const [api, visitor] = [await apiAs(world, 'territory-lead'), world.visitor()];
  const add = (title: string, body: string, state = 'published') =>
    api.done('POST', '/posts', { title: { fr: title }, body: { fr: body }, state });
  const found = async (query: string) =>
    (await search(visitor, query, '&type=actualites')).paths.map((path) => path.split('/').at(-1));
  await add('Hydrogène', 'Une usine de 12 500 m², pour l’œuvre des cheminots.');
  await add('Bilan', 'Les usines d’hydrogène et la microélectronique.');
  await add('Secret', 'Hydrogène', 'draft');
  const { id } = await add('Erratum', 'Zanzibar');
  await api.done('PATCH', `/posts/${id}`, { body: { fr: 'Tombouctou' } });
  const expected = {
    HYDROGENE: ['hydrogene', 'bilan'],
    hydro: ['hydrogene', 'bilan'],
    électronique: ['bilan'],
    oeuvres: ['hydrogene'],
    '12 500': ['hydrogene'],
    // The second holds only one of the words.
    'usine cheminot': ['hydrogene', 'bilan'],
    tombouctou: ['erratum'],
    zanzibar: [],
    "a:* & !'b\\ (": [],
  };
  for (const [query, slugs] of Object.entries(expected)) assert.deepEqual(await found(query), slugs, query);
});

story('a question in everyday words leads first to the page that answers it', async (world) => {
  const visitor = world.visitor();
  const expected = {
    'who abstained': '/conseil/deliberations',
    'Qui a voté contre ?': '/conseil/deliberations',
    'money paid': '/financements',
    'combien a été dépensé': '/financements',
    'health champions': '/champions?q=health',
    'les promesses sont-elles tenues': '/engagements',
    'qui sont les élus': '/conseil/membres',
    'when did Grenoble get the label': '/candidatures/digital-grenoble-2014',
    'vote soutien': '/conseil/deliberations/',
  };
  for (const [query, start] of Object.entries(expected)) {
    const [first = ''] = (await search(visitor, query)).paths;
    assert.ok(first.startsWith(start), `${query}: ${first}`);
    assert.equal((await visitor.get(first)).status, 200, query);
  }
  const { paths } = await search(visitor, 'council vote');
  assert.equal(paths[1], '/conseil/deliberations/soutien-digital-grenoble-2014');
});

story('the pages of one kind hold each result once', async (world) => {
  const visitor = world.visitor();
  const total = Number(
    /Organisations \((\d+)\)/.exec((await search(visitor, 'grenoble')).counts.join())?.[1],
  );
  assert.ok(total > 24);
  const pages: string[][] = [];
  for (let page = 1; page <= Math.ceil(total / 24); page += 1)
    pages.push((await search(visitor, 'grenoble', `&type=acteurs&page=${page}`)).paths);
  assert.equal(new Set(pages.flat()).size, total);
  assert.deepEqual((await search(visitor, 'grenoble', '&type=acteurs&page=999')).paths, pages.at(-1));
});

story(
  'hidden things change no result, count, sitemap or preview of those who may not know',
  async (world) => {
    await addForeignFiles(world);
    await propose(world, '100 000');
    await constituteCommittee(world, envelope);
    const lead = await world.enter('mandate/territory-lead');
    await lead.post('/acteurs/minalogic/archiver', { reason: 'Parti' });
    const queries = ['zanzibar', marker, 'comité', 'e', 'a', 'd'];
    const everything = async () => {
      const seen: string[] = [];
      for (const who of [world.visitor(), await world.enter('mandate/beneficiary-4')]) {
        for (const query of queries) seen.push((await search(who, query)).page.body);
        seen.push((await who.get('/sitemap.xml')).body);
      }
      return seen;
    };
    const before = await everything();
    assert.doesNotMatch(before.join(), /acteurs\/minalogic\b(?!-)/);
    assert.ok(!(await search(lead, 'minalogic', '&type=acteurs')).paths.includes('/acteurs/minalogic'));

    await lead.post('/actualites/nouvelle', { titleFr: 'Zanzibar', bodyFr: 'Bientôt', draft: 'yes' });
    const application = await anotherFile(world, { until: 'filed', title: 'Salon de Zanzibar' });
    assert.deepEqual((await search(lead, 'zanzibar')).paths, ['/actualites/zanzibar']);
    assert.deepEqual((await search(await world.enter('mandate/beneficiary-1'), 'zanzibar')).paths, [
      application,
    ]);
    await committeeVotes(world, envelope, 'against');
    await addHiddenFacts(world);
    const mandates = await mandatesInForce(world.ctx, exampleId('person/fund-manager'));
    const acting = mandates.find((one) => one.role === 'council_secretariat') ?? null;
    const inside = insideReader({ ...nobody, personId: exampleId('person/fund-manager'), acting, mandates });
    const closed = (await readDeliberations(world.ctx, null, inside)).find(
      (one) => one.assembly.openTo === 'members',
    );
    const deliberation = `/conseil/deliberations/${closed?.slug}`;
    const own = await search(
      await world.enter('mandate/fund-manager'),
      closed?.title.fr ?? '',
      '&type=deliberations',
    );
    assert.ok(own.paths.includes(deliberation));
    assert.match(own.page.text, /Non public/);

    assert.deepEqual(await everything(), before);
    const preview = async (path: string) => (await lead.raw(`/apercu.png?page=${path}`)).arrayBuffer();
    for (const path of ['/actualites/zanzibar', application, deliberation, '/acteurs/minalogic'])
      assert.deepEqual(await preview(path), await preview('/'), path);
  },
);

story('the stated scope has people only for those who can find them', async (world) => {
  const namesPeople = async (who: Visitor) =>
    (await search(who, '')).page.root.querySelector('#words-hint')?.text.includes(searchPageWords.people.fr);
  assert.equal(await namesPeople(world.visitor()), false);
  assert.equal(await namesPeople(await world.enter('mandate/territory-lead')), true);
});
