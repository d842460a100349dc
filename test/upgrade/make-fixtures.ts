// Writes fixtures/<release>-<content>.json.br and .tar.gz. Runs in a checkout of the released version: see README.md.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { contextOf, createApp } from '#app/app.ts';
import { loadExample } from '#app/example.ts';
import { loadExampleYear } from '#app/example-year/example.ts';
import { declareInstance } from '#cli/instance.ts';
import { setUpKeys } from '#journal/checkpoints/keys.actions.ts';
import { exampleId } from '#kit/base/ids.ts';
import { nobody } from '#kit/context/viewer.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { createDiskStore } from '#kit/files/disk-store.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { issueCredentials } from '#proof/credentials/actions.ts';
import { cleanEnvironment } from '../browser/start-app.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { signIn } from '../harness/real-assembly.ts';
import { preparedArchive } from '../harness/test-database.ts';
import { Visitor } from '../harness/visitor.ts';
import { type World, worldOn } from '../harness/world.ts';
import { type Answer, read } from './answers.ts';
import { fillCompanies } from './fill-companies.ts';
import { fillFromStories, type StoryInstance, storyInstances } from './fill-from-stories.ts';
import { fillOwn } from './fill-instances.ts';
import { dump, filesIn, type Snapshot, select, type Table, writeSnapshot } from './snapshot.ts';

type Instance = 'own' | StoryInstance;

/** Their stories create their own people, so only the public reads them. */
const startEmpty: readonly Instance[] = [];

const publicPaths =
  `/acteurs /acteurs.csv /acteurs.json /relations.csv /acteurs/chiffres.csv /actualites /chiffres /chiffres.csv /sources
  /appels /candidatures /labels.json /conseil /conseil/membres /conseil/seances /conseil/deliberations /conseil/deliberations.csv
  /conseil/deliberations.json /financements /financements/tableau.csv /financements/tableau.json
  /acteurs/faits-entreprises.csv /champions /champions.csv /champions/cohortes /champions/cohortes.json /champions/cohortes.csv
  /.well-known/did.json /journal/cles.json`.split(/\s+/);
const examplePaths =
  '/ /en /territoire /programme /engagements /labels /international /agenda /rapports-annuels /territoire/presse /financements/appels /places'.split(
    ' ',
  );
const teamPaths = 'contacts adherents adherents.csv personnes personnes.csv enquetes colonnes evenements'
  .split(' ')
  .map((one) => `/territoire/${one}`);

/** Links that are followed, three of each kind at most. */
const followed = [
  /^\/actualites\/(?!nouvelle$)[\w-]+$/,
  /^\/acteurs\/\w+-optique$/,
  /^\/acteurs\/\w+-optique\/chiffres$/,
  /^\/acteurs\/imports\/[\w-]{36}$/,
  /^\/conseil\/seances\/(?!nouvelle$)[\w-]+$/,
  /^\/conseil\/deliberations\/[\w-]+$/,
  /\.votes\.json$/,
  /^\/candidatures\/(?!nouvelle$)[\w-]+$/,
  /\/pieces\/[\w-]{36}$/,
  /^\/financements\/enveloppes\/(?!nouvelle$)[\w-]+$/,
  /^\/financements\/dossiers\/[\w-]{36}$/,
  /^\/financements\/paiements\/fichiers\//,
  /^\/financements\/releves\/[\w-]{36}(\/original)?$/,
  /^\/champions\/cohortes\/[\w-]+$/,
  /^\/attestations\/(?!cohortes)[\w-]+$/,
  /\/attestation\.json$/,
  /^\/logos\/acteurs\//,
  /^\/agenda\/[\w-]+$/,
  /^\/rapports-annuels\/\d+$/,
  /^\/financements\/appels\/[\w-]+$/,
  /^\/places\/(?!nouve)[\w-]+$/,
  /^\/international\/missions\/[\w-]+$/,
];

const [release, ...only] = process.argv.slice(2);
assert.ok(release, 'usage: make-fixtures.ts <release> [instance…]');
for (const content of ['own', ...storyInstances] as const) {
  // The own instance is made only on request: the `-texts` fixture is one that went through every release.
  if (only.length > 0 ? !only.includes(content) : content === 'own') continue;
  const dataFolder = filesFolder();
  const name = `fixtures/${release}-${content}`;
  writeSnapshot(new URL(`${name}.json.br`, import.meta.url), await make(content, dataFolder));
  const [totem = '', out = ''] = ['../../bin/totem.mjs', `${name}.tar.gz`].map((path) =>
    fileURLToPath(new URL(path, import.meta.url)),
  );
  if (content.startsWith('people')) continue;
  for (const command of [['verify'], ['backup', '--out', out]])
    execFileSync(process.execPath, [totem, ...command, '--data', dataFolder], {
      env: cleanEnvironment(),
      stdio: 'inherit',
    });
}
// A story that stopped early leaves its servers open.
process.exit(0);

/** Answers the addresses to read besides the usual ones. */
async function fill(world: World, instance: Instance): Promise<string[]> {
  if (instance === 'own') {
    await fillOwn(world);
    return fillCompanies(world);
  }
  const ctx = { ...world.ctx, author: { kind: 'system', id: 'example', mandateId: null } } as const;
  const hasExample = ['example', 'people-1'].includes(instance);
  if (!startEmpty.includes(instance))
    await (hasExample ? loadExample(ctx, () => {}) : loadPeopleExample(ctx));
  if (instance === 'example') await loadExampleYear(ctx);
  await fillFromStories(world, instance);
  return examplePaths;
}

async function make(instance: Instance, dataFolder: string): Promise<Snapshot> {
  const example = instance !== 'own' && !startEmpty.includes(instance);
  const content = example ? 'example' : 'own';
  const source = await openPglite({
    folder: join(dataFolder, 'database'),
    template: await preparedArchive(),
    unsynced: true,
  });
  try {
    const folder = join(dataFolder, 'files');
    const base = worldOn(source, { example, sandbox: false });
    const parts = { ...base.parts, files: createDiskStore(folder) };
    const app = createApp(parts);
    let lastCookie = '';
    const visitor = (): Visitor =>
      new Visitor((request) => {
        lastCookie = request.headers.get('cookie') ?? '';
        return app(request);
      });
    const enter = async (mandate: string): Promise<Visitor> => {
      const who = visitor();
      await who.post('/entrer-comme', { mandate: exampleId(mandate) });
      return who;
    };
    const world: World = { ...base, parts, ctx: contextOf(parts, nobody), visitor, enter };
    await declareInstance(parts.database, content, parts.now());
    const otherPaths = await fill(world, instance);
    await setUpKeys({ ...world.ctx, author: { kind: 'system', id: 'command-line', mandateId: null } });
    assert.ok((await issueCredentials(world.ctx, parts.publicUrl)) >= 4 || instance.startsWith('people'));
    // `signIn` takes an address's newest link.
    world.at(new Date(parts.now().getTime() + 60_000).toISOString());

    const [own] = await select<{ slug: string }>(source, 'select slug from label.candidature');
    const dossier = `/candidatures/${own?.slug}`;
    const readers = new Map([['', [...otherPaths, ...publicPaths]]]);
    for (const [key, paths] of Object.entries({
      'territory-lead': example ? teamPaths : [`${dossier}/dossier/pieces`, `${dossier}/depots/1`],
      'programme-office': ['/instruction'],
      operator: ['/financements/dossiers', '/financements/paiements', '/financements/releves'],
    })) {
      if (startEmpty.includes(instance)) break;
      await (example ? enter(`mandate/${key}`) : signIn(world, `${key}@exemple.invalid`));
      readers.set(lastCookie, paths);
    }
    const stored = await dump(source);
    const answers: Answer[] = [];
    for (const [cookie, paths] of readers)
      answers.push(...(await crawl(visitor(), cookie, paths, stored.tables)));
    const checkpoint = await visitor().raw('/journal/point-de-controle.json');
    assert.equal(checkpoint.status, 200);
    return {
      format: 11,
      content,
      takenAt: parts.now().toISOString(),
      // Again, since opening a personal link is recorded.
      ...(await dump(source)),
      files: filesIn(folder),
      answers,
      checkpoint: await checkpoint.text(),
    };
  } finally {
    await source.close();
  }
}

async function crawl(
  visitor: Visitor,
  cookie: string,
  first: readonly string[],
  tables: readonly Table[],
): Promise<Answer[]> {
  const fold = (text: string | null | undefined): string => (text ?? '').replace(/\s+/g, ' ');
  const texts = [...new Set(tables.flatMap((table) => table.rows.flat()).map(fold))].filter(
    (text) => text.length > 10 && text.includes(' '),
  );
  const letters = (text: string): string => text.replace(/\P{L}/gu, '');
  const storedLetters = texts.map(letters).join(' ');
  const paths = new Set(first);
  const answers: Answer[] = [];
  for (const path of paths) {
    const { status, page, data } = await read(visitor, path, cookie);
    if (status !== 200) {
      process.stdout.write(`Left out: ${path} answers ${status}\n`);
      continue;
    }
    const main = page?.root.querySelector('main');
    const text = fold(main?.structuredText);
    const amounts = text.match(/\b\d{1,3}( \d{3})*(,\d\d)? €/g) ?? [];
    // A formatted text does not appear as it is stored: its paragraphs are recognised by their letters.
    const rendered = (main?.querySelectorAll('.prose p, .prose li') ?? [])
      .map((one) => fold(one.structuredText))
      .filter((one) => letters(one).length > 10 && storedLetters.includes(letters(one)));
    const shows = [...new Set([...texts.filter((one) => text.includes(one)), ...rendered, ...amounts])];
    answers.push(page ? { path, cookie, shows } : { path, cookie, data });
    for (const link of main?.querySelectorAll('a, img') ?? []) {
      const href = link.getAttribute('href') ?? link.getAttribute('src') ?? '';
      const kind = followed.find((one) => one.test(href));
      if (kind && [...paths].filter((one) => kind.test(one)).length < 3) paths.add(href);
    }
  }
  return answers;
}
