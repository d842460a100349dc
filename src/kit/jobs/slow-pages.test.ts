import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createSlowPages, mayShowWaiting } from './slow-pages.ts';

function visitTo(address, headers = { 'sec-fetch-dest': 'document' }) {
  const url = new URL(address, 'https://exemple.invalid');
  return {
    url,
    path: url.pathname,
    lang: 'fr',
    site: { identity: { name: 'Totem' } },
    href: (path) => path,
    request: new Request(url, { headers }),
  };
}

const ownFrame = { identity: { name: 'Vallée fictive', logo: '/logos/abc', home: '/' } };

test('a slow page is drawn once, and goes to the browser that waited for it', async () => {
  const answer = createSlowPages(1);
  const drawings = [];
  const draw = () => drawings[drawings.push(Promise.withResolvers()) - 1].promise;
  const ask = (client, query = '') =>
    answer(visitTo(`/acteurs/carte${query}`), client, draw, async () => ownFrame);
  for (const waiting of [await ask('a'), await ask('a')])
    assert.deepEqual([waiting.status, waiting.headers.get('refresh')], [202, '1']);
  assert.equal((await ask('a', '?_pause=1')).headers.get('refresh'), null);
  assert.equal(drawings.length, 1);
  drawings[0].resolve(new Response('carte'));
  assert.equal((await ask('b')).status, 202);
  assert.equal(await (await ask('a')).text(), 'carte');
  drawings[1].reject(new RangeError());
  await assert.rejects(ask('b'), RangeError);
  assert.equal((await ask('a')).status, 202);
});

test('a program, a download and a personal link get no waiting page', () => {
  const page = { method: 'GET', steady: true };
  assert.ok(mayShowWaiting(page, visitTo('/acteurs/carte')));
  assert.ok(mayShowWaiting(page, visitTo('/integrer/carte', { 'sec-fetch-dest': 'iframe' })));
  assert.ok(!mayShowWaiting(page, visitTo('/acteurs/carte', {})));
  assert.ok(!mayShowWaiting(page, visitTo('/programme.pdf')));
  assert.ok(!mayShowWaiting({ method: 'GET' }, visitTo('/connexion/abc')));
});

test('the waiting page has the name and logo of the site, and does not wait for them', async () => {
  const never = () => new Promise(() => {});
  const pageWith = async (frame) => (await createSlowPages(1)(visitTo('/'), 'a', never, frame)).text();
  assert.match(await pageWith(async () => ownFrame), /<header.*src="\/logos\/abc".*Vallée fictive/);
  for (const frame of [never, () => Promise.reject(new Error())])
    assert.match(await pageWith(frame), /<header.*Totem/);
});
