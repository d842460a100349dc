// Every line of the site map, read before and after a team-only company is added.
import assert from 'node:assert/strict';
import { routes } from '#app/routes.ts';
import { saveForm } from '../harness/actor-steps.ts';
import { usualAddress } from '../harness/addresses.ts';
import { importFacts } from '../harness/fact-steps.ts';
import { withoutAddress } from '../harness/guessed-addresses.ts';
import { addForeignFiles } from '../harness/hidden-facts.ts';
import { type Reading, reading } from '../harness/leak-reading.ts';
import { addProspect, prospect } from '../harness/prospect.ts';
import { story } from '../harness/world.ts';

/** A stream that does not end. */
const unread = ['/en-direct'];
const readRoutes = routes.filter((one) => one.method === 'GET' && !unread.includes(one.path));
const addressesOf = (some: typeof routes): string[] => some.flatMap((one) => usualAddress(one.path) ?? []);

/** The pages of the actors that it is linked to, and the ways to look for it. */
const aimed = [
  ...['kalray', 'minalogic', 'fonds-tramontane-fictif'].flatMap((slug) =>
    ['', '.json', '/faits', '/valeurs'].map((rest) => `/acteurs/${slug}${rest}`),
  ),
  ...[prospect.name, prospect.siren].flatMap((q) =>
    [
      '/acteurs',
      '/acteurs.json',
      '/acteurs/suggestions',
      '/recherche',
      '/integrer/annuaire',
      '/api/v1/actors',
    ].map((path) => `${path}?q=${q}`),
  ),
  ...['acteurs', 'siren'].flatMap((service) => [
    `/api/reconciliation/${service}?queries=${encodeURIComponent(JSON.stringify({ q: { query: prospect.name } }))}`,
    `/api/reconciliation/${service}/suggest/entity?prefix=zqpro`,
    `/api/reconciliation/${service}/preview?id=${service === 'siren' ? prospect.siren : prospect.slug}`,
  ]),
  ...['linked', 'headcount', 'raised'].map((sort) => `/acteurs?sort=${sort}`),
  ...['/acteurs?commune=38006', '/acteurs?inclusion=member_of', '/territoire/perimetre?motif=member_of'],
  ...['kalray', prospect.slug].map((slug) => `/acteurs/graphe?autour=${slug}`),
  `/apercu.png?page=/acteurs/${prospect.slug}`,
  `/oembed?url=${encodeURIComponent(`http://localhost/acteurs/${prospect.slug}`)}`,
  `/champions/entreprises/${prospect.slug}/fiche.pdf`,
  ...['/territoire/ma-liste', '/territoire/ma-liste.pdf', '/acteurs'].map(
    (path) => `${path}?company=kalray&company=${prospect.slug}`,
  ),
  `/api/v1/actors/${prospect.slug}`,
  `/api/v1/facts?actor=${prospect.slug}`,
  `/api/v1/needs?actor=${prospect.slug}`,
  ...[
    'actors?limit=1000',
    `actors?siren=${prospect.siren}`,
    'actors?visibility=team',
    'facts?limit=1000',
  ].map((rest) => `/api/v1/${rest}`),
];

/** These also tell that the journal grew, or show the mail that was sent. */
const showsJournal = /^\/(journal|api\/(v1\/)?journal|boite-locale|financements\/(verification|rapport))/;
/** Its name or its figure. A random id can hold the same digits between two hyphens. */
const named = /zqprospect|(?<!-[\da-f]{4}-)\b7.?919\b/i;

function mention(said: string): string {
  const at = said.search(named);
  return said.slice(Math.max(0, at - 60), at + 60);
}

async function readAll(read: Reading, who: string, paths: readonly string[]): Promise<Map<string, string>> {
  const answers = new Map<string, string>();
  for (const path of new Set(paths)) answers.set(path, (await read.ask(who, path)).said);
  return answers;
}

story('a team-only company with figures changes no public page, file, total or API answer', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  // Both readings then give the same date for the register's last change.
  await importFacts(lead, 'Nom;Effectif 2020\nkalray;1\n');
  const read = await reading(world, []);
  const paths = [...addressesOf(readRoutes.filter((one) => one.gate.kind === 'public')), ...aimed];
  const before = await readAll(read, 'nobody', paths);
  assert.ok(before.size > 200, `${before.size} addresses`);
  const changed = async (some: readonly string[]): Promise<string[]> =>
    [...(await readAll(read, 'nobody', some))]
      .filter(([path, said]) => (showsJournal.test(path) ? named.test(said) : said !== before.get(path)))
      .map(([path]) => path);

  const { logo } = await addProspect(world, lead);
  // The team's copies of the caches are loaded first.
  assert.match((await lead.get(`/territoire/acteurs?q=${prospect.name}`)).body, /acteurs\/zqprospect/);
  assert.deepEqual(await changed(paths), []);
  assert.equal((await world.visitor().raw(logo)).status, 404);

  const showing = [
    ...['/', '/sitemap.xml', '/acteurs', '/acteurs.csv', '/relations.csv', '/acteurs/faits-entreprises.csv'],
    ...['tableau', 'tableau.csv', 'carte.geojson', 'graphe.csv', 'chronologie.csv', 'paysage.csv'].map(
      (rest) => `/acteurs/${rest}`,
    ),
    ...['/acteurs/kalray', '/acteurs/minalogic.json', '/acteurs/fonds-tramontane-fictif'],
    ...['/territoire/perimetre', '/api/v1/facts?limit=1000', `/recherche?q=${prospect.name}`],
    '/api/reconciliation/acteurs/suggest/entity?prefix=zqpro',
  ].map((path) => (before.has(path) ? path : (usualAddress(path) ?? path)));
  await saveForm(lead, `/acteurs/${prospect.slug}/modifier`, { visibility: 'public' });
  assert.deepEqual(await changed(showing), showing, 'each of them shows it once it is public');
  assert.equal((await world.visitor().raw(logo)).status, 200);
  await saveForm(lead, `/acteurs/${prospect.slug}/modifier`, { visibility: 'team' });
  assert.deepEqual(await changed([...showing, ...aimed]), []);
});

story(
  'nobody outside the team reads a team-only company, and its addresses answer as unknown ones',
  async (world) => {
    await addForeignFiles(world);
    const { logo } = await addProspect(world, await world.enter('mandate/territory-lead'));
    const outsiders = ['ailleurs-lead', 'programme-office', 'administrator'];
    const read = await reading(world, outsiders);
    const leaks: string[] = [];
    const closed = addressesOf(readRoutes.filter((one) => one.gate.kind !== 'public'));
    const unnamed = aimed.filter((path) => !/zqpro/i.test(path));
    for (const who of outsiders) {
      for (const [path, said] of await readAll(read, who, [...closed, ...unnamed]))
        if (named.test(said)) leaks.push(`${who} ${path}: ${mention(said)}`);
      assert.match((await read.ask(who, logo)).said, /^404/);
      assert.doesNotMatch((await read.ask(who, '/acteurs/suggestions?q=zqpro')).said, named);
    }

    const own = routes.filter((one) => /^\/(acteurs|champions\/entreprises)\/:slug/.test(one.path));
    assert.ok(own.length > 40, `${own.length} routes`);
    for (const { method, path: pattern } of [...own, { method: 'GET', path: '/acteurs/:slug.json' }])
      for (const who of ['nobody', ...outsiders]) {
        const answer = async (slug: string): Promise<string> => {
          const path = pattern.replace(':slug', slug).replace(/:\w+/g, 'x');
          const init =
            method === 'GET' ? {} : { method, body: new URLSearchParams({ email: 'a@exemple.invalid' }) };
          return withoutAddress((await read.ask(who, path, init)).said, path).replaceAll(slug, 'slug');
        };
        if ((await answer(prospect.slug)) !== (await answer('zqinconnue')))
          leaks.push(`${who} ${method} ${pattern}`);
      }
    assert.deepEqual(leaks, []);
  },
);
