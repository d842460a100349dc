import assert from 'node:assert/strict';
import { test } from 'node:test';
import { strFromU8, unzipSync } from 'fflate';
import sharp from 'sharp';
import { pdfPages, withoutPdftotext } from '../../../test/harness/pdf-text.ts';
import { hasSchemaOrSkip } from '../../../test/harness/schemas.ts';
import { xsdFaults } from '../../../test/harness/xml-validator.ts';
import { sha256 } from '../base/ids.ts';
import type { Block } from '../blocks/block.ts';
import { exactValue } from '../blocks/value.ts';
import { blockPart, type DesignedDocument, inRows, numberedNotes } from './designed-document.ts';
import { renderDocx } from './docx.ts';
import { renderPdf } from './pdf.ts';
import { richTextBlocks, splitTable } from './rich-text-blocks.ts';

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
    ...{ layout: 'designed', standard: 'ua-1', lang: 'fr', cover: true, title: 'Armor', subtitle: 'Dossier' },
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

test('a wide typed table is split in readable type, and each part repeats its first column and merged cells', () => {
  const months = Array.from({ length: 12 }, (_, at) => `Investissement${at}`);
  const source = `| Poste | Dépenses ${'| << '.repeat(11)}|\n| Halle | ${months.join(' | ')} |`;
  const parts = splitTable(richTextBlocks(source, assert.fail)[0]);
  const row = ({ cells }, y) => cells.filter((cell) => cell.y === y).map(({ runs }) => runs[0].text);
  assert.deepEqual(
    parts.flatMap((part) => row(part, 1).slice(1)),
    months,
  );
  for (const part of parts) {
    assert.ok(part.fontSize >= 8.5);
    assert.deepEqual([...row(part, 0), row(part, 1)[0]], ['Poste', 'Dépenses', 'Halle']);
    assert.equal(part.cells[1].colspan, part.widths.length - 1);
  }
});

const jpeg = await sharp({ create: { width: 80, height: 50, channels: 3, background: '#888' } })
  .jpeg()
  .toBuffer();
const image = { sha256: sha256(jpeg), width: 80, height: 50 };

/** Every kind of part, with each text from `text`. */
function everyPart(text: () => string, count = 2): DesignedDocument {
  const several = <One>(make: (rank: number) => One): One[] =>
    Array.from({ length: count }, (_, rank) => make(rank));
  const items = () =>
    several((rank) => ({ label: text(), note: text(), value: exactValue(312e9 * (rank + 1), 'cents') }));
  const texts = () => ({ title: text(), caption: text(), caveat: text(), note: text() });
  const chart = (shape: 'bars' | 'columns' | 'steps' | 'parts'): Block => ({
    ...texts(),
    kind: 'chart',
    shape,
    items: items(),
  });
  const profiles = (more: () => object): Block => ({
    ...texts(),
    kind: 'profiles',
    items: several(() => ({ name: text(), detail: text(), text: text(), ...more() })),
  });
  const blocks: Block[] = [
    { ...texts(), kind: 'figures', items: items() },
    ...(['bars', 'columns', 'steps', 'parts'] as const).map(chart),
    {
      ...texts(),
      kind: 'table',
      head: [text(), text()],
      rows: several((rank) => ({ cells: [text(), exactValue(rank, 'number')], isTotal: rank === 1 })),
    },
    {
      ...texts(),
      kind: 'timeline',
      items: several(() => ({ label: text(), start: '2027-03', end: '2029' })),
    },
    profiles(() => ({ initials: 'A', image: { ...image, format: 'jpeg' } })),
    profiles(() => ({ initials: 'A', tone: 2, badge: text(), facts: [{ label: text(), value: text() }] })),
    profiles(() => ({
      facts: [
        { label: text(), value: exactValue(5, 'number') },
        { label: text(), value: text() },
      ],
    })),
    { ...texts(), kind: 'picture', image, alt: 'Halle', credit: text(), items: items() },
  ];
  const picture = { ...image, jpeg, alt: 'Port', credit: '' };
  return {
    layout: 'designed',
    standard: 'a-2a',
    lang: 'fr',
    title: `Titre ${text()}`,
    subtitle: text(),
    coverText: text(),
    coverPicture: picture,
    meta: [{ label: '', value: text() }],
    contents: 'Sommaire',
    opening: [
      { kind: 'lead', text: text() },
      ...inRows(
        [chart('bars'), chart('steps')].map((one) => blockPart(one)),
        3,
      ),
    ],
    blocks: [
      { kind: 'heading', level: 1, text: 'Projet' },
      ...blocks.map((one) => blockPart(one)),
      blockPart({ kind: 'figures', title: text(), items: [] }, 1),
      { kind: 'panels', panels: [[blockPart({ kind: 'figures', title: text(), items: items() })]] },
      { kind: 'foreword', text: text(), lang: 'fr', by: text() },
      {
        kind: 'stories',
        items: [{ title: text(), titleLang: 'fr', paragraphs: [text()], lang: 'fr', picture }],
      },
      ...richTextBlocks(
        '# Titre\n\n1. [Un](https://example.org)\n   - Deux\n\n| A | << |\n|---|---|\n| B | 1 |\n| ^^ | |',
        assert.fail,
      ),
      numberedNotes([text()]),
      {
        kind: 'contact',
        title: 'Contact',
        name: text(),
        address: [text()],
        lines: [{ text: text(), link: null }],
      },
    ],
    images: new Map([[image.sha256, jpeg]]),
    isImportable: true,
    footer: '',
    at: new Date(0),
  };
}

async function docxParts(document: DesignedDocument): Promise<Map<string, string>> {
  const files = Object.entries(unzipSync(await renderDocx(document, head)));
  return new Map(files.map(([name, bytes]) => [name, strFromU8(bytes)]));
}

test('the PDF and the DOCX hold every text, however many rows a block has', {
  skip: withoutPdftotext,
}, async () => {
  for (const count of [2, 30]) {
    const words: string[] = [];
    const document = everyPart(() => `w${words.push(`w${words.length + 1}z`)}z`, count);
    // A row's charts and a panel's head are short.
    const long = {
      ...document,
      blocks: document.blocks.filter(({ kind }) => kind !== 'panels'),
      opening: [],
    };
    const tried = count === 2 ? document : long;
    const given = JSON.stringify(tried);
    const expected = [...words.filter((word) => given.includes(word)), '3,12Md€'];
    const pdf = pdfPages(await renderPdf(tried, head)).join('');
    const docx = (await docxParts(tried)).get('word/document.xml') ?? '';
    for (const printed of [pdf, docx].map((one) => one.replace(/[\s\u200b]/g, '')))
      assert.deepEqual(
        expected.filter((word) => !printed.includes(word)),
        [],
      );
  }
});

test('blank texts, markup and empty blocks are accepted by both standards', async () => {
  for (const [text, count] of [
    ['', 2],
    ['#panic("no") $a$ <&>\u0001\n\n'.concat('x'.repeat(90)), 2],
    ['a', 0],
  ] as const) {
    const document = everyPart(() => text, count);
    assert.match(Buffer.from(await renderPdf(document, head)).toString('latin1'), /<pdfaid:part>2</);
    assert.ok((await docxParts(document)).has('word/document.xml'));
  }
});

if (hasSchemaOrSkip('ecma-376/wml.xsd', 'a DOCX passes the ECMA-376 schemas'))
  test('a DOCX passes the ECMA-376 schemas', async () => {
    const parts = [...(await docxParts(everyPart(() => 'Texte')))].filter(([name]) =>
      /^word\/\w+\.xml$/.test(name),
    );
    assert.ok(parts.length > 5);
    for (const [name, xml] of parts) {
      // The schemas do not define the extensions that a reader may ignore.
      const checked = xml.replace(/ (?:mc:Ignorable|w15:\w+)="[^"]*"/g, '');
      const faults = xsdFaults('ecma-376/wml.xsd', Buffer.from(checked));
      assert.deepEqual([name, ...new Set(faults)], [name]);
    }
  });
