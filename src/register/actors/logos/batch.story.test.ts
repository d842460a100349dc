import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { gzipSync, zipSync } from 'fflate';
import sharp from 'sharp';
import { resizeImage } from '#kit/files/images.ts';
import { FileClient } from '#kit/http/file-client.ts';
import { confirmImport, judgeList } from '../../../../test/harness/import-steps.ts';
import { mergeProfiles } from '../../../../test/harness/merge-steps.ts';
import { lastEntry } from '../../../../test/harness/stored.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { downloadFaults, downloadRefusals, downloadWords } from './download.messages.ts';
import { logoRefusals, logoWords, batchWords as w } from './messages.ts';
import { actorLogos } from './queries.ts';

const sample = (name: string) =>
  readFile(new URL(`../../../../test/fixtures/logos/${name}`, import.meta.url));

test('logos keep their colour and lose their margins, or are refused with a request for a PNG', async () => {
  const draw = async (name: string) =>
    resizeImage(await sample(name), { width: 320, height: 320, format: 'png', trim: true });
  for (const name of [
    'clean.svg',
    'css-variables.svg',
    'a4-page.svg',
    'no-namespace.svg',
    'large-viewbox.svg',
    'wide-margins.png',
  ]) {
    const done = await draw(name);
    assert.ok(done.ok, name);
    const { bytes, width, height } = done.value;
    const ratio = name.endsWith('.png') ? 1 : 285 / 90;
    assert.ok(Math.abs(width / height - ratio) < 0.15 && width > 250, `${name}: ${width}x${height}`);
    const pixel = await sharp(bytes)
      .extract({ left: 4, top: height >> 1, width: 1, height: 1 })
      .raw()
      .toBuffer();
    assert.ok((pixel[0] ?? 0) > 200 && (pixel[2] ?? 255) < 60, name);
  }
  assert.deepEqual(await draw('oklch.svg'), { ok: false, refusals: ['IMAGE_COLOURS'] });
});

onPeople('a zip of logos is matched, previewed, published and undone', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, 'Nom,SIREN\nÉco Lab,\nKalray,507620557\n'));
  const logo = await sample('clean.svg');
  const send = (bytes: Uint8Array) => {
    const body = new FormData();
    body.set('files', new File([new Uint8Array(bytes)], 'logos.zip'));
    return lead.raw('/territoire/logos/import', { method: 'POST', body });
  };
  assert.equal((await send(zipSync({ 'a.png': new Uint8Array(6_000_000) }))).status, 422);
  const sent = await send(
    zipSync({
      'a/logo-eco_lab.svg': logo,
      '507 620 557.svg': logo,
      'x.svg': logo,
      'b.txt': Buffer.from('b'),
      '__MACOSX/._x.svg': logo,
    }),
  );
  const preview = await lead.get(sent.headers.get('location') ?? '');
  assert.match(preview.text, /2 sur 4.*b\.txt/s);
  const shown = async () => (await actorLogos(world.ctx, ['eco-lab', 'kalray'])).size;
  assert.equal(await shown(), 0);
  const done = await lead.submit(preview, w.publish.fr);
  assert.equal(await shown(), 2);
  await lead.post('/acteurs/kalray/archiver', {});
  assert.equal(await shown(), 1);
  await lead.submit(done, w.undo.fr);
  await lead.post('/acteurs/kalray/restaurer', {});
  assert.equal(await shown(), 0);
});

/** A site of logos on loopback, which notes each request. */
async function logoSite() {
  const svg = await sample('clean.svg');
  const answers = {
    '/logo.svg': [200, {}, svg],
    '/default.png': [200, {}, await sample('wide-margins.png')],
    '/moved.png': [302, { location: '/logo.svg' }],
    '/loop.png': [302, { location: '/loop.png' }],
    '/packed.svg': [200, { 'content-encoding': 'gzip' }, gzipSync(svg)],
    '/page.png': [200, {}, 'No image here'],
    '/heavy.png': [200, {}, Buffer.alloc(5_000_001)],
    '/busy.png': [429, {}],
  };
  const requests = [];
  const server = createServer((request, response) => {
    requests.push(request);
    if (request.url === '/silent.png') return;
    const [status, headers, body] = answers[request.url] ?? [404, {}];
    response.writeHead(status, headers).end(body);
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return {
    url: `http://127.0.0.1:${server.address().port}`,
    answers,
    requests,
    [Symbol.dispose]: () => server.close(),
  };
}

test('a download checks each address and redirect, and stops calling a host that keeps failing', async () => {
  using site = await logoSite();
  const options = { allowed: ['127.0.0.1'], timeoutMs: 60_000, bytesMax: 5_000_000, accept: '*/*' };
  const faultOf = async (client, name) => (await client.download(`${site.url}/${name}`)).refusals?.[0];
  assert.equal(await faultOf(new FileClient({ ...options, allowed: [] }), 'logo.svg'), 'NOT_ALLOWED');
  assert.equal(site.requests.length, 0);
  const client = new FileClient(options);
  site.answers['/away.png'] = [302, { location: `${site.url.replace('//', '//user:secret@')}/logo.svg` }];
  assert.equal(await faultOf(client, 'away.png'), 'NOT_ALLOWED');
  assert.equal(site.requests.length, 1);
  assert.equal(await faultOf(client, 'loop.png'), 'REDIRECTS');
  assert.equal(await faultOf(client, 'heavy.png'), 'TOO_HEAVY');
  assert.equal(await faultOf(new FileClient({ ...options, timeoutMs: 20 }), 'silent.png'), 'TOO_SLOW');
  for (let count = 0; count < 10; count += 1) assert.equal(await faultOf(client, 'busy.png'), 'HTTP_ERROR');
  assert.equal(await faultOf(client, 'logo.svg'), 'HOST_SKIPPED');
});

onPeople('a list’s logos are downloaded when the team asks, and replace none', async (world) => {
  using site = await logoSite();
  Object.assign(world.parts, { networkAllow: ['127.0.0.1'] });
  const lead = await world.enter('mandate/territory-lead');
  const files = {
    Arvelis: 'logo.svg',
    Brantome: 'moved.png',
    Cordalis: 'logo.svg',
    Dunelle: 'packed.svg',
    Estival: 'page.png',
    Fornax: 'absent.png',
    Galene: 'default.png',
    Helvia: 'default.png',
    Isaris: 'default.png',
    Jorane: 'default.png',
  };
  const rows = Object.entries(files).map(([name, file]) => `${name},${site.url}/${file}`);
  const imported = await confirmImport(lead, await judgeList(lead, ['Nom,Visuel', ...rows].join('\n')));
  const form = (await lead.follow(imported, downloadWords.download)).form(downloadWords.download);
  assert.deepEqual((await lead.send(form, { columns: [] })).refusals(downloadRefusals), {
    columns: 'NO_ADDRESS',
  });
  assert.equal(site.requests.length, 0);

  const preview = await lead.send(form, {});
  assert.partialDeepStrictEqual(await lastEntry(world), {
    event: 'logos.downloaded',
    role: 'territory_lead',
  });
  assert.deepEqual(
    [...new Set(site.requests.map(({ headers }) => headers['accept-encoding']))],
    ['identity'],
  );
  preview.row(downloadWords.failed, 'Dunelle').shows(downloadFaults.COMPRESSED);
  preview.row(downloadWords.failed, 'Estival').shows(logoRefusals.IMAGE_FORMAT);
  preview.row(downloadWords.failed, 'Fornax').shows(downloadFaults.GONE);
  const slugs = Object.keys(files).map((name) => name.toLowerCase());
  const shown = () => actorLogos(world.ctx, slugs);
  assert.equal((await shown()).size, 0);

  const upload = (await lead.follow(preview, 'Cordalis')).form(logoWords.save);
  await lead.send(upload, { files: new File([await sample('wide-margins.png')], 'own.png') });
  const uploaded = await shown();
  const done = await lead.send(preview.form(w.publish), {});
  assert.deepEqual([...(await shown()).keys()].sort(), ['arvelis', 'brantome', 'cordalis']);
  assert.deepEqual((await shown()).get('cordalis'), uploaded.get('cordalis'));

  const again = await lead.get('/territoire/logos/import');
  again.row(w.last, '2').cell(w.count).is('2');
  site.requests.length = 0;
  const rest = await lead.send(again.form(downloadWords.download), {});
  assert.equal(site.requests.length, 7);
  await lead.send(done.form(w.undo), {});
  assert.deepEqual(await shown(), uploaded);
  await mergeProfiles(lead, ['fornax', 'galene'], 'Fornax');
  await lead.send(rest.form(w.publish), { [`repeated-${uploaded.get('cordalis').sha256}`]: true });
  assert.deepEqual([...(await shown()).keys()].sort(), ['cordalis', 'fornax', 'helvia', 'isaris', 'jorane']);
});
