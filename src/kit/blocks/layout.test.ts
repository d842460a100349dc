import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sampleBlocks } from '../../../test/harness/sample-blocks.ts';
import type { Block } from './block.ts';
import { blockDrawing, splitBlock } from './layout.ts';
import { heightOf } from './shapes.ts';
import { blockLines } from './text.ts';
import { exactValue } from './value.ts';

const options = { lang: 'fr', size: 11 } as const;
const longLabel = 'un intitulé qui dure '.repeat(6);

/** Its rows are repeated, and one in three has a long label. */
function withRows(block: Block, length: number): Block {
  const label = (at: number): string => `Ligne ${at} ${at % 3 === 0 ? longLabel : ''}`.trim();
  const rows = (all, change) =>
    Array.from({ length }, (_, at) => ({ ...all[at % all.length], ...change(at) }));
  if (block.kind === 'table')
    return {
      ...block,
      rows: rows(block.rows, (at) => ({ cells: [label(at), exactValue(at, 'cents'), null] })),
    };
  return { ...block, items: rows(block.items, (at) => ({ label: label(at), name: label(at) })) };
}

const boxesOf = (block: Block) =>
  blockDrawing(block, 480, options).shapes.filter((one) => one.kind === 'box');

test('with no row, one or thirty, every shape stays in its drawing and every text in its place', () => {
  for (const [name, sample] of Object.entries(sampleBlocks))
    for (const length of [0, 1, 30]) {
      const { height, shapes } = blockDrawing(withRows(sample, length), 480, options);
      for (const shape of shapes) {
        const { x, y, w, h } = shape;
        assert.ok(Math.min(x, y, w, h) >= -0.01 && x + w <= 481 && y + h <= height + 1, `${name}, ${length}`);
        if (shape.kind === 'text')
          assert.ok(heightOf(shape.text, shape.size, w, shape.isBold) <= h + 0.01, shape.text);
      }
    }
});

test('an unknown value has no bar, and a negative one ends where the others start', () => {
  const [paris, grenoble, nantes, ...others] = boxesOf(sampleBlocks.bars);
  assert.deepEqual(others, []);
  assert.equal((paris.w / grenoble.w).toFixed(2), (3120 / 850).toFixed(2));
  assert.equal((nantes.x + nantes.w).toFixed(2), paris.x.toFixed(2));
});

test('a long block is split into parts that fit, and loses no row', () => {
  for (const name of ['bars', 'table', 'timeline', 'profiles']) {
    const block = withRows(sampleBlocks[name], 30);
    const parts = splitBlock(block, { w: 480, h: 300 }, options);
    assert.ok(
      parts.length > 1 && parts.every((part) => blockDrawing(part, 480, options).height <= 300),
      name,
    );
    assert.deepEqual(
      parts.flatMap((part) => blockLines(part, 'fr')),
      blockLines(block, 'fr'),
    );
  }
});

test('the parts of a chart keep the scale of the whole', () => {
  const items = [100, 50].map((amount) => ({ label: 'A', value: exactValue(amount, 'number') }));
  const parts = splitBlock({ kind: 'chart', shape: 'bars', title: '', items }, { w: 480, h: 20 }, options);
  const [first, second] = parts.flatMap(boxesOf);
  assert.equal((second.w / first.w).toFixed(1), '0.5');
});
