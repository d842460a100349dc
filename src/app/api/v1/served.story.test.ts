// The API through a real HTTP server, as other people's programs meet it.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { createServedApp } from '#app/app.ts';
import { DatabaseUnavailable } from '#kit/db/database-error.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { serving } from '../../../../test/harness/api-recipes.ts';
import { onPeople } from '../../../../test/harness/world.ts';

const root = fileURLToPath(new URL('../../../../', import.meta.url));
const run = promisify(execFile);

/** Compiled with the generated client, so that its types are checked too. */
const program = `import * as api from './client.ts';

export async function use(writer: string, reader: string) {
  const as = (token: string) => ({ headers: { authorization: 'Bearer ' + token } });
  const own = as(writer);
  for (const name of ['Acme', 'Borée', 'Cirrus']) await api.createActor({ name, kind: 'startup' }, { idempotencyKey: name.length + name[0] }, own);
  const names: string[] = [];
  let cursor: string | undefined;
  do {
    const page = await api.listActors({ limit: 2, kind: ['startup', 'sme'], cursor });
    if (page.status !== 200) throw new Error(page.data.detail);
    names.push(...page.data.items.map((one) => one.name));
    cursor = page.data.next === null ? undefined : (new URL(page.data.next).searchParams.get('cursor') ?? undefined);
  } while (cursor);
  const ifMatch = (await api.getActor('acme', {}, own)).headers.get('etag') ?? '';
  const edited = await api.updateActor('acme', { summary: { en: 'Sensors' } }, { ifMatch }, own);
  const invalid = await api.updateActor('acme', { siren: '1', website: 'a b' }, {}, own);
  const statuses: number[] = [
    (await api.createActor({ name: 'Dune', kind: 'sme' })).status,
    (await api.deleteActor('acme', {}, as(reader))).status,
    (await api.getActor('nobody')).status,
    (await api.updateActor('acme', { name: 'Acme 2' }, { ifMatch }, own)).status,
    invalid.status,
  ];
  let last = await api.listContacts({}, own);
  for (let sent = 0; sent < 20 && last.status === 200; sent += 1) last = await api.listContacts({}, own);
  return {
    names,
    summary: edited.status === 200 && edited.data.summary,
    faulty: invalid.status === 422 && invalid.data.errors?.map((one) => one.field),
    statuses: [...statuses, last.status, (await api.listContacts({}, as(reader))).status],
    waits: Number(last.headers.get('retry-after')) > 0,
  };
}
`;

onPeople(
  'a client generated from the OpenAPI document pages, creates, edits and meets each error',
  async (world) => {
    const tokens = [await apiAs(world, 'territory-lead'), await apiAs(world, 'territory-lead', 'read')].map(
      (one) => one.token,
    );
    // Inside the repository, where the client finds its runtime.
    await mkdir(`${root}.cache`, { recursive: true });
    const folder = await mkdtemp(`${root}.cache/client-`);
    await serving(world, 12, async (url) => {
      await writeFile(`${folder}/openapi.json`, await (await fetch(`${url}/api/openapi.json`)).text());
      await writeFile(`${folder}/program.ts`, program);
      const compilerOptions = {
        strict: true,
        skipLibCheck: true,
        module: 'preserve',
        target: 'es2022',
        types: [],
        rewriteRelativeImportExtensions: true,
      };
      await writeFile(`${folder}/tsconfig.json`, JSON.stringify({ compilerOptions, files: ['program.ts'] }));
      const bin = (name: string, ...args: string[]) =>
        run(`${root}node_modules/.bin/${name}`, args, { cwd: folder }).catch((error) =>
          assert.fail(`${error}${error.stdout}`),
        );
      await bin('oazapfts', '--include=v1', 'openapi.json', 'client.ts');
      await bin('tsc', '-p', '.');
      const { use } = await import(pathToFileURL(`${folder}/program.js`).href);
      assert.deepEqual(await use(...tokens), {
        names: ['Acme', 'Borée', 'Cirrus'],
        summary: { fr: null, en: 'Sensors' },
        faulty: ['siren', 'website'],
        statuses: [401, 403, 404, 412, 422, 429, 200],
        waits: true,
      });
    }).finally(() => rm(folder, { recursive: true }));
  },
);

onPeople('the curl examples of the manual answer as it says', async (world) => {
  const manual = await readFile(`${root}docs/reference/api.md`, 'utf8');
  const script = [...manual.matchAll(/^```sh\n(.*?)^```/gms)].map(([, lines]) => lines).join('');
  const expected = [...script.matchAll(/^# (\d{3})\b/gm)].map(([, status]) => status);
  const { token } = await apiAs(world, 'territory-lead');
  await serving(world, 100, async (url) => {
    const curl = `curl() { command curl -q --noproxy '*' -sS -w '%{stderr}%{http_code}\\n' "$@"; }`;
    const env = { PATH: process.env['PATH'], TOTEM: url, TOKEN: token ?? '' };
    const { stderr } = await run('bash', ['--norc', '-ec', `${curl}\n${script}`], { env });
    assert.ok(expected.length > 10);
    assert.deepEqual(stderr.trim().split('\n'), expected);
  });
});

onPeople(
  'an outage is a 503, and a client that keeps sending invalid tokens is told to wait',
  async (world) => {
    const app = createServedApp({ ...world.parts, log: () => {} });
    const send = (authorization: string) =>
      app(new Request('http://localhost:3000/api/v1/actors', { headers: { authorization } }), {
        id: '1',
        route: '',
        client: { key: '192.0.2.1', loopback: false },
      });
    for (let sent = 0; sent < 300; sent += 1) assert.equal((await send('none')).status, 401);
    assert.equal((await send('none')).status, 429);
    const { token } = await apiAs(world, 'territory-lead');
    assert.equal((await send(`Bearer ${token}`)).status, 200);
    const connection = await world.source.acquire();
    const { query } = connection;
    world.source.release(connection);
    connection.query = () => Promise.reject(new DatabaseUnavailable(new Error('stopped')));
    const { status, headers } = await send(`Bearer ${token}`);
    connection.query = query;
    assert.deepEqual(
      [status, headers.get('content-type'), headers.get('retry-after')],
      [503, 'application/problem+json', '5'],
    );
  },
);
