import assert from 'node:assert/strict';
import sharp from 'sharp';
import { isIntact, verifyAll } from '#journal/public.ts';
import { sha256 } from '#kit/base/ids.ts';
import {
  allowLoopback,
  company,
  networkJson,
  order,
  SimulatedTerritory,
  sendFile,
  startSite,
} from '../../../test/harness/network-site.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { summaryPath } from '../model/summary.rules.ts';
import { checkClaims } from '../reading/site-client.queries.ts';

async function joined(world, territory) {
  const site = await startSite(() => territory.files());
  assert.ok('territories' in (await order(world, 'add', site.url)));
  return site;
}

const resultsOf = async (world, reach = {}) =>
  Object.fromEntries(
    (await order(world, 'refresh', null, reach)).territories.map((one) => [one.name, one.result]),
  );

onEmpty(
  'each bad answer has its result, the last good reading stays, and the other site is read',
  async (world) => {
    allowLoopback(world);
    const armor = new SimulatedTerritory('Armor', [company('Alpha')]);
    const iroise = new SimulatedTerritory('Iroise', []);
    const [site, other] = [await joined(world, armor), await joined(world, iroise)];
    const [{ readAt }] = (await networkJson(world)).territories;
    world.at('2026-11-23T10:00:00Z');
    armor.entries.push(company('Beta'));
    const edited = (edit) => (response, request) =>
      sendFile(response, edit(armor.files().get(request.path), request.path));
    const changed = (change) => (response, request) => {
      const before = {
        format: armor.format,
        entries: armor.entries,
        outline: structuredClone(armor.outline),
      };
      change();
      sendFile(response, armor.files().get(request.path));
      Object.assign(armor, before);
    };
    const endless = (response) => {
      const pump = () => response.write(Buffer.alloc(65_536, ' ')) && pump();
      response.on('drain', pump);
      pump();
    };
    const cases = [
      ['UNREACHABLE', (response) => response.destroy()],
      [
        'UNREACHABLE',
        (response) => response.writeHead(200, { 'content-length': 99 }).write('{', () => response.destroy()),
      ],
      ['HTTP_ERROR', (response) => response.writeHead(503).end()],
      ['TOO_LARGE', endless],
      ['TOO_LARGE', (response) => response.writeHead(200, { 'content-length': 1e9 }).write('{')],
      ['REDIRECT', (response) => response.writeHead(302, { location: `${other.url}/elsewhere` }).end()],
      ['INVALID', (response) => response.end('<html><script>alert(1)</script></html>')],
      ['INVALID', changed(() => Object.assign(armor, { entries: [company('Alpha', { slug: '../x' })] }))],
      ['INVALID', changed(() => Object.assign(armor, { entries: [company('Alpha'), company('Alpha')] }))],
      ['NEWER_FORMAT', changed(() => Object.assign(armor, { format: 2 }))],
      ['BAD_SIGNATURE', edited((text) => text.replace('Armor', 'Armour'))],
      ['PAGE_ALTERED', edited((text) => text.replace('Beta', 'Gamma'))],
      ['SIGNATURE_MISSING', (response) => response.writeHead(404).end()],
      ['KEY_CHANGED', (response, { path }) => sendFile(response, iroise.files().get(path))],
      ['NAME_TAKEN', changed(() => Object.assign(armor.outline.territory, { name: 'IROISE' }))],
      ['OTHER_TERRITORY', changed(() => Object.assign(armor.outline.territory, { id: crypto.randomUUID() }))],
      ['EXAMPLE', changed(() => Object.assign(armor.outline, { example: true }))],
    ] as const;
    for (const [failure, answer] of cases) {
      site.answer = answer;
      iroise.entries.push(company(`Entreprise ${iroise.entries.length}`));
      assert.deepEqual(await resultsOf(world), { Armor: failure, Iroise: 'read' });
      assert.partialDeepStrictEqual((await networkJson(world)).territories, [
        { name: 'Armor', organisations: 1, readAt, stale: true },
        { organisations: iroise.entries.length, stale: false },
      ]);
    }
    assert.ok(!other.requests.some((one) => one.path === '/elsewhere'));
    for (const answer of [() => {}, (response) => response.write('{')]) {
      site.answer = answer;
      assert.equal(
        (await order(world, 'refresh', site.url, { timeoutMs: 30 })).territories[0].result,
        'TOO_SLOW',
      );
    }
    assert.deepEqual(await resultsOf(world, { networkAllow: [] }), {
      Armor: 'NOT_ALLOWED',
      Iroise: 'NOT_ALLOWED',
    });
    site.recover();
    assert.deepEqual(await resultsOf(world), { Armor: 'read', Iroise: 'unchanged' });
    site.close();
    assert.equal((await resultsOf(world)).Armor, 'UNREACHABLE');
    assert.equal((await storedRows(world, 'network.company', { slug: 'beta' })).length, 1);
  },
);

onEmpty('a site that hangs does not keep another from being stored', async (world) => {
  allowLoopback(world);
  const iroise = new SimulatedTerritory('Iroise', []);
  const slow = await joined(world, new SimulatedTerritory('Armor', []));
  await joined(world, iroise);
  iroise.entries.push(company('Alpha'));
  const waiting = new Promise((resolve) => {
    slow.answer = resolve;
  });
  const stored = new Promise((resolve) => {
    Object.assign(world.ctx, { afterWrite: resolve });
  });
  const results = resultsOf(world);
  const [response] = await Promise.all([waiting, stored]);
  assert.equal((await storedRows(world, 'network.company')).length, 1);
  response.destroy();
  assert.deepEqual(await results, { Armor: 'UNREACHABLE', Iroise: 'read' });
});

onEmpty('a refused address adds nothing, and a private one is not even asked', async (world) => {
  const armor = new SimulatedTerritory('Armor', []);
  const site = await startSite(() => armor.files());
  const refusal = async (url, more = {}) => (await order(world, 'add', url, more)).error;
  assert.equal(await refusal(site.url), 'NOT_ALLOWED');
  assert.deepEqual(site.requests, []);
  allowLoopback(world);
  assert.equal(await refusal('armor'), 'URL_INVALID');
  assert.equal(await refusal(site.url.replace('//', '//a:b@')), 'URL_CREDENTIALS');
  assert.equal(await refusal(site.url, { label: 'aucun' }), 'UNKNOWN_LABEL');
  assert.equal(await refusal((await startSite(() => new Map())).url), 'NOT_TOTEM');
  assert.deepEqual(await storedRows(world, 'network.member'), []);

  assert.equal(await refusal(`${site.url}/en/acteurs?q=a`), undefined);
  assert.equal(await refusal(site.url), 'ALREADY_MEMBER');
  assert.equal(await refusal((await startSite(() => armor.files())).url), 'ALREADY_MEMBER');
  const namesake = new SimulatedTerritory('armor', []);
  assert.equal(await refusal((await startSite(() => namesake.files())).url), 'NAME_TAKEN');
  const copied = { url: 'https://armor.example', example: false };
  assert.throws(() => checkClaims('https://copy.example', copied, world.parts), { failure: 'WRONG_ADDRESS' });
  assert.equal((await order(world, 'remove', site.url)).territories.length, 1);
  assert.equal((await order(world, 'remove', site.url)).error, 'UNKNOWN_MEMBER');
  assert.deepEqual((await networkJson(world)).territories, []);
});

onEmpty(
  'each night an unchanged site costs one request, a rotation is followed, and markup stays text',
  async (world) => {
    allowLoopback(world);
    const markup = '<img src=x onerror=alert(1)>';
    const armor = new SimulatedTerritory(`=Armor ${markup}\u0000`, [
      company('Alpha', { name: `Alpha ${markup}` }),
      company('Beta'),
      company('Gamma', { name: 'Gamma (fictive)' }),
    ]);
    const logo = await sharp({ create: { width: 400, height: 400, channels: 3, background: 'red' } })
      .jpeg()
      .toBuffer();
    armor.select(['alpha', 'gamma'], sha256(logo));
    const site = await startSite(() => new Map([...armor.files(), [`/logos/acteurs/${sha256(logo)}`, logo]]));
    await order(world, 'add', site.url);
    const visitor = world.visitor();
    for (const path of ['/reseau', '/reseau?q=alpha', '/reseau/champions']) {
      const page = await visitor.get(path);
      assert.ok(page.text.includes(`Alpha ${markup}`) && !page.body.includes('<img src=x'), path);
    }
    assert.match(await (await visitor.raw('/reseau.csv')).text(), /^"?'=Armor/m);
    const shown = (await visitor.get('/reseau/champions')).root.querySelector('img.logo').getAttribute('src');
    const image = await sharp(Buffer.from(await (await visitor.raw(shown)).arrayBuffer())).metadata();
    assert.partialDeepStrictEqual(image, { format: 'png', width: 160 });
    assert.partialDeepStrictEqual((await networkJson(world)).territories, [
      { organisations: 2, champions: 1 },
    ]);

    const requestsAt = async (moment) => {
      world.at(moment);
      site.requests.length = 0;
      await runTask(world, 'network');
      return site.requests.map((one) => one.path);
    };
    assert.deepEqual(await requestsAt('2026-11-24T01:00:00Z'), []);
    assert.deepEqual(await requestsAt('2026-11-24T02:10:00Z'), [summaryPath]);
    assert.deepEqual(await requestsAt('2026-11-24T02:20:00Z'), []);
    armor.changeKey('rotation');
    armor.changeKey('rotation');
    armor.entries.shift();
    assert.equal((await requestsAt('2026-11-25T02:10:00Z')).length, 2);
    assert.partialDeepStrictEqual((await networkJson(world)).territories, [
      { organisations: 1, champions: 0, stale: false, readAt: '2026-11-25T02:10:00.000Z' },
    ]);
    assert.equal((await visitor.raw(shown)).status, 404);
    world.at('2026-11-28T09:00:00Z');
    assert.equal((await networkJson(world)).territories[0].stale, true);
    assert.ok(isIntact(await verifyAll(world.ctx)));
  },
);
