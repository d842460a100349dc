import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, readFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { readCall } from '#cli/read-call.ts';
import { exampleId } from '#kit/base/ids.ts';
import { migrationFiles } from '#kit/db/migrate.ts';
import { gatherAssets } from '#kit/http/assets.ts';
import manifest from '../../package.json' with { type: 'json' };
import { cleanEnvironment, type RunningApp, startApp } from '../browser/start-app.ts';
import { camt053 } from '../harness/bank-statement.ts';
import { upload } from '../harness/bank-steps.ts';
import { buildContext, dockerInstructions, procfileWords } from '../harness/deployment-files.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import { asUser, installPackage } from '../harness/installed-package.ts';
import { until } from '../harness/local-servers.ts';
import { freshDatabase, postgresServer } from '../postgres/server.ts';

const installed = await installPackage();
after(installed.remove);
const at = (file: string): string => join(installed.folder, file);
const totem = (line: string, input?: string): Promise<string> => installed.run(line.split(' '), input);

test('the archive holds built code, assets, migrations and service files, and no TypeScript, test or benchmark', async () => {
  assert.ok(installed.files.includes('.cache/definitions.json'));
  const migrations = (await migrationFiles()).map((name) => `migrations/${name}`);
  for (const file of [
    'LICENSE',
    'deploy/totem.env',
    'deploy/totem.service',
    'dist/start.js',
    'dist/assets.json',
    'dist/THIRD-PARTY-LICENSES.txt',
    ...migrations,
  ])
    assert.ok(installed.files.includes(file), file);
  assert.deepEqual(
    installed.files.filter((file) => /^(test|bench|data)\/|\.tsx?$|\.test\./.test(file)),
    [],
  );
  assert.equal(existsSync(at('node_modules/.bin/node')), false, 'it brings no Node of its own');
});

test('the installation has no build tool or bundled library, and weighs under 230 MB', async () => {
  for (const name of ['esbuild', 'maplibre-gl', 'hono'])
    assert.equal(existsSync(at(`node_modules/${name}`)), false, name);
  const kibibytes = Number.parseInt(await asUser(installed.folder, 'du', ['-sk', 'node_modules']), 10);
  assert.ok(kibibytes * 1024 < 230e6, `${kibibytes} KiB`);
});

test('npx finds the command, which tells its version', async () => {
  assert.equal(
    await asUser(installed.folder, 'npx', ['--offline', 'totem', '--version']),
    `${manifest.version}\n`,
  );
});

test('the installed package serves the example with its assets, map and PDFs, and reads XML', async (t) => {
  const app = await installed.start();
  t.after(app.stop);
  const visitor = visitorAt(app.url);
  assert.match((await visitor.get('/')).text, /Digital Grenoble/);
  for (const path of ['/acteurs', '/acteurs/carte', '/conseil', '/financements', '/api/openapi.json'])
    assert.equal((await visitor.get(path)).status, 200, path);
  for (const [path, { body, encoding }] of gatherAssets(new URL('../../src/app/client.ts', import.meta.url))
    .files)
    assert.ok(Buffer.from(await (await visitor.raw(path)).arrayBuffer()).toString(encoding) === body, path);
  assert.match(await (await visitor.raw('/international/presse.pdf')).text(), /^%PDF-/);

  await visitor.post('/entrer-comme', { mandate: exampleId('mandate/territory-lead') });
  const logo = new FormData();
  const disc = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 4 4"><circle r="2"/></svg>';
  logo.set('files', new File([disc], 'logo.svg'));
  assert.equal((await visitor.raw('/acteurs/minalogic/logo', { method: 'POST', body: logo })).status, 303);

  await visitor.post('/entrer-comme', { mandate: exampleId('mandate/operator') });
  assert.match((await visitor.get('/en/mon-espace?guide=fund')).text, /Pay an instalment/);
  const iban = 'FR1420041010050500013M02606';
  const read = await upload(visitor, camt053({ iban, day: '2026-01-05', lines: [] }));
  assert.match(read.text.replaceAll(' ', ''), new RegExp(iban));

  await assert.rejects(totem('migrate'), { code: 3 }, 'the data folder is locked');
  assert.match(await totem('verify'), /intact/i);
  await totem('export --out out');
  assert.match(readFileSync(at('out/chiffres.csv'), 'utf8'), /entreprises-numeriques/);
  assert.match(await totem('funding export --format fec'), /JournalCode/);
});

test('the installed package imports Parquet compressed with Zstandard', async () => {
  // The first 37 fictitious units of `manyUnits`.
  copyFileSync(new URL('../fixtures/units-zstd.parquet', import.meta.url), at('units.parquet'));
  assert.match(await totem('register import --legal-units units.parquet --published 2026-01-01'), /\b37\b/);
});

test('the commands of the Procfile and of the Dockerfile build and start an empty instance without development dependencies', async (t) => {
  const server = await postgresServer({ tuned: true });
  if (!server) return t.skip('no PostgreSQL server here');
  t.after(() => server.stop());
  const folder = buildContext(installed);
  const PATH = `${dirname(process.execPath)}${delimiter}${process.env['PATH']}`;
  const shell = (command: string): unknown =>
    execFileSync('sh', ['-c', command], { cwd: folder, env: { ...cleanEnvironment(), PATH }, stdio: 'pipe' });
  const variables = {
    DATABASE_URL: await freshDatabase(server),
    TOTEM_SIGNING_KEY: (await totem('keys generate')).trim(),
  };
  const serve = async (program: string, args: string[], env: Record<string, string>): Promise<RunningApp> => {
    const app = await startApp({
      program: [join(folder, program)],
      args: [...args, '--host', '127.0.0.1'],
      env: { ...variables, ...env },
      dataFolder: filesFolder(),
    });
    t.after(app.kill9);
    const visitor = visitorAt(app.url);
    assert.equal((await visitor.get('/journal/point-de-controle.json')).status, 200);
    assert.equal((await visitor.get('/')).status, 200);
    await until('the set-up link', 30, () => app.output().includes('/installation/'));
    return app;
  };

  shell('npm run build');
  const [node, program = '', command, ...options] = procfileWords();
  const { host, trustedProxies } = readCall(options, {}).settings;
  assert.deepEqual([node, command, host], ['node', 'start', '0.0.0.0']);
  assert.ok(trustedProxies.includes('uniquelocal'));
  await (await serve(program, options, {})).stop();
  assert.equal(existsSync(join(folder, '.builds')), false, 'the start built nothing');

  const [install, pack = ''] = dockerInstructions('RUN');
  assert.match(install ?? '', /^npm ci --omit=dev/);
  shell(pack);
  const env = Object.fromEntries(
    dockerInstructions('ENV').flatMap((line) => line.split(' ').map((pair) => pair.split('='))),
  );
  assert.deepEqual(
    [env['HOST'], JSON.parse(dockerInstructions('CMD').join())],
    ['0.0.0.0', ['totem', 'start']],
  );
  const app = await serve('package/bin/totem.mjs', [], { ...env, DATABASE_URL: await freshDatabase(server) });
  const [check = '', ...args]: string[] = JSON.parse(
    dockerInstructions('HEALTHCHECK').join().split('CMD')[1] ?? '',
  );
  execFileSync(check, args, { env: { PATH, PORT: new URL(app.url).port } });
  await app.stop();
});
