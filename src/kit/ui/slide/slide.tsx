// A slide on a page: a picture for the eye, and its words for a screen reader or a small screen.
import type { VNode } from 'preact';
import { withChartsDrawn } from '../../pdf/slide-charts.ts';
import {
  type DrawnSlide,
  lineHeight,
  linesOf,
  type Shape,
  slideSize,
  type TextShape,
} from '../../pdf/slide-shapes.ts';
import { type Slide, slideLines } from '../../pdf/slides.ts';

function textLines(shape: TextShape): VNode[] {
  const { x, y, w, h, size, colour, isBold } = shape;
  const lines = linesOf(shape);
  const top = y + (h - lines.length * size * lineHeight) * { top: 0, middle: 0.5, bottom: 1 }[shape.valign];
  const [share, anchor] = ({ left: [0, 'start'], center: [0.5, 'middle'], right: [1, 'end'] } as const)[
    shape.align
  ];
  return lines.map((line, at) => (
    <text
      key={at}
      x={Math.round(x + share * w)}
      y={Math.round(top + size * (0.93 + at * lineHeight))}
      font-size={size}
      font-weight={isBold ? 700 : 400}
      text-anchor={anchor}
      fill={colour}
    >
      {line}
    </text>
  ));
}

function drawnShape(shape: Shape): VNode[] {
  if (shape.kind === 'text') return textLines(shape);
  const [x, y, width, height] = [shape.x, shape.y, shape.w, shape.h].map((size) => size.toFixed(1));
  const area = { x, y, width, height };
  if (shape.kind === 'box') return [<rect {...area} rx={shape.radius} fill={shape.fill} />];
  if (shape.kind === 'chart') return [];
  const href = `data:image/${shape.format};base64,${shape.bytes.toString('base64')}`;
  return [
    <image
      {...area}
      href={href}
      preserveAspectRatio={`xMidYMid ${shape.format === 'jpeg' ? 'slice' : 'meet'}`}
    />,
  ];
}

/** Screen readers skip it: give them the slide's title and `SlideText`. */
export function SlidePicture({ drawn }: { readonly drawn: DrawnSlide }): VNode {
  return (
    <svg
      class="slide"
      viewBox={`0 0 ${slideSize.w} ${slideSize.h}`}
      aria-hidden="true"
      text-rendering="geometricPrecision"
      style={{ background: drawn.fill }}
    >
      {withChartsDrawn(drawn).shapes.flatMap(drawnShape)}
    </svg>
  );
}

export function SlideText({ slide }: { readonly slide: Slide }): VNode {
  return (
    <>
      {[...slideLines(slide), slide.remark, slide.definition, slide.source]
        .filter(Boolean)
        .map((line, at) => (
          <p key={at}>{line}</p>
        ))}
    </>
  );
}
