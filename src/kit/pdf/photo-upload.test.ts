import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { test } from 'node:test';
import sharp, { type Sharp } from 'sharp';
import { sha256 } from '../base/ids.ts';
import { resizeImage } from '../files/images.ts';
import type { FileLimits } from '../files/incoming-file.ts';
import type { UploadRefusal } from '../files/multipart.ts';
import { photoBytesMax } from '../files/photo-upload.ts';
import { sampleFiles } from '../files/sample-files.ts';
import { readUploadWithPapers } from './photographed-paper.ts';

const picture: FileLimits = { maxBytes: 200_000, allowed: ['png', 'jpeg'] };
const paper: FileLimits = { maxBytes: 200_000, allowed: ['pdf'] };

function plain(width = 40, height = 30): Sharp {
  return sharp({ create: { width, height, channels: 3, background: '#c00' } });
}

function turned(image: Sharp): Sharp {
  return image.withExif({ IFD0: { Artist: 'Camille' } }).withMetadata({ orientation: 6 });
}

type Outcome = Partial<UploadRefusal & { name: string; bytes: Buffer }>;

function temporaryFiles(): string[] {
  return readdirSync(tmpdir()).filter((name) => name.startsWith(`totem-upload-${process.pid}-`));
}

/** Also checks that no temporary file is left, and that the text after the files is read. */
async function upload(limits: FileLimits, files: Record<string, Buffer>): Promise<Outcome> {
  const [body, texts, before] = [new FormData(), new URLSearchParams(), temporaryFiles()];
  for (const [name, bytes] of Object.entries(files))
    body.append('files', new File([new Uint8Array(bytes)], name));
  body.append('after', 'typed');
  const encoded = new Response(body);
  const init = { method: 'POST', headers: encoded.headers, body: await encoded.arrayBuffer() };
  const read = await readUploadWithPapers(new Request('http://localhost/', init), { files: limits }, texts);
  let outcome: Outcome;
  if (read.ok) {
    const [file, other] = read.value.files('files');
    assert.ok(file && !other);
    const bytes = await readFile(file.path);
    assert.deepEqual([file.size, file.sha256], [bytes.length, sha256(bytes)]);
    outcome = { name: file.name, bytes };
    await read.value.discard();
  } else outcome = { ...read.refusals[0] };
  if (outcome.code !== 'FILE_TOO_LARGE') assert.equal(texts.get('after'), 'typed');
  assert.deepEqual(temporaryFiles(), before);
  return outcome;
}

test('a picture is known by its content, and keeps its bytes under the right extension', async () => {
  const bytes = await plain().jpeg().toBuffer();
  for (const name of ['a.jpg', 'a.jfif', 'a.png', 'a.HEIC', 'a.pdf', 'a'])
    assert.deepEqual(await upload(picture, { [name]: bytes }), { name: 'a.jpg', bytes });
  assert.equal((await upload(picture, { ['é'.repeat(100)]: bytes })).name, `${'é'.repeat(98)}.jpg`);
  const converted = await upload(picture, { 'a.jpg': await plain().webp().toBuffer() });
  assert.equal((await sharp(converted.bytes).metadata()).format, 'jpeg');
});

test('a heavy photograph of 48 million pixels is reduced, upright and without metadata', async () => {
  const photo = await turned(plain(8064, 6048)).jpeg({ progressive: true }).toBuffer();
  const { bytes } = await upload(picture, { 'a.jpg': Buffer.concat([photo], 21_000_000) });
  const { width, height, exif } = await sharp(bytes).metadata();
  assert.deepEqual([width, height, exif], [1755, 2340, undefined]);
  const tooHeavy = Buffer.concat([photo], photoBytesMax + 1);
  assert.equal((await upload(picture, { 'a.jpg': tooHeavy })).code, 'FILE_TOO_LARGE');
});

test('too many pixels, or too much memory, are refused from the header', async () => {
  const bytes = await plain().jpeg({ progressive: true, chromaSubsampling: '4:4:4' }).toBuffer();
  const frame = bytes.indexOf(Buffer.from([0xff, 0xc2]));
  for (const [width, height, code] of [
    [11_000, 11_000, 'IMAGE_TOO_BIG'],
    [60_000, 500, 'IMAGE_TOO_BIG'],
    [8064, 6048, 'IMAGE_ENCODING'],
  ] as const) {
    bytes.writeUInt16BE(height, frame + 5);
    bytes.writeUInt16BE(width, frame + 7);
    const resized = await resizeImage(bytes, { width: 100, height: 100, format: 'png' });
    assert.deepEqual(resized, { ok: false, refusals: [code] });
  }
});

test('a HEIC under any name, and of any weight, is refused with the way to convert it', async () => {
  const heic = Buffer.concat([Buffer.from('\0\0\0\x18ftypheic')], 3_000_000);
  assert.equal((await upload(picture, { 'a.jpg': heic })).convertTo, 'jpeg');
  assert.equal((await upload({ ...picture, anyType: true }, { a: heic })).convertTo, 'jpeg');
  assert.equal((await upload(paper, { 'a.heic': heic })).convertTo, 'jpegOrPdf');
});

test('photographs of a paper become one PDF, always the same, and a PDF keeps its bytes', async () => {
  const pages = {
    'a.jfif': await turned(plain()).jpeg().toBuffer(),
    'b.png': await plain().png().toBuffer(),
  };
  const pdf = await upload(paper, pages);
  assert.equal(pdf.name, 'a.pdf');
  const text = pdf.bytes?.toString('latin1') ?? '';
  const pageWidths = [...text.matchAll(/\/MediaBox ?\[0 0 (\d+)/g)].map(([, width]) => width);
  assert.deepEqual(pageWidths, ['595', '841']);
  assert.doesNotMatch(text, /Camille/);
  assert.deepEqual(await upload(paper, pages), pdf);
  assert.deepEqual(await upload(paper, { scan: sampleFiles.pdf }), {
    name: 'scan.pdf',
    bytes: sampleFiles.pdf,
  });
  assert.equal((await upload(paper, { ...pages, 'c.pdf': sampleFiles.pdf })).code, 'TOO_MANY_FILES');
  assert.equal((await upload(paper, { ...pages, 'c.jpg': sampleFiles.jpeg })).code, 'IMAGE_BROKEN');
});
