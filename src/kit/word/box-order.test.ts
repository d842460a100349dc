import { test } from 'node:test';
import { drawing, paragraph } from '../../../test/harness/word-files.ts';
import { assertImport } from '../../../test/harness/word-reading.ts';

const content = (text) => `<w:txbxContent>${paragraph(text)}</w:txbxContent>`;
const shape = (text, transform = '') =>
  `<wps:wsp><wps:spPr>${transform}</wps:spPr><wps:txbx>${content(text)}</wps:txbx></wps:wsp>`;
const offset = (side, from, mm) =>
  `<wp:position${side} relativeFrom="${from}"><wp:posOffset>${mm * 36_000}</wp:posOffset></wp:position${side}>`;
const box = (text, x, y, from = 'page') =>
  drawing(shape(text), '', 'wp:anchor').replace(
    '<wp:extent',
    `${offset('H', 'page', x)}${offset('V', from, y)}$&`,
  );
const member = (text, x, y) =>
  shape(text, `<a:xfrm><a:off x="${x * 36_000}" y="${y * 36_000}"/><a:ext cx="9" cy="720000"/></a:xfrm>`);
const older = (text, x, y) =>
  `<w:r><w:pict><v:shape style="position:absolute;margin-left:${x}mm;margin-top:${y}mm;height:20mm"><v:textbox>${content(text)}</v:textbox></v:shape></w:pict></w:r>`;

test('the text boxes of a paragraph or of a group are read row by row', () => {
  const all = (make) => make('D', 90, 60) + make('B', 90, 29) + make('C', 30, 61) + make('A', 30, 30);
  for (const boxes of [all(box), all(older), drawing(`<wpg:wgp>${all(member)}</wpg:wgp>`)])
    assertImport(paragraph(boxes), 'A\n\nB\n\nC\n\nD', ['textBoxes']);
});

test('an order that only the page’s layout could tell is reported', () => {
  const notices = ['textBoxes', 'boxOrder'] as const;
  assertImport(paragraph(box('B', 0, 90) + box('A', 0, 2, 'paragraph')), 'B\n\nA', notices);
  assertImport(paragraph(box('B', 0, 90)) + paragraph(box('A', 0, 30)), 'B\n\nA', notices);
  const near = (text) => paragraph(box(text, 0, 2, 'paragraph'));
  assertImport(near('A') + near('B'), 'A\n\nB', ['textBoxes']);
});
