import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { strFromU8, unzipSync } from 'fflate';
import type { Node } from 'prosemirror-model';
import sharp from 'sharp';
import { deepList, editorDocument, largeDocument } from '../../../test/harness/editor-documents.ts';
import { sampleLetterhead } from '../../../test/harness/letterhead.ts';
import { pdfText, withoutPdftotext } from '../../../test/harness/pdf-text.ts';
import { pictureRows } from '../formats/picture-rows.ts';
import { richParts } from '../formats/rich-text.ts';
import type { DesignedDocument } from '../pdf/designed-document.ts';
import { renderDocx } from '../pdf/docx.ts';
import { renderPdf } from '../pdf/pdf.ts';
import { richTextBlocks } from '../pdf/rich-text-blocks.ts';
import { nodes } from './schema.ts';
import { writeText } from './write-text.ts';

const seed = Number(process.env['TOTEM_TEST_SEED'] ?? 1);
const documents = [
  ...(await fc.sample(largeDocument, { seed, numRuns: 2 })),
  ...(await fc.sample(editorDocument, { seed, numRuns: 60 })),
];
const typed = [...(await fc.sample(deepList, { seed, numRuns: 3 })), 'w000001 🚀 **w000002** ✅ 中文'].join(
  '\n\nw000003\n\n',
);
const dossier: DesignedDocument = {
  layout: 'designed',
  cover: true,
  standard: 'ua-1',
  lang: 'fr',
  title: 'Dossier fictif',
  subtitle: 'Textes aléatoires',
  coverText: '',
  contents: 'Sommaire',
  coverPicture: null,
  meta: [],
  opening: [],
  footer: 'Essai',
  at: new Date('2026-01-05T10:00:00Z'),
  blocks: [
    { kind: 'heading', level: 1, text: 'Critère' },
    { kind: 'heading', level: 2, text: 'Question' },
    ...richTextBlocks(typed, assert.fail),
    ...documents.flatMap((doc) =>
      richTextBlocks(writeText(doc, 2), ({ label }) => ({ kind: 'paragraph', text: label })),
    ),
  ],
};

const compact = (text: string): string => text.replace(/[\s\u200b\u00ad]/g, '');

function textsOf(isWanted: (node: Node) => boolean, among: readonly Node[] = documents): string[] {
  return among.flatMap((node) =>
    isWanted(node) ? compact(node.textContent) : textsOf(isWanted, node.children),
  );
}

const paragraphs = textsOf((node) => node.isTextblock);

test('every word of random documents is in the PDF, and no code', { skip: withoutPdftotext }, async () => {
  const printed = compact(pdfText(await renderPdf(dossier, sampleLetterhead)));
  const words = [typed, ...paragraphs].join(' ').match(/w\d{6}/g) ?? [];
  assert.ok(words.length > 300);
  assert.deepEqual(
    words.filter((word) => !printed.includes(word)),
    [],
  );
  assert.doesNotMatch(printed, /\[U\+/);
});

test('every paragraph and every cell of random documents is in the DOCX', async () => {
  const xml = strFromU8(unzipSync(await renderDocx(dossier, sampleLetterhead))['word/document.xml']);
  const entities = { lt: '<', gt: '>', amp: '&', quot: '"' };
  const textIn = (part: string): string =>
    compact(part.replace(/<[^>]*>/g, '').replace(/&(\w+);/g, (_, name) => entities[name]));
  const whole = textIn(xml);
  assert.deepEqual(
    typed.match(/w\d{6}/g)?.filter((word) => !whole.includes(word)),
    [],
  );
  assert.doesNotMatch(xml, /PAGEREF/);
  assert.deepEqual(
    paragraphs.filter((text) => !whole.includes(text)),
    [],
  );
  const cells = textsOf(({ type }) => type === nodes.table_cell || type === nodes.table_header);
  const written = (xml.match(/<w:tc>.*?<\/w:tc>/gs) ?? []).filter((cell) => !cell.includes('"continue"'));
  assert.ok(cells.length > 30);
  assert.deepEqual(written.map(textIn).slice(-cells.length), cells);
});

const pixels = { width: 1200, height: 800 };
const jpeg = await sharp({ create: { ...pixels, channels: 3, background: 'teal' } })
  .jpeg()
  .toBuffer();
const illustrated = documents
  .slice(2, 40)
  .map((doc) => writeText(doc, 2))
  .join('\n\n');
const rows = pictureRows(richParts(illustrated), (part) => (part.kind === 'image' ? part : null))
  .map((row) => row.filter((part) => part.kind === 'image'))
  .filter((row) => row.length > 0);
const album: DesignedDocument = {
  ...dossier,
  blocks: [
    ...dossier.blocks.slice(0, 2),
    ...richTextBlocks(illustrated, ({ label }) => ({
      kind: 'writtenPicture',
      picture: { ...pixels, jpeg, alt: 'Vue', credit: '' },
      caption: label,
    })).filter(({ kind }) => kind === 'pictureRow' || kind === 'writtenPicture'),
  ],
};

/** Each picture has its width, unless its row shrank as a whole to fit. Widths are in millimetres. */
function assertWidths(printed: number[], textWidth: number): void {
  assert.ok(rows.filter((row) => row.length > 2).length > 3);
  assert.equal(printed.length, rows.flat().length);
  for (const row of rows) {
    const widths = printed.splice(0, row.length);
    const taken = widths.reduce((sum, width) => sum + width, 0);
    assert.ok(taken <= textWidth + 1);
    const asked = row.reduce((sum, { width }) => sum + (width ?? 25) + 4, 0);
    const scales = row.flatMap(({ width }, x) => (width ? (widths[x] ?? 0) / width : []));
    for (const scale of scales)
      assert.ok(Math.abs(scale / (asked <= textWidth ? 1 : (scales[0] ?? 0)) - 1) < 0.02);
  }
}

const captionWords = rows.flat().flatMap(({ label }) => label.match(/w\d{6}/g) ?? []);

test('random pictures have their widths and captions in the PDF', { skip: withoutPdftotext }, async () => {
  const input = await renderPdf(album, sampleLetterhead);
  const listed = execFileSync('pdfimages', ['-list', '-'], { input }).toString().split('\n');
  const perInch = listed
    .map((line) => line.trim().split(/\s+/).map(Number))
    .filter((columns) => columns[3] === pixels.width)
    .map((columns) => columns.at(-4) ?? 0);
  assertWidths(
    perInch.map((density) => (25.4 * pixels.width) / density),
    170,
  );
  const printed = compact(pdfText(input));
  assert.deepEqual(
    captionWords.filter((word) => !printed.includes(word)),
    [],
  );
});

test('random pictures have their widths, rows and captions in the DOCX', async () => {
  const xml = strFromU8(unzipSync(await renderDocx(album, sampleLetterhead))['word/document.xml']);
  const widthsIn = (part: string): number[] =>
    [...part.matchAll(/<wp:extent cx="(\d+)"/g)].map(([, units]) => Number(units) / 36_000);
  assertWidths(widthsIn(xml), 162);
  assert.deepEqual(
    xml
      .match(/<w:tr>.*?<\/w:tr>/gs)
      ?.map((row) => widthsIn(row).length)
      .filter(Boolean),
    rows.map(({ length }) => length).filter((length) => length > 1),
  );
  assert.deepEqual(
    captionWords.filter((word) => !xml.includes(word)),
    [],
  );
});
