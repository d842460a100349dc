import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inlineHtml, markdownHtml } from './markdown.ts';
import { tableSource } from './rich-table.ts';
import {
  asSyntax1,
  embedSource,
  richParts,
  toSyntax2,
  visibleLength,
  withPictureLayouts,
} from './rich-text.ts';

const cell = (text, colspan = 1, rowspan = 1) => ({ text, colspan, rowspan });

test('a table keeps its empty and merged cells, and a stray join stays text', () => {
  const [table] = richParts('| A | << | B |\n|---|---|---|\n| 1<br>2 | << | |\n| ^^ | << | ^^ |\n| << | 5 |');
  assert.equal(table.hasHeader, true);
  assert.deepEqual(table.rows, [
    [cell('A', 2), cell('B')],
    [cell('1\n2', 2, 2), cell('', 1, 2)],
    [],
    [cell('<<'), cell('5'), cell('')],
  ]);
});

test('a cell that looks like syntax reads as typed', () => {
  const texts = ['a|b', '---', '^^', '<br>', '- 12 %'];
  const [table] = richParts(tableSource({ hasHeader: false, rows: texts.map((text) => [cell(text)]) }));
  assert.deepEqual(
    table.rows.map(([one]) => inlineHtml(one.text)),
    ['a|b', '---', '^^', '&lt;br&gt;', '- 12 %'],
  );
});

test('a stored text with bars or a picture sign reads as before in syntax 2', () => {
  const stored = 'Avant\n| a | b |\n\n![Plan](image:1)';
  const parts = richParts(toSyntax2(stored));
  assert.equal(parts.length, 1);
  assert.equal(markdownHtml(parts[0].source), markdownHtml(stored));
});

test('in syntax 1, each cell follows the name of its column', () => {
  const picture = embedSource({ kind: 'image', id: 'a', label: 'Plan [1]' });
  const text = `| Filière | Emplois |\n|---|---|\n| Logiciel | 450 |\n| Énergie | |\n${picture}`;
  assert.equal(
    asSyntax1(text, ({ label }) => label).replaceAll('\u00a0', ' '),
    '- Filière : Logiciel ; Emplois : 450\n- Filière : Énergie ; Emplois : –\n\nPlan [1]',
  );
});

test('a length counts what a reader sees', () => {
  assert.equal(
    visibleLength('Nous avons **douze clients** et [un prix national](https://prix.example/a).'),
    45,
  );
  assert.equal(visibleLength('| **ab** | << |\n\n![cd](block:map)', 2), 4);
});

test('a picture has a width and a row, which can be taken off and put back', () => {
  const plain = '![A](image:a1)\r\n![image:b)](image:) \n\n![C](block:map--30mm)\n![D](image:d "30mm")';
  const layouts = [{ width: 30 }, { width: 900, isBeside: true }];
  const sized = withPictureLayouts(plain, (rank) => layouts[rank]);
  assert.deepEqual(
    richParts(sized).map(({ kind, id, width, isBeside }) => [kind, id, width, isBeside]),
    [
      ['image', 'a1', 30, undefined],
      ['image', '', 170, true],
      ['block', 'map--30mm', undefined, undefined],
      ['text', undefined, undefined, undefined],
    ],
  );
  assert.equal(
    withPictureLayouts(sized, () => undefined),
    plain,
  );
});
