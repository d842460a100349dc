// Draws a picture of organisations at each of its sizes, with the logos that suit that size.
import { cloneElement } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Visit } from '#kit/http/visit.ts';
import { actorLogos, logoBytes } from '#register/actors/logos/queries.ts';
import { logoPath, pngAddress } from '#register/actors/logos/rules.ts';
import type { Href, Sketch } from '../drawing.component.tsx';
import { type Canvas, type CanvasSize, canvasSizes } from './names.component.tsx';

export interface NamedPicture {
  /** Those that it names at this size. */
  named(
    size: Omit<Canvas, 'href' | 'logos'>,
  ): readonly { readonly slug: string; readonly isLarge: boolean }[];
  draw(canvas: Canvas): Sketch;
}

/** Small logos are icons written in the drawing. A page links the large ones, a document holds them, and a print holds all in full. */
export async function sketchAt(
  ctx: Ctx,
  picture: NamedPicture,
  size: CanvasSize,
  lang: Lang,
  href: Href | null,
): Promise<Sketch> {
  const frame = { ...canvasSizes[size], lang };
  const named = picture.named(frame);
  const large = new Set(named.flatMap(({ slug, isLarge }) => (isLarge || size === 'print' ? slug : [])));
  const logos = new Map<string, string>();
  for (const [slug, { sha256, icon }] of await actorLogos(
    ctx,
    named.map((one) => one.slug),
  )) {
    const isLinked = large.has(slug) && (size === 'wide' || size === 'narrow');
    const bytes = large.has(slug) && !isLinked ? await logoBytes(ctx, sha256) : null;
    logos.set(slug, isLinked ? logoPath(sha256) : pngAddress(bytes?.toString('base64') ?? icon));
  }
  return picture.draw({ ...frame, href, logos });
}

/** With the drawing for a phone. */
export async function pageSketch({ ctx, lang, href }: Visit, picture: NamedPicture): Promise<Sketch> {
  const wide = await sketchAt(ctx, picture, 'wide', lang, href);
  const narrow = await sketchAt(ctx, picture, 'narrow', lang, href);
  return {
    ...wide,
    node: cloneElement(wide.node, { 'data-names': 'wide' }),
    narrow: cloneElement(narrow.node, { 'data-names': 'narrow' }),
  };
}
