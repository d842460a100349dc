import assert from 'node:assert/strict';
import { test } from 'node:test';
import { XmlDocument } from 'libxml2-wasm';
import { pptxParts, pptxText } from '../../../test/harness/pptx-text.ts';
import { sampleBlocks } from '../../../test/harness/sample-blocks.ts';
import { hasSchemaOrSkip } from '../../../test/harness/schemas.ts';
import { xsdFaults } from '../../../test/harness/xml-validator.ts';
import type { FileStore } from '../files/file-store.ts';
import { renderPptx } from './pptx.ts';
import type { Slide } from './slides.ts';

const noFiles = { get: async () => null } as unknown as FileStore;

test('typed texts stay texts, in the slides, the notes and the charts’ workbooks', async () => {
  const typed = ['=1+1', '<&>"]]>', 'a\u0001b\ud800\uffffc', '\u0002'];
  const title = typed.join(' ');
  const items = typed.map((label, at) => ({ label, value: at + 1, text: `${at + 1} <&>` }));
  const slides: Slide[] = [
    { kind: 'cover', title, lines: typed, picture: null, source: title },
    { kind: 'chart', title, isUpright: false, items, remark: title, source: '' },
  ];
  const file = await renderPptx({ title, footer: title, colour: null, slides }, [`${title}\nSuite`], noFiles);
  const parts = pptxParts(file);
  for (const [, xml] of parts) XmlDocument.fromString(xml).dispose();
  const part = (name: RegExp): string =>
    parts.find(([one]) => name.test(one))?.[1] ?? assert.fail(String(name));
  assert.equal(pptxText(file, /sharedStrings/), 'Valeur\n=1+1\n<&>"]]>\nabc\n?');
  assert.doesNotMatch(part(/worksheets\/sheet1\.xml$/), /<f[ >]/);
  assert.match(part(/worksheets\/sheet1\.xml$/), /<c r="A2" t="s">/);
  assert.equal(pptxText(file, /notesSlide1\.xml$/), '=1+1 <&>"]]> abc \nSuite\n1');
  for (const slide of [/slides\/slide1\.xml$/, /slides\/slide2\.xml$/])
    assert.match(part(slide), /type="title".*?<a:t>=1\+1 &lt;&amp;&gt;/s);
});

let sample: Promise<Map<string, string>> | undefined;

function sampleParts(): Promise<Map<string, string>> {
  const { bars, dots, parts, table, ...others } = sampleBlocks;
  const slides: Slide[] = [
    { kind: 'cover', title: 'Titre', lines: [], picture: null, source: '' },
    ...[bars, dots, parts, table, ...Object.values(others)].map(
      (block): Slide => ({ kind: 'block', title: block.title, block, source: '' }),
    ),
  ];
  sample ??= renderPptx({ title: 'T', footer: '', colour: null, slides }, [], noFiles).then(
    (file) => new Map(pptxParts(file)),
  );
  return sample;
}

const partsNamed = (parts, names) => [...parts].flatMap(([name, xml]) => (names.test(name) ? xml : []));

test('a chart prints the texts that the PDF prints, over a workbook of its values', async () => {
  const parts = await sampleParts();
  const [chart, stacked] = partsNamed(parts, /charts\/chart\d+\.xml$/).map((xml) => xml.replace(/\s/g, ' '));
  assert.deepEqual(chart.match(/(?<=<a:t>)[^<]+/g), ['3,12 Md€', 'au moins 850 M€', 'non connu', '-400 M€']);
  assert.deepEqual(stacked.match(/(?<=<a:t>)[^<]+/g), ['1,4 M€', '700 k€']);
  assert.equal(stacked.match(/<a:noFill\/><a:ln w="12700">/g).length, 1);
  assert.equal(
    chart.match(/(?<=<c:v>)[^<]+/g).join('|'),
    'Valeur (€)|Paris|Grenoble|Rennes · non connu|Nantes|3120000000|850000000|-400000000',
  );
  assert.match(chart, /formatCode="#,##0\\ \\€"/);
  assert.doesNotMatch(chart, /multiLvl|c:lvl/);
  const [sheet] = partsNamed(parts, /sheet1\.xml$/);
  assert.match(sheet, /<v>3120000000<\/v>.*<v>850000000<\/v>.*<c r="B4"><\/c>/s);
  assert.match(partsNamed(parts, /table1\.xml$/)[0], / ref="A1:B5" /);
  assert.match(
    parts.get('ppt/slides/slide2.xml'),
    /descr="Paris\s: 3,12\sMd€\s; Grenoble\s: au moins 850\sM€/,
  );
});

test('a table is a table, with its heading row', async () => {
  const slide = (await sampleParts()).get('ppt/slides/slide5.xml');
  assert.match(slide, /<a:tblPr firstRow="1"/);
  assert.equal(slide.match(/<a:tr /g).length, 4);
});

test('every declared part exists, a slide’s ids differ, and dots are one decoration', async () => {
  const parts = await sampleParts();
  for (const name of parts.get('[Content_Types].xml').match(/(?<=PartName="\/)[^"]+/g))
    assert.ok(parts.has(name), name);
  for (const slide of partsNamed(parts, /slides\/slide\d+\.xml$/)) {
    const ids = slide.match(/(?<=<p:cNvPr id=")\d+/g);
    assert.equal(new Set(ids).size, ids.length);
  }
  const groups = parts.get('ppt/slides/slide3.xml').match(/<p:grpSp>.*?<\/p:grpSp>/gs);
  assert.deepEqual(
    groups.map((group) => [group.match(/<p:sp>/g).length, group.match(/<adec:decorative/g).length]),
    [[67, 68]],
  );
});

const schemas = [
  ['ecma-376/pml.xsd', /^ppt\/(?:presentation|(?:slide|notes)\w*\/\w+)\.xml$/],
  ['ecma-376/dml-chart.xsd', /^ppt\/charts\/\w+\.xml$/],
  ['ecma-376/dml-main.xsd', /^ppt\/theme\/\w+\.xml$/],
];

if (hasSchemaOrSkip('ecma-376/pml.xsd', 'the parts pass the ECMA-376 schemas'))
  test('the parts pass the ECMA-376 schemas, but for the place of the notes’ master', async () => {
    const parts = await sampleParts();
    for (const [schema, names] of schemas) {
      const own = partsNamed(parts, names);
      assert.ok(own.length > 0);
      for (const xml of own) {
        const checked = xml.replace(/<p:notesMasterIdLst>.*<\/p:notesMasterIdLst>/, '');
        assert.deepEqual(xsdFaults(schema, Buffer.from(checked)), []);
      }
    }
  });
