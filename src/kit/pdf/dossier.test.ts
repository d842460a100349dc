import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pdfPages, withoutPdftotext } from '../../../test/harness/pdf-text.ts';
import { sha256 } from '../base/ids.ts';
import { renderDocx } from './docx.ts';
import { renderPdf } from './pdf.ts';
import { richTextBlocks } from './rich-text-blocks.ts';

const head = { logo: null, above: '', name: 'Armor', address: '', contact: '', footer: '' };
const bars = [{ label: 'Meylan', value: 3, text: '3' }];
const svg = '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="10"/>';
const profile = {
  name: 'Lumo',
  logo: null,
  initials: 'L',
  badge: '',
  detail: 'Santé',
  text: 'Capteurs',
  lang: 'fr',
};
const contents = {
  figures: { kind: 'figures', items: [{ label: 'Emplois', value: '450', note: '2026' }] },
  chart: { kind: 'chart', caption: '', bars },
  map: { kind: 'map', svg, picture: null, alt: 'Carte', credit: 'IGN', places: bars },
  champions: { kind: 'profiles', items: [profile] },
};
const text = [
  '# Titre\n\n## Sous-titre\n\n- Un **point**',
  '| A | << |\n|---|---|\n| B | 12 |\n| ^^ | |',
  ...Object.keys(contents).map((id) => `![](block:${id})`),
].join('\n\n');

// Dossiers filed before release 0.9 are rendered after the upgrade. A change of layout must leave those with `issuedBefore09` as they are.
test('a dossier keeps its bytes', async () => {
  const dossier = {
    layout: 'dossier',
    standard: 'ua-1',
    lang: 'fr',
    cover: true,
    title: 'Armor',
    subtitle: 'Dossier',
    coverText: 'Appel',
    coverPicture: null,
    meta: [{ label: 'Version', value: '1' }],
    contents: 'Sommaire',
    opening: [],
    blocks: [
      { kind: 'heading', level: 1, text: 'Critère' },
      { kind: 'heading', level: 2, text: 'Question' },
      ...richTextBlocks(text, ({ id }) => ({
        kind: 'data',
        title: id,
        content: contents[id],
        source: 'Annuaire',
      })),
      { kind: 'table', caption: 'Chiffres', head: ['Nom', 'Valeur'], rows: [['Emplois', '450']] },
      { kind: 'facts', rows: [{ label: 'Devise', value: 'Face au large' }] },
      { kind: 'quote', text: 'Recommandation' },
    ],
    footer: '',
    at: new Date('2027-01-02T09:00:00Z'),
    issuedBefore09: true,
  };
  assert.deepEqual(
    [sha256(await renderPdf(dossier, head)), sha256(await renderDocx(dossier, head))],
    [
      '27de6313b0b614f700a44ed85ba46e1e2a7223ad9ed0b52d4f2047676a9ae816',
      'f63c372a98a32a09d5d06021464354778db6c74d965f5d7e1617c5947186f561',
    ],
  );
  const later = async (issuedBefore010: boolean) =>
    sha256(await renderPdf({ ...dossier, issuedBefore09: false, issuedBefore010 }, head));
  assert.notEqual(await later(true), await later(false));
});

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
