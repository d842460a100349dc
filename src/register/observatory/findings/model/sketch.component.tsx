// A finding's picture as an svg element, for a document or a file.
import type { Lang } from '#kit/base/i18n.ts';
import { blockDrawing } from '#kit/blocks/layout.ts';
import { type Drawing, type Shape, stacked } from '#kit/blocks/shapes.ts';
import { shapesMarkup } from '#kit/blocks/svg.ts';
import type { SvgFile } from '#kit/http/svg-file.tsx';
import { handoutText } from '#kit/pdf/handout-text.ts';
import type { Finding } from './finding.rules.ts';
import { findingBlock } from './shown.rules.ts';

type Sketch = Pick<SvgFile, 'width' | 'height' | 'picture'>;

const width = 760;
const size = 17;

function sketchOf({ height, shapes }: Drawing<Shape>): Sketch {
  const drawable = shapes.map((one) => (one.kind === 'text' ? { ...one, text: handoutText(one.text) } : one));
  const picture = <svg aria-hidden="true" dangerouslySetInnerHTML={{ __html: shapesMarkup(drawable) }} />;
  return { width, height: Math.ceil(height), picture };
}

/** What is highlighted is in `currentColor`. */
export function findingSketch(finding: Finding, lang: Lang): Sketch {
  return sketchOf(
    blockDrawing(findingBlock(finding, lang), width, { lang, size, highlight: 'currentColor' }),
  );
}

/** For a file that stands alone: under its caption and its caveat. */
export function captionedSketch(finding: Finding, lang: Lang): Sketch {
  const block = findingBlock(finding, lang);
  const above = stacked(
    [
      [block.caption, size],
      [block.caveat, size, { isBold: true }],
    ],
    { x: 0, y: 0, w: width },
  );
  const top = above.height + size;
  const { height, shapes } = blockDrawing(block, width, { lang, size });
  return sketchOf({
    height: top + height,
    shapes: [...above.shapes, ...shapes.map((one) => ({ ...one, y: one.y + top }))],
  });
}
