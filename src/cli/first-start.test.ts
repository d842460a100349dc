import assert from 'node:assert/strict';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import { parse } from 'node-html-parser';
import { firstStartWords } from './first-start.messages.ts';
import { FirstStart } from './first-start.ts';
import { startHttpServer } from './http-server.ts';

const address = { host: '127.0.0.1', port: 0, trustedProxies: [] };

test('a first start answers 503 with its progress, then gives its port to the site', async (t) => {
  const lines: string[] = [];
  const start = new FirstStart({ lang: 'en', err: (line) => lines.push(line) });
  start.begin(address);
  const listening = await start.server();
  assert.ok(listening);
  t.after(() => listening.close().closeAllConnections());
  const { port } = listening.address() as AddressInfo;
  const ask = (path: string, method = 'GET'): Promise<Response> =>
    fetch(`http://127.0.0.1:${port}${path}`, { method });
  start.next('example');

  const waiting = await ask('/en/acteurs?q="<b>');
  assert.deepEqual(
    [waiting.status, waiting.headers.get('retry-after'), waiting.headers.get('refresh')],
    [503, '2', '2'],
  );
  const page = parse(await waiting.text());
  assert.deepEqual(
    page.querySelectorAll('[role=status]').map((one) => one.text),
    [`${firstStartWords.example.en}…`, `${firstStartWords.example.fr}…`],
  );
  const pause = page.querySelector('a')?.getAttribute('href') ?? '';
  assert.equal(new URLSearchParams(pause).get('q'), '"<b>');
  assert.equal((await ask(`/${pause}`)).headers.get('refresh'), null);
  for (const answer of await Promise.all([ask('/healthz'), ask('/readyz?strict'), ask('/connexion', 'POST')]))
    assert.deepEqual([answer.status, await answer.text()], [503, 'starting\n']);
  assert.match(lines.at(-1) ?? '', /\d s$/);
  assert.doesNotMatch(lines.join(), /http:/);

  const second = new FirstStart({ lang: 'en', err: assert.fail });
  second.begin({ ...address, port });
  assert.equal(await second.server(), null);

  const appAt = () => async () => new Response('site');
  const site = await startHttpServer(address, {
    listening,
    appAt,
    log: () => {},
    databaseAnswers: async () => true,
  });
  assert.equal(site.port, port);
  assert.equal(await (await ask('/')).text(), 'site');
  assert.equal((await ask('/readyz')).status, 200);
});

test('another start opens no port early and prints no step', async () => {
  const start = new FirstStart({ lang: 'fr', err: assert.fail });
  start.next('example');
  assert.equal(await start.server(), null);
});
