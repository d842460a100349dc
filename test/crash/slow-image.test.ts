import assert from 'node:assert/strict';
import { test } from 'node:test';
import sharp from 'sharp';
import { startApp } from '../browser/start-app.ts';
import { openLink } from '../harness/claim-steps.ts';
import { visitorAt } from '../harness/http-visitor.ts';
import type { Visitor } from '../harness/visitor.ts';
import { signedInAsLead } from './restart-under-traffic.ts';

const svg = (content: string) =>
  `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 100 100">${content}</svg>`;
const slow = svg(
  `<filter id="f">${'<feMorphology operator="dilate" radius="90"/>'.repeat(130)}</filter>` +
    '<rect width="100" height="100" filter="url(#f)"/>'.repeat(40),
);

function send(visitor: Visitor, path: string, file: File) {
  const body = new FormData();
  body.set('files', file);
  return visitor.raw(path, { method: 'POST', body });
}

test('slow images are cut at their limit, and stall neither stored files, pages nor other logos', async (t) => {
  // Two threads for files instead of four, so that two slow images would be enough to take them all.
  const app = await startApp({ env: { UV_THREADPOOL_SIZE: '2' } });
  t.after(app.stop);
  const [lead, claimant] = [await signedInAsLead(app.url), visitorAt(app.url)];
  const claimed = await openLink(claimant, 'minalogic', 'logo@minalogic.com');
  const form = claimed.root.querySelector('main a[href$="/logo"]')?.getAttribute('href') ?? '';
  const png = await sharp({ create: { width: 40, height: 40, channels: 3, background: 'navy' } })
    .png()
    .toBuffer();

  let answered = 0;
  const refusals = [1, 2].map(async () => {
    const response = await send(claimant, form, new File([slow], 'logo.svg'));
    answered += 1;
    return { status: response.status, text: await response.text() };
  });
  assert.equal((await send(lead, '/acteurs/minalogic/logo', new File([png], 'logo.png'))).status, 303);
  const profile = await lead.get('/acteurs/minalogic');
  const stored = await lead.raw(profile.root.querySelector('main img.logo')?.getAttribute('src') ?? '');
  assert.equal((await sharp(await stored.arrayBuffer()).metadata()).width, 40);
  assert.ok(answered < 2, 'served while a slow image was being drawn');

  for (const { status, text } of await Promise.all(refusals)) {
    assert.equal(status, 422);
    assert.match(text, /trop complexe pour être traitée/);
  }
  const plain = new File([svg('<circle r="50"/>')], 'logo.svg');
  assert.equal((await send(claimant, form, plain)).status, 303);
});
