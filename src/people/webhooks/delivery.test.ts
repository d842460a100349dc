// Requests go to this file's own loopback server only. Other ranges are tested without connecting.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { isListed, isPublicAddress, urlFault } from '#kit/http/outside-address.ts';
import { startReceiver } from '../../../test/harness/webhook-receiver.ts';
import { failedWith, holdTime, type Outcome, retryTime } from './delivery.rules.ts';
import { webhookPoster } from './post.gateway.ts';

const receiver = await startReceiver();
after(() => receiver.close());

test('only ordinary public addresses are public', () => {
  const special =
    `0.0.0.0 0.1.2.3 10.0.0.1 100.64.0.1 127.0.0.1 127.9.9.9 169.254.0.7 172.16.0.1 172.31.255.255 192.0.0.8
    192.0.2.1 192.168.1.1 198.18.0.1 224.0.0.1 240.0.0.1 255.255.255.255 :: ::1 fe80::1 fe80::1%eth0 fec0::1 fc00::1 fd12::1
    ff02::1 ::ffff:10.0.0.1 ::ffff:7f00:1 ::ffff:11.0.0.1 ::7f00:1 ::ffff:0:a00:1 64:ff9b::a00:1 64:ff9b:1::1 2002:a00:1::1
    2001::1 2001:db8::1 100::1 0x7f.1 example.org`.split(/\s+/);
  assert.deepEqual(special.filter(isPublicAddress), []);
  for (const address of ['11.0.0.1', '100.128.0.1', '172.32.0.1', '2a01::1'])
    assert.ok(isPublicAddress(address), address);
  assert.deepEqual(
    ['10.1.2.3', '10.2.0.1', '::1', '192.168.0.1'].map((one) => isListed(one, ['10.1.0.0/16', 'loopback'])),
    [true, false, true, false],
  );
});

test('an address is refused for its scheme, its credentials, or an IP address that the operator did not list', () => {
  for (const url of [
    'exemple.org',
    'ftp://exemple.org',
    'https://',
    'https://exemple.org/a b',
    'http://exemple.org:0',
  ])
    assert.equal(urlFault(url, []), 'URL_INVALID', url);
  assert.equal(urlFault('https://ana:secret@exemple.org', []), 'URL_CREDENTIALS');
  const hosts = [
    '127.0.0.1',
    '2130706433',
    '0x7f.1',
    '[::1]',
    '[::ffff:7f00:1]',
    'localhost',
    'app.localhost.',
  ];
  for (const host of hosts) {
    assert.equal(urlFault(`http://${host}/`, ['10.0.0.0/8']), 'URL_NOT_ALLOWED', host);
    assert.equal(urlFault(`http://${host}/`, ['loopback']), null, host);
  }
  assert.equal(urlFault('http://11.0.0.1/', []), 'URL_NOT_ALLOWED');
  assert.equal(urlFault('https://exemple.org/totem?cle=1', []), null);
});

function post(options: Partial<Parameters<typeof webhookPoster>[0]>, host = 'receiver.invalid') {
  const send = webhookPoster({
    allowed: ['127.0.0.1'],
    stopped: new AbortController().signal,
    resolve: async () => [{ address: '127.0.0.1', family: 4 }],
    ...options,
  });
  return send({ url: `http://${host}:${receiver.port}/in`, headers: {}, body: '{}' });
}

test('the guard checks every address of a name, at each attempt, and connects to those only', async () => {
  assert.deepEqual(await post({ allowed: [] }), failedWith('address'));
  assert.deepEqual(await post({ allowed: [] }, '127.0.0.1'), failedWith('address'));
  assert.deepEqual(await post({ resolve: () => Promise.reject(new Error('ENOTFOUND')) }), failedWith('dns'));
  assert.deepEqual(await post({ resolve: async () => [] }), failedWith('dns'));
  const resolve = async () =>
    ['127.0.0.1', '::ffff:127.0.0.1'].map((address, rank) => ({ address, family: rank ? 6 : 4 }));
  assert.deepEqual(await post({ resolve, allowed: ['10.0.0.0/8'] }), failedWith('address'));
  assert.equal(receiver.requests.length, 0);

  // Were the guard to fail here, the first address would answer.
  const answers = [['127.0.0.1'], ['127.0.0.1', '127.0.0.2']];
  const changing = async () => (answers.shift() ?? []).map((address) => ({ address, family: 4 }));
  assert.equal((await post({ resolve: changing }))?.status, 204);
  assert.deepEqual(await post({ resolve: changing }), failedWith('address'));
  assert.deepEqual(answers, [], 'one look-up for each attempt');
  assert.deepEqual(
    receiver.requests.splice(0).map((one) => one.headers['host']),
    [`receiver.invalid:${receiver.port}`],
  );
});

test('no redirect is followed, no body is awaited, and a silent receiver times out', async () => {
  receiver.answer = (response) => response.writeHead(307, { location: `${receiver.url}/elsewhere` }).end();
  assert.equal((await post({}))?.status, 307);
  assert.deepEqual(
    receiver.requests.map((one) => one.path),
    ['/in'],
  );
  receiver.answer = (response) => response.writeHead(429, { 'retry-after': '120' }).write('without end');
  assert.deepEqual(await post({}), { status: 429, failure: null, retryAfter: '120' });
  receiver.answer = (response) => response.destroy();
  assert.deepEqual(await post({}), failedWith('connection'));
  receiver.answer = () => {};
  assert.deepEqual(await post({ timeoutMs: 50 }), failedWith('timeout'));
  const stop = new AbortController();
  receiver.answer = () => stop.abort();
  assert.equal(await post({ stopped: stop.signal }), null);
});

test('retries follow the schedule with jitter, and wait at least as long as Retry-After asks', () => {
  const at = new Date('2026-11-23T09:00:00Z');
  const answered = (status: number, retryAfter: string | null = null): Outcome => ({
    status,
    failure: null,
    retryAfter,
  });
  const seconds = (time: Date | null) => time && Math.round((time.getTime() - at.getTime()) / 1000);
  const hours = [2, 5, 10, 14, 20, 24].map((hour) => hour * 3600);
  assert.deepEqual(
    Array.from({ length: 10 }, (_, rank) => seconds(retryTime(rank + 1, answered(500), at, 0))),
    [5, 300, 1800, ...hours, null],
  );
  assert.equal(seconds(retryTime(2, answered(500), at, 1)), 360);
  const asked = ['120', 'Mon, 23 Nov 2026 09:10:00 GMT', '1', 'soon', '9'.repeat(400)];
  assert.deepEqual(
    asked.map((value) => seconds(retryTime(1, answered(503, value), at, 0))),
    [120, 600, 5, 5, 86_400],
  );
  assert.deepEqual(
    [answered(500), answered(503), answered(429, '60'), failedWith('timeout')].map((one) =>
      seconds(holdTime(one, at)),
    ),
    [null, 5, 60, 5],
  );
});
