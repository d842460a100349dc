// A slide on a page: a picture for the eye, and its words for a screen reader or a small screen.
import type { VNode } from 'preact';
import type { Lang } from '../../base/i18n.ts';
import { plainShapes } from '../../blocks/shapes.ts';
import { shapesMarkup } from '../../blocks/svg.ts';
import { blockLines } from '../../blocks/text.ts';
import { currentSlide } from '../../pdf/former-slides.ts';
import { type DrawnSlide, slideSize } from '../../pdf/slide-layout.ts';
import { definitionOf, type Slide } from '../../pdf/slides.ts';

/** Screen readers skip it: give them the slide's title and `SlideText`. */
export function SlidePicture({ drawn }: { readonly drawn: DrawnSlide }): VNode {
  return (
    <svg
      class="slide"
      viewBox={`0 0 ${slideSize.w} ${slideSize.h}`}
      aria-hidden="true"
      text-rendering="geometricPrecision"
      style={{ background: drawn.fill }}
      dangerouslySetInnerHTML={{
        __html: shapesMarkup(plainShapes(drawn.parts.flatMap((part) => part.shapes))),
      }}
    />
  );
}

export function SlideText({
  slide: given,
  lang = 'fr',
}: {
  readonly slide: Slide;
  readonly lang?: Lang;
}): VNode {
  const slide = currentSlide(given);
  const lines =
    slide.kind === 'block'
      ? [slide.block, slide.second].flatMap((one) =>
          one ? [one.caption, one.caveat, ...blockLines(one, lang)] : [],
        )
      : slide.kind === 'cover'
        ? [...slide.lines, slide.picture?.alt]
        : slide.items;
  return (
    <>
      {[...lines, slide.remark, definitionOf(slide), slide.source].filter(Boolean).map((line, at) => (
        <p key={at}>{line}</p>
      ))}
    </>
  );
}
