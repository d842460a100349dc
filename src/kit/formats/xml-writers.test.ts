import assert from 'node:assert/strict';
import { text as readText } from 'node:stream/consumers';
import { test } from 'node:test';
import { unzipSync } from 'fflate';
import { h } from 'preact';
import { forbiddenText as text, xmlText } from '../../../test/harness/forbidden-xml.ts';
import { svgFile } from '../http/svg-file.tsx';
import { renderDocx } from '../pdf/docx.ts';
import { renderPdf } from '../pdf/pdf.ts';
import type { PdfDocument } from '../pdf/pdf-document.ts';
import { atomFeed } from './atom-feed.ts';
import { xlsxOfSheets, xlsxStream } from './xlsx.ts';
import { xml, xmlCharacters, xmlChunks, xmlDocument, xmlLatin1 } from './xml.ts';

const kept = /Avant.{1,3}Après/u;
const at = new Date('2026-11-23T09:00:00Z');

/** The texts of all the XML parts of an office file. Throws if one is ill-formed. */
function partsText(bytes: Uint8Array): string {
  const parts = Object.entries(unzipSync(bytes)).filter(([name]) => /\.(xml|rels)$/.test(name));
  return parts.map(([, part]) => xmlText(part)).join('\n');
}

test('only what XML forbids is dropped, and a break stays a space', () => {
  assert.equal(xmlCharacters(text), 'Avant-Après');
  assert.equal(xmlCharacters('a\vb\fc'), 'a b c');
  const allowed = '\t\n\r œ\u0085\ud7ff\ue000\ufffd🚀\u{10ffff}';
  assert.equal(xmlCharacters(allowed), allowed);
});

test('a document is well-formed whole, in chunks and in ISO-8859-1', async () => {
  const element = xml('b', { c: text }, text);
  assert.match(xmlText(xmlDocument(element)), kept);
  assert.match(xmlText(xmlLatin1(element)), kept);
  assert.match(xmlText(await readText(xmlChunks('a', { c: text }, [[element]]))), kept);
});

test('an Atom feed is well-formed', () => {
  const entries = [{ id: text, address: text, title: text, text, published: at, updated: at }];
  const feed = atomFeed({
    lang: 'fr',
    title: text,
    self: text,
    home: text,
    author: text,
    updated: at,
    entries,
  });
  assert.match(xmlText(feed), kept);
});

test('a workbook is well-formed and keeps its rows, streamed or not', async () => {
  const columns = [{ head: text, type: 'text' }] as const;
  const rows = [[text], ['_x00\ufffe41_'], ['Dernière']];
  const streamed = new Uint8Array(await new Response(xlsxStream(text, columns, rows)).arrayBuffer());
  for (const bytes of [streamed, await xlsxOfSheets([{ name: text, columns, rows }])])
    assert.match(partsText(bytes), /Avant-Après.*_x005F_x0041_.*Dernière/s);
});

test('an SVG file is well-formed', async () => {
  const picture = h('svg', { 'aria-label': text }, h('text', null, text));
  const file = svgFile({ lang: 'fr', title: text, lines: [text], width: 400, height: 9, picture }, 'a.svg');
  assert.match(xmlText(await file.text()), kept);
});

const letterhead = { logo: null, above: text, name: text, address: text, contact: text, footer: text };
const document: PdfDocument = {
  standard: 'a-2a',
  lang: 'fr',
  title: text,
  subtitle: text,
  status: text,
  contents: text,
  meta: [{ label: text, value: text }],
  footer: text,
  at,
  blocks: [
    { kind: 'heading', level: 1, text },
    { kind: 'paragraph', text },
    { kind: 'markdown', text: `# ${text}\n\n[${text}](https://exemple.invalid/\ufffe\uffff) &#xFFFE; &#1;` },
    { kind: 'list', items: [text] },
    { kind: 'table', caption: text, head: [text], rows: [[text]] },
    { kind: 'figures', items: [{ value: text, label: text, note: text }] },
    { kind: 'quote', text, by: text },
    { kind: 'signatures', text, signers: [{ capacity: text, name: text }] },
  ],
};

test('a DOCX file is well-formed', async () => {
  assert.match(partsText(await renderDocx(document, letterhead)), kept);
});

test('a PDF’s metadata is well-formed', async () => {
  const pdf = Buffer.from(await renderPdf(document, letterhead));
  const end = '</x:xmpmeta>';
  assert.match(xmlText(pdf.subarray(pdf.indexOf('<x:xmpmeta'), pdf.indexOf(end) + end.length)), kept);
});
