// Places a slide's title, blocks and foot.
import { mix } from '../base/colour.ts';
import type { Block } from '../blocks/block.ts';
import { blockFiles, fittedDrawing, splitBlock } from '../blocks/layout.ts';
import {
  type Area,
  box,
  type Drawing,
  type DrawingStyle,
  type Element,
  heightOf,
  inks,
  isBlank,
  largestSize,
  type Shape,
  stacked,
  type TextShape,
  type TextStyle,
  written,
} from '../blocks/shapes.ts';
import { blockLines } from '../blocks/text.ts';
import type { FileStore } from '../files/file-store.ts';
import { documentColours } from './document-colours.ts';
import { type CurrentSlide, currentSlide } from './former-slides.ts';
import type { SlideDeck, SlideOf } from './slides.ts';

export const slideSize = { w: 960, h: 540 } as const;
export const numberArea = { x: 912, y: 506, w: 32, h: 18 } as const;

/** The shapes of one block, and what they say. */
export interface SlidePart {
  readonly kind: Block['kind'] | 'points' | 'text';
  readonly alt: string;
  readonly shapes: readonly Element[];
}

export interface DrawnSlide {
  readonly fill: string;
  /** In reading order. */
  readonly parts: readonly SlidePart[];
}

const x = 52;
const w = slideSize.w - 2 * x;
const bottom = 520;
const gap = 14;
const textSize = 26;
const annexTextSize = 20;

/** Set smaller where it would not fit: a text is never cut. */
function fitted(text: string, area: Area, most: number, style: Partial<TextStyle>): TextShape {
  return written(
    text,
    area,
    largestSize(most, (size) => heightOf(text, size, area.w, style.isBold) <= area.h),
    style,
  );
}

const texts = (...shapes: readonly Shape[]): SlidePart => ({ kind: 'text', alt: '', shapes });

function cover(
  { title, lines, picture, source }: SlideOf<'cover'>,
  footer: string,
  { files, deep, highlight }: DrawingStyle,
): DrawnSlide {
  const bytes = picture && files.get(picture.sha256);
  const column = { x, w: bytes ? 480 : w };
  const pale = { colour: mix(deep, inks.white, 0.92), valign: 'top' } as const;
  const photo = { kind: 'image', x: 570, y: 0, w: 390, h: slideSize.h, format: 'jpeg' } as const;
  const part = texts(
    fitted(title, { ...column, y: 60, h: 230 }, 60, {
      colour: inks.white,
      isBold: true,
      valign: 'bottom',
      role: 'title',
    }),
    box({ x, y: 308, w: 72, h: 6 }, highlight === deep ? inks.white : highlight),
    fitted(lines.join('\n'), { ...column, y: 332, h: 150 }, 24, pale),
    fitted([source, footer].filter(Boolean).join(' · '), { ...column, y: 490, h: 30 }, 12, pale),
    ...(bytes ? [{ ...photo, bytes, pixels: picture, alt: picture.alt }] : []),
  );
  return { fill: deep, parts: [part] };
}

/** A block that fills less than half of its room is set larger. Any that leaves room stands near the middle. */
function centredDrawing(block: Block, room: Area, style: DrawingStyle): Drawing {
  const usual = fittedDrawing(block, room, style);
  if (usual.height > 0.85 * room.h) return usual;
  const grows = usual.height < 0.5 * room.h && block.kind !== 'figures';
  const chosen = grows ? { ...style, size: style.size + 4 } : style;
  const { height } = grows ? fittedDrawing(block, room, chosen) : usual;
  const spare = 0.4 * Math.max(0, room.h - height);
  return fittedDrawing(block, { ...room, y: room.y + spare }, chosen);
}

/** A second block takes up to 38% of the height. */
function blockParts({ block, second }: SlideOf<'block'>, area: Area, style: DrawingStyle): SlidePart[] {
  const part = (one: Block, room: Area): SlidePart => {
    const { shapes } = centredDrawing(one, room, style);
    return { kind: one.kind, alt: blockLines(one, style.lang).join('\n'), shapes };
  };
  if (!second) return [part(block, area)];
  const h = fittedDrawing(second, { ...area, h: 0.38 * area.h }, style).height + 0.01;
  return [
    part(block, { ...area, h: area.h - h - gap }),
    part(second, { ...area, y: area.y + area.h - h, h }),
  ];
}

function points(items: readonly string[], area: Area, style: DrawingStyle): SlidePart {
  const rows = items.map((text) => ({ cells: [text] }));
  const { shapes } = centredDrawing({ kind: 'table', title: '', head: [], rows }, area, style);
  return { kind: 'points', alt: '', shapes: shapes.flatMap((one) => ('shapes' in one ? one.shapes : one)) };
}

/** What stands above and under a slide's content, and the area that it leaves. */
function frame(
  slide: SlideOf<'points' | 'block'>,
  footer: string,
): { above: SlidePart; under: Shape[]; area: Area } {
  const titleArea = { x, y: 30, w, h: 92 };
  const title = fitted(slide.title, titleArea, slide.isAnnex ? 30 : 36, {
    isBold: true,
    valign: 'top',
    role: 'title',
  });
  const blocks = slide.kind === 'block' ? [slide.block, ...(slide.second ? [slide.second] : [])] : [];
  const subtitleTop = titleArea.y + heightOf(slide.title, title.size, w, true) + 6;
  const subtitle = (size: number) =>
    stacked(
      blocks.flatMap((one) => [
        [one.caption, size, { colour: inks.soft }],
        [one.caveat, size, { isBold: true }],
      ]),
      { x, y: subtitleTop, w },
    );
  const subtitles = subtitle(largestSize(18, (size) => subtitle(size).height <= 90));
  const small = [slide.source, footer].filter(Boolean).join(' ');
  const smallHeight = Math.min(44, heightOf(small, 11, w));
  const remark = slide.remark ?? '';
  const remarkHeight = remark ? Math.min(60, heightOf(remark, 20, w - 2 * gap)) + gap : 0;
  const panel = { x, y: bottom - smallHeight - 8 - remarkHeight, w, h: remarkHeight };
  const top = Math.max(110, subtitleTop + subtitles.height + gap);
  return {
    above: texts(
      title,
      ...(slide.isAnnex ? [box({ x: 0, y: 0, w: slideSize.w, h: 10 }, inks.grey)] : []),
      ...subtitles.shapes,
    ),
    under: [
      ...(remark ? [box(panel, inks.pale, 8)] : []),
      fitted(remark, { x: x + gap, y: panel.y + gap / 2, w: w - 2 * gap, h: panel.h - gap + 0.01 }, 20, {}),
      fitted(small, { x, y: bottom - smallHeight, w, h: smallHeight }, 11, {
        colour: inks.soft,
        valign: 'bottom',
      }),
    ],
    area: { x, y: top, w, h: panel.y - gap - top },
  };
}

/** The slide, or several with the same title where its block would need type under 16 points. */
export function splitSlide(
  slide: SlideOf<'block'>,
  { footer, lang = 'fr' }: Pick<SlideDeck, 'footer' | 'lang'>,
): SlideOf<'block'>[] {
  const blocks = splitBlock(slide.block, frame(slide, footer).area, { lang, size: 16 });
  return blocks.map((block, at) => ({
    ...slide,
    block,
    title: blocks.length > 1 ? `${slide.title} (${at + 1}/${blocks.length})` : slide.title,
  }));
}

function drawSlide(slide: CurrentSlide, number: number, footer: string, given: DrawingStyle): DrawnSlide {
  if (slide.kind === 'cover') return cover(slide, footer, given);
  const style = slide.isAnnex ? { ...given, size: annexTextSize } : given;
  const { above, under, area } = frame(slide, footer);
  const content =
    slide.kind === 'block' ? blockParts(slide, area, style) : [points(slide.items, area, style)];
  const page = written(String(number), numberArea, 14, { colour: inks.soft, align: 'right', role: 'number' });
  return { fill: inks.white, parts: [above, ...content, texts(...under, page)] };
}

/** `first` is the number of the first of these slides. */
export async function drawSlides(deck: SlideDeck, store: FileStore, first = 1): Promise<DrawnSlide[]> {
  const slides = deck.slides.map(currentSlide);
  const blocks = slides.flatMap((one) => (one.kind === 'block' ? [one.block, one.second ?? one.block] : []));
  const photos = slides.flatMap((one) => (one.kind === 'cover' && one.picture ? one.picture.sha256 : []));
  const { deep, bar, accent } = documentColours(deck.colour ?? undefined);
  const files = await blockFiles(blocks, store, photos);
  const style = {
    lang: deck.lang ?? 'fr',
    size: textSize,
    deep,
    highlight: deck.colour ? bar : accent,
    files,
  };
  return slides.map((slide, at) => {
    const { fill, parts } = drawSlide(slide, first + at, deck.footer, style);
    return {
      fill,
      parts: parts.map((part) => ({ ...part, shapes: part.shapes.filter((one) => !isBlank(one)) })),
    };
  });
}
