import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import { strFromU8, unzipSync } from 'fflate';
import type { Node } from 'prosemirror-model';
import { deepList, editorDocument, largeDocument } from '../../../test/harness/editor-documents.ts';
import { sampleLetterhead } from '../../../test/harness/letterhead.ts';
import { pdfText, withoutPdftotext } from '../../../test/harness/pdf-text.ts';
import { renderDocx } from '../pdf/docx.ts';
import type { Dossier } from '../pdf/dossier.ts';
import { renderPdf } from '../pdf/pdf.ts';
import { richTextBlocks } from '../pdf/rich-text-blocks.ts';
import { nodes } from './schema.ts';
import { writeText } from './write-text.ts';

const seed = Number(process.env['TOTEM_TEST_SEED'] ?? 1);
const documents = [
  ...fc.sample(largeDocument, { seed, numRuns: 2 }),
  ...fc.sample(editorDocument, { seed, numRuns: 60 }),
];
const typed = [...fc.sample(deepList, { seed, numRuns: 3 }), 'w000001 🚀 **w000002** ✅ 中文'].join(
  '\n\nw000003\n\n',
);
const dossier: Dossier = {
  layout: 'dossier',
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
