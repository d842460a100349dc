import assert from 'node:assert/strict';
import { test } from 'node:test';
import { strFromU8, unzipSync } from 'fflate';
import { parse } from 'node-html-parser';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { pdfText, withoutPdftotext } from '../../../test/harness/pdf-text.ts';
import { pptxText } from '../../../test/harness/pptx-text.ts';
import { sampleBlocks, sampleTexts } from '../../../test/harness/sample-blocks.ts';
import { blockDrawing } from '../blocks/layout.ts';
import { shapesMarkup } from '../blocks/svg.ts';
import type { FileStore } from '../files/file-store.ts';
import { blockPart, type DesignedDocument } from '../pdf/designed-document.ts';
import { renderDocx } from '../pdf/docx.ts';
import { renderPdf } from '../pdf/pdf.ts';
import { renderPptx } from '../pdf/pptx.ts';
import type { SlideDeck } from '../pdf/slides.ts';
import { renderSlides } from '../pdf/slides-pdf.ts';
import { BlockView } from './block.tsx';

const lang = 'fr';
const at = new Date(0);
const blocks = Object.values(sampleBlocks);
const noFiles = { get: async () => null } as unknown as FileStore;
const letterhead = { logo: null, above: '', name: 'Armor', address: '', contact: '', footer: '' };

const document: DesignedDocument = {
  layout: 'designed',
  standard: 'ua-1',
  lang,
  title: 'Essai',
  meta: [],
  blocks: blocks.map((block) => blockPart(block)),
  footer: '',
  at,
};

const deck: SlideDeck = {
  title: 'Essai',
  footer: '',
  colour: null,
  slides: blocks.map((block) => ({ kind: 'block', title: block.title, block, source: '' })),
};

const withoutTags = (markup: string): string => parse(markup.replace(/<[^>]*>/g, ' ')).text;
// pdftotext may drop the narrow space between groups of digits.
const spaced = (text: string): string => ` ${text.replace(/\s(?=000)/g, '').replace(/[\s·]+/g, ' ')} `;

function missing(output: string, texts: readonly string[]): string[] {
  return texts.filter((text) => !spaced(output).includes(spaced(text)));
}

test('each block’s labels and values are in its HTML and in its SVG', () => {
  for (const [name, block] of Object.entries(sampleBlocks)) {
    const svg = shapesMarkup(blockDrawing(block, 760, { lang, size: 14 }).shapes);
    for (const markup of [renderToString(h(BlockView, { block, lang })), svg])
      assert.deepEqual(missing(withoutTags(markup), sampleTexts[name]), [], name);
  }
});

const outputs: Record<string, () => Promise<string>> = {
  'a document’s PDF': async () => pdfText(await renderPdf(document, letterhead)),
  'a DOCX': async () =>
    withoutTags(strFromU8(unzipSync(await renderDocx(document, letterhead))['word/document.xml'])),
  'the slides’ PDF': async () => pdfText(await renderSlides(deck, noFiles, at)),
  'a PPTX': async () => pptxText(await renderPptx(deck, [], noFiles), /^ppt\/(slides|charts)\/\w+\.xml$/),
};

for (const [name, read] of Object.entries(outputs))
  test(`the same texts are in ${name}, with each title, caption and caveat`, {
    skip: name.endsWith('PDF') && withoutPdftotext,
  }, async () => {
    const headings = blocks.flatMap(({ title, caption = [], caveat = [] }) =>
      [title, caption, caveat].flat(),
    );
    assert.deepEqual(missing(await read(), [...headings, ...Object.values(sampleTexts).flat()]), []);
  });
