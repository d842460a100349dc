import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { after, test } from 'node:test';
import { readCall } from '#cli/read-call.ts';
import { runCommand } from '#cli/run-command.ts';
import { dataFolderOf, startApp } from '../browser/start-app.ts';

const dataFolder = dataFolderOf('sign-in-link');
after(() => rmSync(dataFolder, { recursive: true, force: true }));

async function signInLink(...args: string[]): Promise<{ code: number; out: string; err: string }> {
  const out: string[] = [];
  const err: string[] = [];
  const call = readCall(['sign-in-link', '--data', dataFolder, ...args], {});
  const print = (line: string): number => out.push(line);
  const code = await runCommand(call, {
    io: {
      lang: call.lang,
      json: call.json,
      out: print,
      write: print,
      err: (line) => err.push(line),
      input: Readable.from([]),
    },
    untilStopped: async () => {},
  });
  return { code, out: out.join('\n'), err: err.join('\n') };
}

test('sign-in-link wants one address and an existing database', async () => {
  assert.equal((await signInLink()).code, 2);
  assert.equal((await signInLink('a@example.org', 'b@example.org')).code, 2);
  const missing = join(dataFolder, 'missing');
  assert.match((await signInLink('a@example.org', '--data', missing)).err, /Aucune base/);
  assert.equal(existsSync(missing), false);
});

test('a public example has no demo, and its operator prints links whether it runs or not', async () => {
  const email = 'operator@exemple.invalid';
  if (!existsSync(join(dataFolder, 'database'))) await (await startApp({ dataFolder })).stop();
  const before = await signInLink(email);
  const app = await startApp({
    dataFolder,
    args: ['--empty', '--lang', 'en'],
    env: { PUBLIC_URL: 'https://totem.example.org' },
  });
  try {
    for (const path of ['/entrer-comme', '/boite-locale'])
      assert.equal((await fetch(app.url + path)).status, 404);
    assert.match(app.log(), /--empty changes nothing.*--demo opens them/s);
    const { link } = JSON.parse((await signInLink(email.toUpperCase(), '--json')).out) as { link: string };
    assert.equal(new URL(link).origin, 'https://totem.example.org');
    for (const printed of [before.out, link])
      for (const status of [303, 410]) {
        const used = await fetch(app.url + new URL(printed).pathname, { method: 'POST', redirect: 'manual' });
        assert.equal(used.status, status);
      }
    const { pathname } = new URL((await signInLink(email, '--lang', 'en')).out);
    assert.match(pathname, /^\/connexion\/[\w-]{43}$/);
    const locationOf = async (path: string, init: RequestInit): Promise<string | null> =>
      (await fetch(app.url + path, { ...init, redirect: 'manual' })).headers.get('location');
    assert.equal(await locationOf(pathname, {}), null, 'a program is not redirected');
    assert.equal(await locationOf(pathname, { headers: { 'sec-fetch-site': 'none' } }), `/en${pathname}`);
    assert.equal(await locationOf(`/en${pathname}`, { method: 'POST' }), '/en/mon-espace');
    assert.equal((await signInLink('nobody@example.org')).code, 1);
    const { commandPort } = JSON.parse(readFileSync(join(dataFolder, 'control.json'), 'utf8')) as {
      commandPort: number;
    };
    assert.equal(
      (await fetch(`http://127.0.0.1:${commandPort}/`, { method: 'POST', body: email })).status,
      403,
    );
  } finally {
    await app.stop();
  }
});
