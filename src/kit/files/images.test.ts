import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import sharp from 'sharp';
import { beforeEachProcess, endProcessIdleFor, runOneProcessAtATime } from '../base/job-process.ts';
import { resizeImage } from './images.ts';

const box = { width: 100, height: 100, format: 'png' } as const;
const plain = (width: number, height: number) =>
  sharp({ create: { width, height, channels: 3, background: '#c00' } });
const svg = (content: string, size = 'width="20" height="10"') =>
  Buffer.from(`<svg xmlns="http://www.w3.org/2000/svg" ${size}>${content}</svg>`);

async function outcome(bytes: Buffer): Promise<string> {
  const done = await resizeImage(bytes, box);
  return done.ok ? `${done.value.width}x${done.value.height}` : done.refusals.join();
}

test('each format is made to fit; only an SVG is enlarged', async () => {
  for (const format of ['png', 'jpeg', 'webp', 'gif'] as const)
    assert.equal(await outcome(await plain(400, 200).toFormat(format).toBuffer()), '100x50', format);
  assert.equal(await outcome(await plain(20, 10).png().toBuffer()), '20x10');
  assert.equal(await outcome(svg('<rect width="9" height="9"/>')), '100x50');
  assert.equal(
    await outcome(Buffer.concat([Buffer.from('\ufeff<?xml version="1.0"?>\r\n'), svg('')])),
    '100x50',
  );
});

test('a photograph is turned upright and loses its metadata', async () => {
  const photo = await plain(400, 200)
    .withExif({ IFD0: { Artist: 'Camille' } })
    .withMetadata({ orientation: 6 })
    .jpeg()
    .toBuffer();
  assert.ok(photo.includes('Camille'));
  const done = await resizeImage(photo, box);
  assert.ok(done.ok);
  const { width, height, exif } = await sharp(done.value.bytes).metadata();
  assert.deepEqual([width, height, exif], [50, 100, undefined]);
});

test('what is no image, cut short, huge, scripted or incomplete is refused by its cause', async () => {
  const png = await plain(400, 200).png().toBuffer();
  assert.equal(await outcome(Buffer.from('%PDF-1.7')), 'IMAGE_FORMAT');
  assert.equal(await outcome(await plain(4, 4).tiff().toBuffer()), 'IMAGE_FORMAT');
  assert.equal(await outcome(png.subarray(0, png.length / 2)), 'IMAGE_BROKEN');
  assert.equal(await outcome(svg('<g>')), 'IMAGE_BROKEN');
  assert.equal(await outcome(svg('', 'width="9000" height="9000"')), 'IMAGE_TOO_BIG');
  assert.equal(await outcome(svg('<script>1</script>')), 'IMAGE_SCRIPT');
  assert.equal(await outcome(svg('<image href="other.png"/>')), 'IMAGE_EXTERNAL');
});

test('a white drawing is blank on white', async () => {
  for (const [fill, blank] of Object.entries({ white: true, navy: false })) {
    const done = await resizeImage(svg(`<rect width="2" height="2" fill="${fill}"/>`), box);
    assert.ok(done.ok);
    assert.equal(done.value.isBlankOnWhite, blank);
  }
});

test('on a small host, each image waits for the one before, whatever its format', async (context) => {
  runOneProcessAtATime(true);
  context.after(() => runOneProcessAtATime(false));
  const png = await plain(20, 10).png().toBuffer();
  const ended: string[] = [];
  await Promise.all([png, svg(''), png].map(async (bytes) => ended.push(await outcome(bytes))));
  assert.deepEqual(ended, ['20x10', '100x50', '20x10']);
});

test('on a small host, a process is ended only once it has been idle', async (context) => {
  runOneProcessAtATime(true);
  context.after(() => runOneProcessAtATime(false));
  await outcome(svg(''));
  let starts = 0;
  beforeEachProcess(async () => {
    starts += 1;
  });
  endProcessIdleFor(3_600_000);
  const waiting = outcome(svg(''));
  endProcessIdleFor(0);
  assert.deepEqual([await waiting, starts], ['100x50', 0]);
  await sleep(2);
  endProcessIdleFor(0);
  assert.deepEqual([await outcome(svg('')), starts], ['100x50', 1]);
});

test('past eight waiting SVG images the next is refused, and other formats still pass', async () => {
  const png = await plain(20, 10).png().toBuffer();
  const outcomes = await Promise.all([...Array(9).fill(svg('')), png].map(outcome));
  assert.deepEqual(outcomes, [...Array(8).fill('100x50'), 'IMAGE_BUSY', '20x10']);
  assert.equal(await outcome(svg('')), '100x50');
});
