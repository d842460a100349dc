// Places a slide's title, picture and foot.
import { buffer } from 'node:stream/consumers';
import { mix } from '../base/colour.ts';
import type { FileStore } from '../files/file-store.ts';
import { documentColours } from './document-colours.ts';
import { type Materials, pictureOf } from './slide-pictures.ts';
import { box, type DrawnSlide, heightOf, inks, type Shape, slideSize, written } from './slide-shapes.ts';
import type { Slide, SlideDeck, SlideOf } from './slides.ts';

const x = 52;
const w = slideSize.w - 2 * x;
const [pictureTop, bottom] = [136, 520];

export const numberArea = { x: 912, y: 506, w: 32, h: 18 } as const;

function cover(
  { title, lines, picture, source }: SlideOf<'cover'>,
  footer: string,
  { files, deep, highlight }: Materials,
): DrawnSlide {
  const bytes = picture && files.get(picture.sha256);
  const column = { x, w: bytes ? 480 : w };
  const pale = { colour: mix(deep, inks.white, 0.92), valign: 'top' } as const;
  const photo = { kind: 'image', x: 570, y: 0, w: 390, h: slideSize.h, format: 'jpeg' } as const;
  const shapes: Shape[] = [
    ...written(title, { ...column, y: 60, h: 230 }, 60, {
      colour: inks.white,
      isBold: true,
      valign: 'bottom',
      role: 'title',
    }),
    box({ x, y: 308, w: 72, h: 6 }, highlight === deep ? inks.white : highlight),
    ...written(lines.join('\n'), { ...column, y: 332, h: 150 }, 24, pale),
    ...written([source, footer].filter(Boolean).join(' · '), { ...column, y: 490, h: 30 }, 12, pale),
    ...(bytes ? [{ ...photo, bytes, pixels: picture, alt: picture.alt }] : []),
  ];
  return { fill: deep, shapes };
}

function drawSlide(slide: Slide, number: number, footer: string, materials: Materials): DrawnSlide {
  if (slide.kind === 'cover') return cover(slide, footer, materials);
  const [remark, small] = [slide.remark ?? '', [slide.source, footer].filter(Boolean).join(' ')];
  const smallHeight = Math.min(44, heightOf(small, 11, w));
  const remarkHeight = Math.min(60, heightOf(remark, 16, w));
  const remarkTop = bottom - smallHeight - 6 - remarkHeight;
  const shapes = [
    ...written(slide.title, { x, y: 30, w, h: 92 }, 36, { isBold: true, valign: 'top', role: 'title' }),
    ...pictureOf(slide, { x, y: pictureTop, w, h: remarkTop - 12 - pictureTop }, materials),
    ...written(remark, { x, y: remarkTop, w, h: remarkHeight }, 16, { valign: 'top' }),
    ...written(small, { x, y: bottom - smallHeight, w, h: smallHeight }, 11, {
      colour: inks.soft,
      valign: 'bottom',
    }),
    ...written(String(number), numberArea, 14, { colour: inks.soft, align: 'right', role: 'number' }),
  ];
  return { fill: inks.white, shapes };
}

function filesOf(slide: Slide): ({ readonly sha256: string } | null)[] {
  if (slide.kind === 'profiles' || slide.kind === 'wall') return slide.items.map((one) => one.logo);
  if (slide.kind === 'bands') return slide.items.flatMap(({ names }) => names.map((one) => one.logo));
  return slide.kind === 'cover' ? [slide.picture] : [];
}

/** `first` is the number of the first of these slides. */
export async function drawSlides(
  { slides, colour, footer }: SlideDeck,
  store: FileStore,
  first = 1,
): Promise<DrawnSlide[]> {
  const files = new Map<string, Buffer>();
  for (const hash of new Set(slides.flatMap(filesOf).flatMap((file) => file?.sha256 ?? []))) {
    const stream = await store.get(hash);
    if (stream) files.set(hash, await buffer(stream));
  }
  const { deep, bar, accent } = documentColours(colour ?? undefined);
  const materials = { deep, highlight: colour ? bar : accent, files };
  return slides.map((slide, at) => drawSlide(slide, first + at, footer, materials));
}
