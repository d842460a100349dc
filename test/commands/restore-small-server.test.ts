// A hosted plan: 30 connections, default lock settings, and an owner without special rights.
import assert from 'node:assert/strict';
import { type ChildProcess, execFile } from 'node:child_process';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { readArchive, signingKeysName, writeArchive } from '#cli/backup/archive.ts';
import { unfinishedRestoreIn } from '#cli/embedded-folder.ts';
import { openServer } from '#kit/db/server-source.ts';
import { cleanEnvironment, startApp } from '../browser/start-app.ts';
import { until } from '../crash/restart-under-traffic.ts';
import { filesFolder } from '../harness/files-folder.ts';
import { ownServer } from '../postgres/own-server.ts';
import { fixture, readSnapshot, select } from '../upgrade/snapshot.ts';

const program = fileURLToPath(new URL('../../bin/totem.mjs', import.meta.url));

/** Resolves to the exit code, and the error's code if there is one. */
type Run = Promise<string> & { readonly child: ChildProcess };

function commandsOn(dataFolder: string, url = ''): (...args: string[]) => Run {
  return (...args) => {
    const { promise, resolve } = Promise.withResolvers<string>();
    const env = { ...cleanEnvironment(), DATABASE_URL: url };
    const child = execFile(
      process.execPath,
      [program, ...args, '--data', dataFolder, '--json'],
      { env },
      (error, out) =>
        resolve(error ? (error.signal ?? `${error.code} ${JSON.parse(out || '{}').error}`) : '0'),
    );
    return Object.assign(promise, { child });
  };
}

async function killWhen(run: Run, isTime: () => boolean | Promise<boolean>): Promise<void> {
  while (run.child.exitCode === null && !(await isTime())) await wait(50);
  run.child.kill('SIGKILL');
  assert.equal(await run, 'SIGKILL');
}

async function statusOf(url: string): Promise<number> {
  const response = await fetch(url);
  await response.arrayBuffer();
  return response.status;
}

test('beside a running site that nobody set up, a restore fails, is killed, and then succeeds', async (t) => {
  const server = await ownServer();
  if (!server) return t.skip('no PostgreSQL server here');
  t.after(server.remove);
  const admin = openServer(server.url);
  const connection = await admin.acquire();
  // With a role of this name, the extensions are created in Totem's own schema.
  for (const statement of [
    'alter system set max_connections = 30',
    'create role totem login',
    'create database site owner totem',
  ])
    await connection.exec(statement);
  admin.release(connection);
  await admin.close();
  await server.stop('fast');
  await server.start();
  const url = `postgresql://totem@127.0.0.1:${server.port}/site`;
  const source = openServer(url);
  t.after(source.close);
  const dataFolder = filesFolder();
  const totem = commandsOn(dataFolder, url);
  const app = await startApp({ dataFolder, args: ['--empty'], env: { DATABASE_URL: url } });
  t.after(app.kill9);
  const backup = fileURLToPath(fixture('7153cd828-example.tar.gz'));

  await select(source, 'create table public.other ()');
  assert.equal(await totem('restore', backup), '3 TARGET_NOT_EMPTY');
  await select(source, 'drop table public.other');
  assert.equal(await totem('restore', backup, '--obligations', filesFolder()), '1 FAILED');
  assert.equal(await totem('verify'), '0');
  assert.equal(await statusOf(String(/\S+\/installation\/\S+/.exec(app.output()))), 200);

  const accounts = (): Promise<unknown[]> => select(source, 'select from people.person').catch(() => []);
  await killWhen(totem('restore', backup), async () => (await accounts()).length > 0);
  for (const path of ['/', '/acteurs', '/readyz']) assert.equal(await statusOf(app.url + path), 503, path);
  for (const command of [
    ['start', '--port', '0'],
    ['migrate'],
    ['verify'],
    ['backup', '--out', join(dataFolder, 'out')],
  ])
    assert.equal(await totem(...command), '3 RESTORE_UNFINISHED');

  assert.equal(await totem('restore', backup), '0');
  const addresses = (): string[] => app.output().match(/http:\/\/localhost:\d+(?=\s)/g) ?? [];
  await until(() => addresses().length === 2);
  assert.equal(await statusOf(`${addresses()[1]}/acteurs`), 200);
  assert.equal(await totem('restore', backup), '3 TARGET_NOT_EMPTY');
  await app.stop();
  assert.equal(await totem('verify'), '0');
  const people = readSnapshot(fixture('7153cd828-example.json.br')).tables.find(
    ({ name }) => name === 'people.person',
  );
  assert.equal((await accounts()).length, people?.rows.length);
  assert.deepEqual(await select(source, `select from pg_namespace where nspname like 'before_restore%'`), []);
});

test('a data folder that nobody set up is replaced, with its signing key, even after a killed restore', async () => {
  const [original, target] = [filesFolder(), filesFolder()];
  assert.equal(await commandsOn(original)('migrate'), '0');
  cpSync(original, target, { recursive: true });
  for (const dataFolder of [original, target])
    await (await startApp({ dataFolder, args: ['--empty'] })).stop();
  const keysIn = (folder: string): Buffer[] =>
    readdirSync(folder)
      .filter((name) => name.startsWith(signingKeysName))
      .sort()
      .map((name) => readFileSync(join(folder, name)));
  const keys = [original, target].flatMap(keysIn);
  const [plain, backup] = [join(original, 'plain'), join(original, 'with-key')];
  assert.equal(await commandsOn(original)('backup', '--out', plain), '0');
  await writeArchive(
    backup,
    (async function* () {
      yield* readArchive(plain);
      yield { name: signingKeysName, bytes: readFileSync(join(original, signingKeysName)) };
    })(),
  );

  const totem = commandsOn(target);
  await killWhen(totem('restore', backup), () => unfinishedRestoreIn(target) !== null);
  assert.equal(await totem('start', '--port', '0'), '3 RESTORE_UNFINISHED');
  assert.equal(await totem('restore', backup), '0');
  assert.deepEqual(keysIn(target), keys);
  assert.equal(await totem('keys', 'rotate'), '0');
});
