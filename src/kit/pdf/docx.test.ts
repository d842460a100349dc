import assert from 'node:assert/strict';
import { test } from 'node:test';
import { strFromU8, unzipSync } from 'fflate';
import { renderDocx } from './docx.ts';

test('an English document keeps a French heading or paragraph, marked as French', async () => {
  const bytes = await renderDocx(
    {
      standard: 'ua-1',
      lang: 'en',
      title: 'Press kit',
      meta: [],
      footer: 'Footer',
      at: new Date(0),
      blocks: [
        { kind: 'heading', level: 1, text: 'Emplois', lang: 'fr' },
        { kind: 'paragraph', text: 'Un territoire qui invente.', lang: 'fr' },
        { kind: 'paragraph', text: 'In English.' },
      ],
    },
    { logo: null, above: '', name: 'Totem', address: '', contact: '', footer: '' },
  );
  const runs = strFromU8(unzipSync(bytes)['word/document.xml'] ?? assert.fail()).split('<w:r>');
  assert.deepEqual(
    runs
      .filter((run) => run.includes('<w:lang w:val="fr-FR"'))
      .map((run) => /<w:t[^>]*>([^<]*)/.exec(run)?.[1]),
    ['Emplois', 'Un territoire qui invente.'],
  );
});

test('a tall drawing is set in strips of under a third of a page, which end between its lines', async () => {
  const lines = Array.from(
    { length: 25 },
    (_, at) => `<text x="9" y="${40 * at + 28}" font-size="22">Ligne ${at}</text>`,
  );
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 800 1000" font-family="'Source Sans 3'">${lines.join('')}</svg>`;
  const block = { kind: 'picture', title: 'Paysage', image: { svg }, alt: 'Des lignes', items: [] } as const;
  const head = {
    standard: 'ua-1',
    lang: 'fr',
    title: 'Essai',
    meta: [],
    footer: '',
    at: new Date(0),
  } as const;
  const bytes = await renderDocx(
    { ...head, layout: 'designed', blocks: [{ kind: 'block', block }] },
    { logo: null, above: '', name: 'Totem', address: '', contact: '', footer: '' },
  );
  const xml = strFromU8(unzipSync(bytes)['word/document.xml'] ?? assert.fail());
  const heights = [...xml.matchAll(/<wp:extent cx="\d+" cy="(\d+)"/g)].map((one) => Number(one[1]) / 9525);
  assert.ok(heights.length > 2 && heights.every((height) => height <= 271), String(heights));
  assert.equal(Math.round(heights.reduce((sum, height) => sum + height)), 760);
  const tops = [...xml.matchAll(/<a:srcRect [^>]*\bt="([1-9]\d*)"/g)].map(
    (one) => (Number(one[1]) / 100) % 40,
  );
  assert.equal(tops.length, heights.length - 1);
  assert.ok(
    tops.every((top) => top < 14 || top > 30),
    String(tops),
  );
});

test('a busy server gives no DOCX that lacks its drawing', async () => {
  const svg = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 800 20"><circle r="9"/></svg>';
  const block = { kind: 'picture', title: 'Carte', image: { svg }, alt: 'Un point', items: [] };
  const head = { standard: 'ua-1', lang: 'fr', title: 'Essai', meta: [], footer: '', at: new Date(0) };
  const letterhead = { logo: null, above: '', name: 'Totem', address: '', contact: '', footer: '' };
  const results = await Promise.allSettled(
    Array.from({ length: 10 }, () =>
      renderDocx({ ...head, layout: 'designed', blocks: [{ kind: 'block', block }] }, letterhead),
    ),
  );
  assert.ok(results.some(({ status }) => status === 'rejected'));
  for (const result of results)
    if (result.status === 'rejected') assert.match(result.reason.message, /IMAGE_BUSY/);
    else assert.match(strFromU8(unzipSync(result.value)['word/document.xml']), /<wp:extent/);
});
