import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pdfPages, withoutPdftotext } from '../../../test/harness/pdf-text.ts';
import { renderPdf } from './pdf.ts';
import { richTextBlocks } from './rich-text-blocks.ts';

const head = { logo: null, above: '', name: 'Armor', address: '', contact: '', footer: '' };

test('a caption stays with its table and a signature with its letter, and a header repeats', {
  skip: withoutPdftotext,
}, async () => {
  const rows = (count: number, name: string): string => `${'| a | b |\n'.repeat(count)}| ${name} | b |`;
  const written = (source: string) => richTextBlocks(source, () => assert.fail());
  // Each line more moves the rest down, so that a page ends at every place in turn.
  const ranks = Array.from({ length: 50 }, (_, rank) => rank);
  const blocks = ranks.flatMap((rank) => [
    { kind: 'paragraph', text: 'ligne\n'.repeat(1 + ((rank * 7) % 11)) },
    ...written(`${rows(rank % 2 ? 1 : 8, `below${rank}x`)}\n\nTableau 1 : below${rank}x`),
    { kind: 'paragraph', text: `Madame,\n\nsigned${rank}x`, keepWithNext: true },
    { kind: 'paragraph', text: `signed${rank}x`, muted: true },
    ...written(`Tableau 2 : above${rank}x\n\n${rows(0, `above${rank}x`)}`),
  ]);
  const long = written(`| Phases | Mai |\n|---|---|\n| ^^ | 15 |\n${rows(40, 'Fin')}`);
  const dossier = {
    ...{ layout: 'dossier', standard: 'ua-1', lang: 'fr', cover: true, title: 'Armor', subtitle: 'Dossier' },
    ...{ coverText: 'Appel', coverPicture: null, meta: [], opening: [], footer: '', at: new Date(0) },
    blocks: [...blocks, ...long],
  };
  const pages = pdfPages(await renderPdf(dossier, head));
  const pagesWith = (word: string): number => pages.filter((page) => page.includes(word)).length;
  const pairs = ranks.flatMap((rank) => ['below', 'signed', 'above'].map((name) => `${name}${rank}x`));
  assert.deepEqual(
    pairs.filter((word) => pagesWith(word) !== 1),
    [],
  );
  assert.ok(pagesWith('Phases') > 1);
});
