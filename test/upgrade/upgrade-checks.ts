import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { loadExample } from '#app/example.ts';
import { listCohorts } from '#champions/public.ts';
import { verifyAll } from '#journal/public.ts';
import { embeddedMajor } from '#kit/db/pglite-version.ts';
import { storySubject } from '#people/core/demo.rules.ts';
import { cleanEnvironment, startApp } from '../browser/start-app.ts';
import { until } from '../crash/restart-under-traffic.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { memoryKeyFile } from '../harness/key-file.ts';
import type { World } from '../harness/world.ts';
import { losses, read, withoutFileNames } from './answers.ts';
import { assertAwardFigures } from './award-figures.ts';
import { fixture, lostRows, postgresMajor, readSnapshot, type Snapshot } from './snapshot.ts';
import { assertSplit, splitLists } from './split-lists.ts';
import { moved } from './upgraded.ts';

const totem = fileURLToPath(new URL('../../bin/totem.mjs', import.meta.url));

/** That release did not store its pages, so it gets today's. The history is on the territory's page, and rival totals and definitions with the figures. */
const movedTo: Readonly<Record<string, readonly string[]>> = {
  '/': ['/territoire', '/chiffres'],
  '/en': ['/en/territoire', '/en/chiffres'],
  '/territoire': ['/chiffres'],
  '/programme': ['/chiffres'],
};

/** The press page added one year's turnovers, and now adds each company's latest: here, one of 8.3 M€ from the year before. */
const corrected: Readonly<Record<string, string>> = { '/territoire/presse 380 300 000 €': '388 600 000 €' };

/** Format 1 did not store the home page's text, so it takes today's example's, whose English was corrected. */
const reworded: Readonly<Record<string, string>> = {
  '2431bf4-example unanimity less 2 abstentions': 'unanimous, with 2 abstentions',
};

/** Funds per inhabitant are divided by the communes' census, and the note no longer sets a smallest amount. */
const recounted: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'b9f855037-people-3': {
    '181 €': '179 €',
    '3,77 €': '3,76 €',
    '3,75 €': '3,74 €',
    '3,36 €': '3,34 €',
    '3,24 €': '3,2 €',
    '3,22 €': '3,19 €',
    '2,92 €': '2,89 €',
    '10 000 €': 'là où l’entreprise a son siège',
  },
};

/** The members' export tells dues that are paid in part from those that are not paid. */
const partlyPaid = /"Non payée" became "Payée en partie"$/;

/** Its only company employs 731,001 people, which are not local jobs: the directory's total keeps their source and definition. */
const countedApart: Readonly<Record<string, string>> = {
  '99730aa7-people-1 /territoire/presse': '/acteurs/tableau/effectif',
};

interface Upgrade {
  readonly label: string;
  readonly snapshot: Snapshot;
  readonly dataFolder: string;
  readonly world: World;
}

const checks: Readonly<Record<string, (upgrade: Upgrade) => Promise<void>>> = {
  'the data folder has moved to today’s PostgreSQL': async ({ world }) =>
    assert.equal(await postgresMajor(world.source), embeddedMajor),
  'every row keeps the value of every column': async ({ snapshot, world }) =>
    assert.deepEqual(await lostRows(world.source, snapshot), []),
  'the records are intact, and what the upgrade sealed bears its date': assertSeals,
  'awards keep their figures, and an accepted report’s costs are what it claimed': assertAwardFigures,
  'every uploaded file is found by its hash, byte for byte': assertFiles,
  'pages, exports and downloads give what they gave': assertAnswers,
  'the search finds each public post by its title': assertPostsFound,
};

/** Declares the tests of one fixture. They run in order, on one data folder. */
export function testUpgrade(label: string): void {
  const snapshot = readSnapshot(fixture(`${label}.json.br`));
  let opened: Promise<Upgrade> | undefined;
  const upgrade = (): Promise<Upgrade> => {
    opened ??= open(label, snapshot);
    return opened;
  };
  for (const [name, check] of Object.entries(checks))
    test(`${label}: ${name}`, async () => check(await upgrade()));
  if (snapshot.format)
    test(`${label}: each cohort recomputes to the published list, and each credential is valid`, async () =>
      assertCredentials(await upgrade()));
  test(`${label}: totem start serves the upgraded folder, and totem verify passes`, async () => {
    await (await upgrade()).world.source.close();
    await assertStarts(await upgrade());
  });
}

async function open(label: string, snapshot: Snapshot): Promise<Upgrade> {
  const dataFolder = filesFolder();
  const world = await moved(snapshot, dataFolder);
  const author = { kind: 'system', id: 'example', mandateId: null } as const;
  if (snapshot.content === 'example') await loadExample({ ...world.ctx, author }, () => {});
  return { label, snapshot, dataFolder, world };
}

async function assertSeals({ snapshot, world }: Upgrade): Promise<void> {
  const { records } = await verifyAll(world.ctx);
  assert.partialDeepStrictEqual(records, { intact: true, faults: [] });
  // Format 1 had no seals. Later formats get such an entry only when a migration seals more of their columns.
  if (!snapshot.format || records?.sealedAsFound.length)
    assert.deepEqual(new Set(records?.sealedAsFound), new Set([snapshot.takenAt]));
  assert.ok(records && records.rows > 100 && records.files !== null && records.files >= 3);
}

async function assertFiles({ snapshot, world: { parts } }: Upgrade): Promise<void> {
  assert.ok(Object.keys(snapshot.files).length >= 3);
  for (const [path, content] of Object.entries(snapshot.files)) {
    const bytes = await new Response(await parts.files.get(basename(path))).arrayBuffer();
    assert.equal(Buffer.from(bytes).toString('base64'), content, path);
  }
}

async function assertPostsFound({ world }: Upgrade): Promise<void> {
  const visitor = world.visitor();
  const posts = (await visitor.get('/actualites')).root.querySelectorAll('main h2 a[href*="/actualites/"]');
  assert.ok(posts.length > 0);
  for (const post of posts) {
    const query = new URLSearchParams({ q: post.text.slice(0, 100), type: 'actualites' });
    const found = await visitor.get(`/recherche?${query}`);
    assert.ok(found.root.querySelector(`main a[href="${post.getAttribute('href')}"]`), post.text);
  }
}

async function assertCredentials({ snapshot, world }: Upgrade): Promise<void> {
  const visitor = world.visitor();
  const cohorts = await listCohorts(world.ctx);
  assert.ok(cohorts.length >= (snapshot.content === 'example' ? 1 : 2));
  for (const { slug } of cohorts)
    assert.match(
      (await visitor.get(`/champions/cohortes/${slug}/verification`)).text,
      /identique à la liste publiée.*correspondent au code de contrôle publié/,
    );
  const credentials = snapshot.answers.filter(({ path }) => path.endsWith('/attestation.json'));
  assert.ok(credentials.length >= 2);
  for (const { path, data } of credentials) {
    const body = new FormData();
    body.set('text', JSON.stringify(data));
    const answer = await visitor.raw('/en/attestations', { method: 'POST', body });
    assert.match(await answer.text(), /Valid credential/, path);
  }
}

export async function assertAnswers({ label, snapshot, world }: Omit<Upgrade, 'dataFolder'>): Promise<void> {
  const visitor = world.visitor();
  const lost: string[] = [];
  const split = snapshot.answers.filter(({ path }) => label === '2431bf4-own' && splitLists.includes(path));
  for (const answer of split) await assertSplit(visitor, answer);
  for (const { path, cookie, shows = [], data } of snapshot.answers.filter((one) => !split.includes(one))) {
    const now = await read(visitor, path, cookie);
    const places = label === '2431bf4-example' ? movedTo[path] : countedApart[`${label} ${path}`];
    const pages = [now];
    for (const other of [places ?? []].flat()) pages.push(await read(visitor, other, cookie));
    // The team's heading for the layers was above the directory's table of layers.
    if (path === '/acteurs') pages.push(await read(visitor, '/territoire/taxonomie', cookie));
    const text = pages.map((one) => one.page?.root.structuredText.replace(/\s+/g, ' ') ?? '').join(' ');
    const expected = shows.map(
      (one) => corrected[`${path} ${one}`] ?? reworded[`${label} ${one}`] ?? recounted[label]?.[one] ?? one,
    );
    const isOpenData = !cookie && /^\/acteurs\.(csv|json)$/.test(path);
    const kept = isOpenData ? withoutFileNames(data) : data;
    if (isOpenData) assert.deepEqual(withoutFileNames(now.data), now.data, path);
    const missing = [
      ...expected.filter((one) => !text.includes(one)),
      ...losses(kept, now.data).filter((one) => !partlyPaid.test(one)),
    ];
    if (now.status !== 200) lost.push(`${path}: status ${now.status}`);
    else lost.push(...missing.slice(0, 12).map((one) => `${path}: ${one}`));
  }
  assert.deepEqual(lost, []);
}

async function assertStarts({ label, snapshot, dataFolder }: Upgrade): Promise<void> {
  if (snapshot.format)
    writeFileSync(join(dataFolder, 'signing-keys.json'), `${await memoryKeyFile().read()}`);
  const app = await startApp({ dataFolder, env: { TOTEM_EXAMPLE_YEAR: 'true' } });
  try {
    const hadYear = JSON.stringify(
      snapshot.tables.find(({ name }) => name === 'register.actor') ?? '',
    ).includes('sarclune-fictive');
    const ofYear = await fetch(`${app.url}/acteurs/sarclune-fictive`, { redirect: 'manual' });
    assert.equal(ofYear.ok, hadYear, 'a stored example gets no fictitious year');
    const home = await fetch(app.url, { redirect: 'manual' });
    assert.equal(home.status, 200);
    const journal = snapshot.tables.find((table) => table.name === 'journal.entry');
    const hadStory = JSON.stringify(journal ?? '').includes(storySubject);
    assert.equal(
      /data-story/.test(await home.text()),
      hadStory,
      'only an example stored with the story has it',
    );
    // A label recorded by the release gets its credential.
    const bundle = `${app.url}/attestations/label_digital-grenoble-2014/2/lot.json`;
    if (snapshot.content === 'example') await until(async () => (await fetch(bundle)).ok);
    if (label === 'bd009a60-own') {
      const actors = await (await fetch(`${app.url}/territoires/cornouaille-tech/acteurs.csv`)).text();
      // The release stored these two under the districts 75112 and 69383.
      assert.match(actors, /Bercy Capteurs.*\b75056\b/);
      assert.match(actors, /Guillotière Données.*\b69123\b/);
    }
    const command = [totem, 'verify', '--json', '--data', dataFolder];
    const { stdout } = await promisify(execFile)(process.execPath, command, { env: cleanEnvironment() });
    const verdict = JSON.parse(stdout);
    assert.equal(verdict.intact, true, stdout);
    assert.ok(journal && verdict.rows >= journal.rows.length, stdout);
  } finally {
    await app.stop();
  }
}
