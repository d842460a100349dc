import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inflateRawSync } from 'node:zlib';
import { sampleLetterhead } from '../../../test/harness/letterhead.ts';
import { pdfText, withoutPdftotext } from '../../../test/harness/pdf-text.ts';
import { sha256 } from '../base/ids.ts';
import { renderDocx } from './docx.ts';
import { renderPdf } from './pdf.ts';

const receipt = {
  standard: 'a-2a',
  lang: 'fr',
  title: 'Récépissé',
  subtitle: 'Dossier fictif',
  meta: [{ label: 'Numéro', value: '1' }],
  blocks: [
    { kind: 'heading', level: 2, text: 'Pièces' },
    { kind: 'paragraph', text: 'Une phrase.\n\n'.repeat(60) },
    { kind: 'list', items: ['un', 'deux'] },
    { kind: 'table', caption: 'Montants', head: ['Objet', 'Euros'], rows: [['Aide', '12']] },
    { kind: 'quote', text: 'Je certifie.' },
    { kind: 'note', text: 'Répétition' },
    { kind: 'hash', label: 'Empreinte', value: 'abc' },
  ],
  footer: 'Pied de page',
  at: new Date('2026-01-05T10:00:00Z'),
} as const;

const letter = {
  ...receipt,
  blocks: [
    {
      kind: 'markdown',
      text: '# Objet\n\nUne **aide** <b>\u0000\u001b\n\n3. trois\n   - *dont* un\n4. quatre',
    },
    ...receipt.blocks.slice(2),
    {
      kind: 'signatures',
      text: 'Fait à Valfictif',
      signers: [{ capacity: 'La présidente', name: 'Ana Fictive' }],
    },
  ],
} as const;

// CI also runs this without any font. A checksum is set in DejaVu Sans Mono, which many hosts have.
test('a new document has the same bytes whatever fonts the host has', {
  skip: process.platform !== 'linux' && 'the compiler finds the host’s fonts on other systems',
}, async () => {
  const head = { ...sampleLetterhead, logo: null };
  assert.equal(
    sha256(await renderPdf(receipt, head)),
    '680b63881f473981a4ac264329850596ba2aa2126a42b9dc95a3679a209464df',
  );
});

test('a PDF has its issuer’s letterhead, its Markdown and its signers', {
  skip: withoutPdftotext,
}, async () => {
  const text = pdfText(await renderPdf(letter, sampleLetterhead));
  assert.match(
    text,
    /^République française Département de l’Exemple Métropole du Val fictif 1 place du Conseil/,
  );
  assert.match(
    text,
    /Objet Une aide <b>.* 3\. trois . dont un 4\. quatre .* La présidente Ana Fictive .*SIRET 000/,
  );
  assert.doesNotMatch(text, /T ?O ?T ?E ?M/);
});

/** The XML parts of a ZIP archive, end to end. */
function xmlOf(zip: Buffer): string {
  let xml = '';
  for (let at = 0; zip.readUInt32LE(at) === 0x04034b50;) {
    const start = at + 30 + zip.readUInt16LE(at + 26) + zip.readUInt16LE(at + 28);
    const end = start + zip.readUInt32LE(at + 18);
    if (zip.toString('latin1', at + 30, start).endsWith('.xml'))
      xml += inflateRawSync(zip.subarray(start, end));
    at = end;
  }
  return xml;
}

test('the DOCX has the same, with real styles, lists and tables', async () => {
  const xml = xmlOf(Buffer.from(await renderDocx(letter, sampleLetterhead)));
  for (const part of [
    'Métropole du Val fictif',
    'SIRET 000',
    'Ana Fictive',
    '&lt;b&gt;',
    '<pic:pic',
    '<w:tblHeader',
  ])
    assert.ok(xml.includes(part), part);
  assert.match(xml, /<w:pStyle w:val="Heading2"\/><\/w:pPr><w:r><w:t [^>]*>Objet</);
  assert.match(xml, /<w:b\/><w:bCs\/><\/w:rPr><w:t [^>]*>aide</);
  assert.match(xml, /<w:start w:val="3"\/>/);
  assert.ok(!xml.includes('\u001b'));
});
