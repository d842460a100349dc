import assert from 'node:assert/strict';
import { parse } from 'node-html-parser';
import sharp from 'sharp';
import { createApp } from '#app/app.ts';
import { sha256 } from '#kit/base/ids.ts';
import { addActors } from '../../../bench/many-actors.ts';
import { leadOfNewTerritory, openSetUp, setUpWith } from '../../../test/harness/site-steps.ts';
import { onEmpty, story } from '../../../test/harness/world.ts';

const origin = 'http://localhost:3000';
const locations = (xml: string): string[] =>
  [...xml.matchAll(/<loc>(.*?)<\/loc>/g)].map((one) => one[1] ?? '');

onEmpty(
  'links in the head use the public address, keep a territory’s prefix and drop trackers',
  async (world) => {
    assert.equal((await openSetUp(world)).root.querySelector('link[rel=canonical], [property^=og]'), null);
    await setUpWith(world, { 'Un territoire': true });
    await leadOfNewTerritory(world, 'Léon');
    const app = createApp(world.parts);
    const head = async (path: string): Promise<Record<string, string | undefined>> => {
      const request = new Request(`http://forged.invalid${path}`, {
        headers: { 'x-forwarded-host': 'forged.invalid' },
      });
      const body = await (await app(request)).text();
      assert.doesNotMatch(body, /forged/);
      const tags = parse(body)
        .querySelectorAll('head link, head meta')
        .map((tag) => tag.attributes);
      return Object.fromEntries(
        tags.map((tag) => [
          tag['hreflang'] ?? tag['rel'] ?? tag['property'] ?? tag['name'],
          tag['href'] ?? tag['content'],
        ]),
      );
    };
    const tags = await head('/en/territoires/leon/acteurs?utm_source=x&kind=startup&fbclid=1&q=&page=1');
    assert.equal(tags['canonical'], `${origin}/en/territoires/leon/acteurs?kind=startup`);
    assert.equal(tags['en'], tags['canonical']);
    assert.equal(tags['og:url'], tags['canonical']);
    assert.equal(tags['fr'], `${origin}/territoires/leon/acteurs?kind=startup`);
    assert.equal(tags['og:site_name'], 'Léon');
    assert.equal(tags['og:image'], `${origin}/en/territoires/leon/apercu.png?page=/acteurs`);
    assert.equal((await head('/territoires/armor/acteurs'))['canonical'], `${origin}/acteurs`);
    assert.equal((await head('/acteurs/nobody'))['robots'], 'noindex');
  },
);

for (const runs of ['Un territoire', 'Un programme', 'Un conseil'])
  onEmpty(`each address of the sitemap is public and canonical (${runs})`, async (world) => {
    await setUpWith(world, { [runs]: true });
    const lead = await leadOfNewTerritory(world, 'Léon');
    await lead.post('/territoires/leon/actualites/nouvelle', {
      titleFr: 'Forum',
      bodyFr: 'Lundi',
      publish: 'yes',
    });
    const visitor = world.visitor();
    assert.match(
      (await visitor.get('/robots.txt')).body,
      /\nSitemap: http:\/\/localhost:3000\/sitemap.xml\n$/,
    );
    const urls = locations((await visitor.get('/sitemap.xml')).body);
    assert.ok(urls.includes(`${origin}/en/territoires/leon/actualites/forum`));
    for (const url of urls.filter((one) => !one.startsWith(`${origin}/en`)))
      assert.equal(
        (await visitor.get(url)).root.querySelector('link[rel=canonical]')?.getAttribute('href'),
        url,
      );
  });

story('a large sitemap is split, and its parts hold each page once', async (world) => {
  const visitor = await world.enter('mandate/expert');
  const before = locations((await visitor.get('/sitemap.xml')).body);
  for (const path of ['/acteurs/minalogic', '/conseil/deliberations/soutien-digital-grenoble-2014'])
    assert.ok(before.includes(origin + path), path);
  await addActors(world.ctx.writer, 0, 2500);
  const parts = locations((await visitor.get('/sitemap.xml')).body);
  assert.deepEqual(parts, [`${origin}/sitemap.xml?page=1`, `${origin}/sitemap.xml?page=2`]);
  const urls: string[] = [];
  for (const part of parts) urls.push(...locations((await visitor.get(part)).body));
  assert.deepEqual([urls.length, new Set(urls).size], [before.length + 5000, before.length + 5000]);
  for (const page of ['0', '3', 'x'])
    assert.equal((await visitor.raw(`/sitemap.xml?page=${page}`)).status, 404);
});

onEmpty('a preview draws stored titles only, whatever their signs', async (world) => {
  await setUpWith(world, { 'Un territoire': true });
  const lead = await leadOfNewTerritory(world, 'Léon');
  const titles = { 'r-d-b': 'R&D <b>', long: `Long ${'!'.repeat(190)}`, mark: 'Mark שָׁלוֹם 💡' };
  for (const titleFr of Object.values(titles))
    await lead.post('/territoires/leon/actualites/nouvelle', { titleFr, bodyFr: 'Texte', publish: 'yes' });
  const visitor = world.visitor();
  const preview = async (query: string): Promise<string> => {
    const png = Buffer.from(await (await visitor.raw(`/territoires/leon/apercu.png?${query}`)).arrayBuffer());
    const { format, width, height } = await sharp(png).metadata();
    assert.deepEqual([format, width, height], ['png', 1200, 630]);
    return sha256(png);
  };
  const images = [await preview('page=/')];
  for (const slug of Object.keys(titles)) images.push(await preview(`page=/actualites/${slug}`));
  assert.equal(new Set(images).size, 4);
  assert.equal(await preview('page=Votez+pour+moi&title=Votez'), images[0]);
});

onEmpty('English pages name the instance in English', async (world) => {
  const anna = await setUpWith(world, { 'Un conseil': true });
  for (const path of [
    '/en/mon-espace',
    '/en/mandats',
    '/en/mandats/nouveau',
    '/en/mandats/organisation/nom',
  ]) {
    await anna.open(path);
    anna.sees('This Totem instance');
    assert.doesNotMatch(anna.text, /Cette instance/);
  }
});
