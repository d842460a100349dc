import assert from 'node:assert/strict';
import { test } from 'node:test';
import { matchesRoute } from '#kit/context/public-pages.ts';
import { mainOrganisation } from '#people/public.ts';
import { sectionsOf } from '#site/core/menu.rules.ts';
import { entriesOf, kindsOf, visitor as readerOf } from '#site/search/entries.queries.ts';
import { previewSubject } from '#site/sharing/queries.ts';
import { saveForm } from '../../test/harness/actor-steps.ts';
import { usualAddress } from '../../test/harness/addresses.ts';
import { apiAs } from '../../test/harness/api-client.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../../test/harness/import-steps.ts';
import { reading } from '../../test/harness/leak-reading.ts';
import { sqlOn } from '../../test/harness/other-file.ts';
import { addProspect, prospect } from '../../test/harness/prospect.ts';
import type { Visitor } from '../../test/harness/visitor.ts';
import { story } from '../../test/harness/world.ts';
import { publicPages } from './public-pages.ts';
import { routes } from './routes.ts';

async function isIndexed(visitor: Visitor, path: string): Promise<boolean> {
  const page = await visitor.get(path);
  assert.equal(page.status, 200, path);
  return page.root.querySelector('meta[name=robots]') === null;
}

function datesIn(sitemap: string): Map<string, string> {
  const dated = sitemap.matchAll(/<loc>http:\/\/[^/]+([^<]+)<\/loc>\s*<lastmod>(\d{4}-\d\d-\d\d)</g);
  return new Map([...dated].map(([, path = '', day = '']) => [path, day]));
}

story(
  'each kind of page is in the search, the previews and, unless it is a rehearsal, the sitemap',
  async (world) => {
    const visitor = world.visitor();
    const territory = await mainOrganisation(world.ctx, 'territory');
    assert.ok(territory);
    const ctx = { ...world.ctx, territory };
    const sitemap = (await visitor.get('/sitemap.xml')).body;
    const dates = datesIn(sitemap);
    for (const path of [
      '/acteurs/minalogic',
      '/acteurs',
      '/actualites',
      '/actualites/le-totem-ouvre',
      '/chiffres',
      '/conseil/deliberations',
    ])
      assert.ok(dates.has(path), path);
    const tried: string[] = [];
    const unchecked: string[] = [];
    for (const kind of kindsOf(publicPages)) {
      const entries = await entriesOf(kind, readerOf(ctx));
      // A rehearsal is not in the sitemap, but shows whether its kind gives dates.
      const changes = [...entries, ...((await kind.changes?.(ctx)) ?? [])];
      for (const { path, flag } of entries) {
        const isDated =
          flag === 'rehearsal' ? changes.some((one) => one.path === path && one.changedAt) : dates.has(path);
        assert.equal(isDated, !kind.undatedBecause, `lastmod of ${path}`);
      }
      if (entries.length === 0 && !kind.changes && !kind.undatedBecause) unchecked.push(...kind.routes);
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
    // The example has no page of these kinds, whose entries have a `changedAt`.
    assert.deepEqual(unchecked, ['/vues/:slug', '/agenda/:id', '/rapports-annuels/:year', '/pages/:slug']);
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

story(
  'a date in the sitemap moves with a public change, and not with the clock or a private one',
  async (world) => {
    const readDates = async (): Promise<Map<string, string>> =>
      datesIn((await world.visitor().get('/sitemap.xml')).body);
    const before = await readDates();
    world.at('2026-11-25T10:00:00Z');
    const lead = await world.enter('mandate/territory-lead');
    await addProspect(world, lead);
    assert.deepEqual(await readDates(), before);
    await saveForm(lead, `/acteurs/${prospect.slug}/modifier`, { visibility: 'public' });
    const after = await readDates();
    for (const path of ['/acteurs', '/acteurs?commune=38006'])
      assert.equal(after.get(path), '2026-11-25', path);
    assert.equal(after.get('/acteurs?commune=38185'), before.get('/acteurs?commune=38185'));
  },
);

story('only the team reads the name of an imported file', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const sent = await sendOwnFile(lead, 'Nom;Commune;Effectif 2025\nOrvalys;Grenoble;12\n', 'startups.csv');
  await confirmImport(lead, await checkColumns(lead, sent));
  // The example's links, figures and champions then cite a file too.
  await sqlOn(world, "update register.source set title = 'startups.csv', url = null, licence = 'CC0'");
  // A stored key may spell the file's name as well.
  await sqlOn(world, "update register.source set slug = 'startups-csv-' || left(md5(slug), 8)");
  const read = await reading(world, []);
  const files = ['/acteurs.csv', '/acteurs/faits-entreprises.csv'];
  const records = ['/actors/orvalys', '/facts'];
  const own = [
    ...files,
    ...records.map((path) => `/api/v1${path}`),
    '/acteurs/orvalys',
    '/acteurs/orvalys.json',
    '/acteurs/chiffres.json?faits=oui',
  ];
  const everyPath = routes
    .filter(({ method, gate, path }) => method === 'GET' && gate.kind === 'public' && path !== '/en-direct')
    .flatMap(({ path }) => usualAddress(path) ?? []);
  const naming: string[] = [];
  for (const path of new Set([...own, ...everyPath])) {
    const { said } = await read.ask('nobody', path);
    if (own.includes(path)) assert.match(said, /^200.*Liste d/s, path);
    if (/startups[.-]csv/.test(said)) naming.push(path);
  }
  assert.deepEqual(naming, []);
  for (const path of files) assert.match((await lead.get(path)).body, /startups\.csv/, path);
  const api = await apiAs(world, 'territory-lead', 'read');
  for (const path of records) assert.match(JSON.stringify((await api.get(path)).body), /startups\.csv/, path);
});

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

test('each public page is declared in a `public-pages.ts`, and each declared route exists', () => {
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
});
