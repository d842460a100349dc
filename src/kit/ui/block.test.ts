import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parse } from 'node-html-parser';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { sampleBlocks } from '../../../test/harness/sample-blocks.ts';
import type { Block } from '../blocks/block.ts';
import { blockTable } from '../blocks/text.ts';
import { exactValue } from '../blocks/value.ts';
import { BlockView } from './block.tsx';

const markup = (block: Block): string => renderToString(h(BlockView, { block, lang: 'fr' }));

test('a page has every label and value of a block as text', () => {
  for (const [name, block] of Object.entries(sampleBlocks)) {
    const { text } = parse(markup(block));
    const cells = blockTable(block, 'fr').rows.flatMap((row) =>
      name === 'dots' ? row.cells.slice(1) : row.cells,
    );
    for (const part of [
      block.title,
      block.caveat ?? '',
      ...cells.flatMap((cell) => cell.split(/ · |\u00a0: /)),
    ])
      assert.ok(text.includes(part), `${name}: ${part}`);
  }
});

test('zero and a negative value have no bar, and an unknown one is not zero', () => {
  const items = [4, 2, 0, -1, null].map((amount) => ({ label: '<b>', value: exactValue(amount, 'number') }));
  const root = parse(markup({ kind: 'chart', shape: 'bars', title: 'Emplois', items }));
  assert.deepEqual(
    root.querySelectorAll('li').map((one) => one.getAttribute('style') ?? one.getAttribute('data-state')),
    ['--size:1.000;', '--size:0.500;', undefined, undefined, 'unknown'],
  );
  assert.equal(root.querySelector('b'), null);
});
