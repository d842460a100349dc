import assert from 'node:assert/strict';
import { matchesRoute } from '#kit/context/public-pages.ts';
import { mainOrganisation } from '#people/public.ts';
import { sectionsOf } from '#site/core/menu.rules.ts';
import { entriesOf, kindsOf, visitor as readerOf } from '#site/search/entries.queries.ts';
import { previewSubject } from '#site/sharing/queries.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import type { Visitor } from '../../test/harness/visitor.ts';
import { story } from '../../test/harness/world.ts';
import { testAmongStories } from '../../test/plan.ts';
import { publicPages } from './public-pages.ts';
import { routes } from './routes.ts';

async function isIndexed(visitor: Visitor, path: string): Promise<boolean> {
  const page = await visitor.get(path);
  assert.equal(page.status, 200, path);
  return page.root.querySelector('meta[name=robots]') === null;
}

story(
  'each kind of page is in the search, the previews and, unless it is a rehearsal, the sitemap',
  async (world) => {
    const visitor = world.visitor();
    const territory = await mainOrganisation(world.ctx, 'territory');
    assert.ok(territory);
    const ctx = { ...world.ctx, territory };
    const sitemap = (await visitor.get('/sitemap.xml')).body;
    assert.match(sitemap, /\/acteurs\/minalogic<\/loc>\s*<lastmod>\d{4}-\d\d-\d\d</);
    const tried: string[] = [];
    for (const kind of kindsOf(publicPages)) {
      const entries = await entriesOf(kind, readerOf(ctx));
      for (const { path, title, flag } of new Map(entries.map((one) => [one.flag, one])).values()) {
        const results = await visitor.get(
          `/recherche?${new URLSearchParams({ q: title.fr, type: kind.foundAs })}`,
        );
        assert.ok(results.root.querySelector(`main a[href="${path}"]`), path);
        assert.deepEqual((await previewSubject(publicPages, ctx, path))?.title, title);
        assert.equal(sitemap.includes(`${path}</loc>`), flag !== 'rehearsal', path);
        assert.equal(await isIndexed(visitor, path), flag !== 'rehearsal', path);
        tried.push(path);
      }
    }
    for (const route of ['/international/missions/:slug', '/acteurs', '/candidatures/:slug'])
      assert.ok(
        tried.some((path) => matchesRoute(route, path)),
        route,
      );
  },
);

story(
  'a sector or a town is a page of its own, and other variants of a list are not indexed',
  async (world) => {
    const visitor = world.visitor();
    const sitemap = (await visitor.get('/sitemap.xml')).body;
    const [sector = '', town = ''] = ['domain', 'commune'].map(
      (facet) => new RegExp(`/acteurs\\?${facet}=[^<]+`).exec(sitemap)?.[0],
    );
    const heads = new Set<string | undefined>();
    for (const path of ['/acteurs', sector, town]) {
      const { root } = await visitor.get(path);
      for (const name of ['title', 'description', 'image'])
        heads.add(root.querySelector(`[property="og:${name}"]`)?.getAttribute('content'));
      assert.equal(
        root.querySelector('[hreflang=x-default]')?.getAttribute('href'),
        `http://localhost:3000/en${path}`,
      );
    }
    assert.equal(heads.size, 9);
    for (const path of [sector, town, '/acteurs?page=2', '/en/acteurs?page=1&utm_source=x'])
      assert.ok(await isIndexed(visitor, path), path);
    for (const path of [
      `${sector}&sort=name`,
      '/acteurs?page=99',
      '/acteurs?page=x',
      '/acteurs?q=a',
      '/acteurs/minalogic/revendication',
    ])
      assert.ok(!(await isIndexed(visitor, path)), path);
  },
);

story('public pages do not name a source after its file', async (world) => {
  await sqlOn(world, "update register.source set title = 'startups.csv', url = null");
  const profile = ['', '/valeurs', '/chiffres', '/faits'].map((part) => `/acteurs/minalogic${part}`);
  const naming: string[] = [];
  for (const path of [
    ...profile,
    '/',
    '/acteurs',
    '/acteurs/tableau',
    '/acteurs/graphe',
    '/champions',
    '/territoire',
    '/territoire/presse',
    '/donnees',
    '/sources',
  ])
    if ((await world.visitor().get(path)).body.includes('startups.csv')) naming.push(path);
  assert.deepEqual(naming, []);
});

testAmongStories(
  'each public page is declared in a `public-pages.ts`, and each declared route exists',
  () => {
    const filesAndPersonalLinks = /\.|:(token|hash|file)|\/(images|pieces|integrer)\//;
    const pages = routes
      .filter(({ method, gate, open }) => method === 'GET' && gate.kind === 'public' && !open)
      .map((route) => route.path)
      .filter((path) => !filesAndPersonalLinks.test(path));
    const declared = [
      ...sectionsOf(['territory', 'programme', 'council'], true, undefined, true, true, true).map(
        (one) => one.path,
      ),
      ...publicPages.flatMap((one) => one.booklets ?? []).flatMap(({ route, page }) => [route, page]),
      ...publicPages.flatMap(({ kinds = [], largeKinds = [], fixed = [], details = [], notIndexed = [] }) => [
        ...[...kinds, ...largeKinds].flatMap((kind) => kind.routes),
        ...fixed.map((one) => one.path),
        ...details,
        ...notIndexed,
      ]),
    ];
    assert.deepEqual(
      pages.filter((path) => !declared.includes(path)),
      [],
    );
    assert.deepEqual(
      declared.filter((path) => !routes.some((route) => route.path === path)),
      [],
    );
  },
);
