import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { zipSync } from 'fflate';
import sharp from 'sharp';
import { resizeImage } from '#kit/files/images.ts';
import { confirmImport, judgeList } from '../../../test/harness/import-steps.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { testAmongStories as test } from '../../../test/plan.ts';
import { batchWords as w } from './messages.ts';
import { actorLogos } from './queries.ts';

const sample = (name: string) => readFile(new URL(`../../../test/fixtures/logos/${name}`, import.meta.url));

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
