import assert from 'node:assert/strict';
import { test } from 'node:test';
import { XmlDocument } from 'libxml2-wasm';
import { pptxParts, pptxText } from '../../../test/harness/pptx-text.ts';
import type { FileStore } from '../files/file-store.ts';
import { renderPptx } from './pptx.ts';
import { chartNumbers } from './pptx-chart.ts';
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

test('a chart’s numbers are those that are printed, in one unit', () => {
  const numbers = (...bars: [number, string][]): unknown =>
    chartNumbers(bars.map(([value, text]) => ({ label: '', value, text })));
  assert.deepEqual(numbers([0.654, '65 %'], [0.2, '20 %'], [0, '0 %']), {
    values: [65, 20, 0],
    format: '[$-40C]#,##0"\u00a0%"',
  });
  assert.deepEqual(numbers([5947e8, '5,95 Md€'], [111e8, '111 M€']), {
    values: [5947, 111],
    format: '[$-40C]#,##0"\u00a0M€"',
  });
  assert.deepEqual(numbers([1829.94, '1\u202f829,9'], [9.12, '9,1']), {
    values: [1829.9, 9.1],
    format: '[$-40C]#,##0.0',
  });
});
