// Several blocks in one drawing, for a file.
import type { Block } from './block.ts';
import { blockDrawing, type LayoutOptions } from './layout.ts';
import { type Drawing, inGrid, inks, type Shape, stacked } from './shapes.ts';

/** Each block is between its title and its caveat. */
export function blockGrid(
  blocks: readonly Block[],
  width: number,
  perRow: number,
  options: LayoutOptions,
): Drawing<Shape> {
  const { size } = options;
  return inGrid(blocks, { x: 0, y: 0, w: width, h: Infinity }, perRow, 3 * size, (block, cell) => {
    const head = stacked(
      [
        [block.title, 1.25 * size, { isBold: true }],
        [block.caption, size, { colour: inks.soft }],
      ],
      cell,
    );
    const top = cell.y + head.height + 0.5 * size;
    const body = blockDrawing(block, cell.w, options);
    const foot = stacked([[block.caveat, size]], { ...cell, y: top + body.height + 0.5 * size });
    const placed = body.shapes.map((shape) => ({ ...shape, x: shape.x + cell.x, y: shape.y + top }));
    return {
      height: head.height + body.height + foot.height + size,
      shapes: [...head.shapes, ...placed, ...foot.shapes],
    };
  });
}
