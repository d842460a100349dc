import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createServedApp } from '#app/app.ts';
import { newSecret } from '#kit/base/ids.ts';
import { rateLimits } from '#kit/http/rate-limits.ts';
import type { App } from '#kit/http/request-info.ts';
import type { Log } from '#kit/ui/handle.ts';
import { onEmpty, type World } from '../../test/harness/world.ts';
import { type HttpServer, type HttpServerParts, startHttpServer } from './http-server.ts';
import { createLog } from './log.ts';
import { startMetrics } from './metrics.ts';
import { readCall } from './read-call.ts';

interface Served {
  send(path: string, init?: RequestInit): Promise<Response>;
  lines: string[];
  server: HttpServer;
}

async function serving(
  app: (log: Log) => App,
  work: (served: Served) => Promise<void>,
  { trustedProxies = [], ...parts }: Partial<HttpServerParts> & { trustedProxies?: string[] } = {},
) {
  const lines: string[] = [];
  const log = createLog('info', (line) => lines.push(line));
  const server = await startHttpServer(
    { port: 0, host: '127.0.0.1', trustedProxies },
    { appAt: () => app(log), log, databaseAnswers: async () => true, ...parts },
  );
  const send: Served['send'] = (path, init) =>
    fetch(`http://127.0.0.1:${server.port}${path}`, { redirect: 'manual', ...init });
  try {
    await work({ send, lines, server });
  } finally {
    await server.close();
  }
}

const site = (world: World) => (log: Log) => createServedApp({ ...world.parts, log });
const from = (address: string, init = {}) => ({ ...init, headers: { 'x-forwarded-for': address } });

/** An application to which this client has sent `count` requests, none refused. */
async function exhausted(world: World, key: string, path: string, init: RequestInit, count: number) {
  const app = createServedApp(world.parts);
  const info = { id: 'earlier', client: { key, loopback: false }, route: '' };
  for (let sent = 0; sent < count; sent++)
    assert.notEqual((await app(new Request(`http://localhost${path}`, init), info)).status, 429);
  return app;
}

onEmpty('a request is logged with its time, its id and its pattern, never its token', (world) =>
  serving(site(world), async ({ send, lines }) => {
    const token = newSecret();
    const answer = await send(`/connexion/${token}?vers=/secret`, {
      headers: { cookie: `totem_session=${token}` },
    });
    const { time, level, requestId, method, route, status } = JSON.parse(lines.join());
    assert.deepEqual(
      { level, requestId, method, route, status },
      {
        level: 'info',
        requestId: answer.headers.get('x-request-id'),
        method: 'GET',
        route: '/connexion/:token',
        status: answer.status,
      },
    );
    assert.ok(Date.parse(time) > 0);
    assert.doesNotMatch(lines.join(), new RegExp(`${token}|secret`));
  }),
);

onEmpty('a form is read up to a megabyte, whether or not its length is announced', (world) =>
  serving(site(world), async ({ send }) => {
    const headers = { 'content-type': 'application/x-www-form-urlencoded' };
    for (const [padding, status] of [
      [10, 303],
      [1_000_000, 413],
    ] as const) {
      const text = `padding=${'x'.repeat(padding)}&email=ana%40example.org`;
      for (const body of [text, new Blob([text]).stream()]) {
        const init = { method: 'POST', headers, body, duplex: 'half' };
        assert.equal((await send('/connexion', init)).status, status);
      }
    }
  }),
);

onEmpty('the demo is closed to a request that came through a proxy', (world) =>
  serving(
    (log) => createServedApp({ ...world.parts, log, demo: true }),
    async ({ send }) => {
      assert.equal((await send('/entrer-comme')).status, 200);
      assert.equal((await send('/entrer-comme', { headers: { 'X-Real-IP': '192.0.2.1' } })).status, 404);
    },
  ),
);

test('a password or a token quoted by an error does not reach the log', () => {
  const lines: { error: string }[] = [];
  const token = newSecret();
  const log = createLog('warn', (line) => lines.push(JSON.parse(line)));
  log({ level: 'info', route: '/' });
  log({ level: 'error', error: `smtp://ana:s3cret@mail.example refused /connexion/${token}\n${token}` });
  assert.deepEqual(
    lines.map((line) => line.error),
    ['smtp://ana:[hidden]@mail.example refused /connexion/[hidden]\n[hidden]'],
  );
});

onEmpty('HSTS is sent under an https address only', async ({ parts }) => {
  const header = async (publicUrl: string) =>
    (await createServedApp({ ...parts, publicUrl })(new Request('http://localhost/connexion'))).headers.get(
      'strict-transport-security',
    );
  assert.equal(await header('https://totem.example.org'), 'max-age=31536000');
  assert.equal(await header('http://totem.example.org'), null);
});

onEmpty('without the database the process is alive but not ready', (world) =>
  serving(
    site(world),
    async ({ send }) => {
      assert.equal((await send('/healthz')).status, 200);
      const ready = await send('/readyz');
      assert.deepEqual([ready.status, await ready.text()], [503, 'database unavailable\n']);
    },
    { databaseAnswers: async () => false },
  ),
);

onEmpty('metrics count requests by pattern, on their own port', async (world) => {
  const metrics = await startMetrics({ port: 0, host: '127.0.0.1' }, [
    { name: 'totem_unknown', help: 'Cannot be read.', read: () => Promise.reject(new Error('down')) },
  ]);
  await serving(
    site(world),
    async ({ send }) => {
      assert.equal((await send('/metrics')).status, 404);
      assert.equal((await send('/readyz')).status, 200);
      const text = await (await fetch(metrics.url)).text();
      assert.match(text, /_seconds_count\{method="GET",route="other",status="404"\} 1/);
      assert.match(text, /_seconds_count\{method="GET",route="\/readyz",status="200"\} 1/);
      assert.match(text, /^totem_unknown Nan$/im);
    },
    { observe: metrics.observe },
  ).finally(metrics.close);
});

onEmpty('a client over the limit of forms gets 429; its neighbours and its reads do not', async (world) => {
  const post = { method: 'POST' };
  const app = await exhausted(world, '2001:db8:0:1::/64', '/sortie', post, rateLimits.forms.points);
  await serving(
    () => app,
    async ({ send, lines }) => {
      // What the client wrote in the header is on the left, and is not believed.
      const refused = await send('/en/sortie', from('192.0.2.9, 2001:db8:0:1::77', post));
      assert.equal(refused.status, 429);
      assert.ok(Number(refused.headers.get('retry-after')) > 0);
      assert.match(await refused.text(), /Too many requests have been sent from your network/);
      assert.equal(JSON.parse(lines.join()).client, '2001:db8:0:1::/64');
      assert.equal((await send('/sortie', from('2001:db8:0:2::77', post))).status, 303);
      assert.equal((await send('/connexion', from('2001:db8:0:1::77'))).status, 200);
    },
    { trustedProxies: ['127.0.0.0/8'] },
  );
  await serving(
    () => app,
    async ({ send }) => {
      const untrusted = await send('/sortie', from('2001:db8:0:1::77', post));
      assert.equal(untrusted.status, 303, 'without a trusted proxy the header is ignored');
    },
  );
});

onEmpty('a form that sends mail has a limit of its own, which leaves the other forms open', async (world) => {
  const [path, post] = ['/acteurs/any/revendication', { method: 'POST' }];
  const app = await exhausted(world, '127.0.0.1', path, post, rateLimits.mail.points);
  await serving(
    () => app,
    async ({ send }) => {
      assert.equal((await send(path, post)).status, 429);
      assert.equal((await send('/financements/appels/any/inscription', post)).status, 404);
      const body = new URLSearchParams({ email: 'ana@example.org' });
      assert.equal((await send('/connexion', { ...post, body })).status, 303);
    },
  );
});

onEmpty('cached pages are not counted; other reads are, and a program is refused in JSON', async (world) => {
  const { points } = rateLimits.reads;
  await exhausted(world, '192.0.2.1', '/donnees', {}, points + 1);
  const app = await exhausted(world, '192.0.2.1', '/mon-espace', {}, points);
  await serving(
    () => app,
    async ({ send }) => {
      const refused = await send('/api/reconciliation/acteurs', from('192.0.2.1:50123'));
      assert.deepEqual([refused.status, (await refused.json()).error], [429, 'TOO_MANY_REQUESTS']);
      assert.equal((await send('/donnees?utm_source=1', from('192.0.2.1'))).status, 429);
      assert.equal((await send('/readyz', from('192.0.2.1'))).status, 200);
    },
    { trustedProxies: ['loopback'] },
  );
});

test('a stop lets a request under way finish, ends live streams and takes no new request', async () => {
  const [arrived, release] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const app: App = async (request) => {
    if (request.url.endsWith('/stream')) {
      const body = new ReadableStream({ start: (stream) => stream.enqueue(Buffer.from(':\n\n')) });
      return new Response(body, { headers: { 'content-type': 'text/event-stream' } });
    }
    arrived.resolve();
    await release.promise;
    return new Response('saved');
  };
  await serving(
    () => app,
    async ({ send, server }) => {
      const stream = await send('/stream');
      const slow = send('/slow');
      await arrived.promise;
      const closed = server.close();
      await assert.rejects(stream.text());
      await assert.rejects(send('/late'));
      release.resolve();
      assert.equal(await (await slow).text(), 'saved');
      await closed;
    },
  );
});

test('wrong operating variables are all named', () => {
  const env = { TRUSTED_PROXIES: '10.0.0.0/8, proxy.example', METRICS_PORT: 'abc', TOTEM_LOG: 'loud' };
  assert.deepEqual(readCall(['start'], env).faults, [
    'TRUSTED_PROXIES proxy.example',
    'METRICS_PORT abc',
    'TOTEM_LOG loud',
  ]);
});
