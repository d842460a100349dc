import type { OverlayOptions } from 'sharp';
import { typefacePath } from '../files/typeface-path.ts';
import { drawableTexts } from '../pdf/handout.ts';

/** The size of a link preview's image, in pixels. */
export const previewSize = { width: 1200, height: 630 } as const;

export interface Preview {
  readonly title: string;
  readonly detail: string;
  readonly siteName: string;
  /** `#rrggbb`, dark enough for white text. */
  readonly colour: string;
  /** A result of `resizeImage`. */
  readonly picture: Buffer | null;
}

const margin = 72;
const bandHeight = 120;
const pictureSide = 360;

/** A link preview as a PNG: title and detail, a picture on the right, the site's name in a band below. */
export async function drawPreview({ title, detail, siteName, colour, picture }: Preview): Promise<Buffer> {
  const { default: sharp } = await import('sharp');
  const { width, height } = previewSize;
  const bandTop = height - bandHeight;
  const column = width - 2 * margin - (picture ? pictureSide + 48 : 0);
  const size = title.length > 60 ? 52 : title.length > 28 ? 66 : 88;
  const [heading, below, name] = [
    await drawText(title, { weight: 'Bold', size, colour: '#12232b', width: column, height: 270 }),
    await drawText(detail, { weight: 'Regular', size: 32, colour: '#41545d', width: column, height: 130 }),
    await drawText(siteName, {
      weight: 'Bold',
      size: 44,
      colour: '#ffffff',
      width: width - 2 * margin,
      height: 90,
    }),
  ];
  const top = Math.round((bandTop - heading.height - (detail ? below.height + 32 : 0)) / 2);
  const layers: OverlayOptions[] = [
    {
      input: { create: { width, height: bandHeight, channels: 3, background: colour } },
      left: 0,
      top: bandTop,
    },
    { input: heading.png, left: margin, top },
    { input: below.png, left: margin, top: top + heading.height + 32 },
    { input: name.png, left: margin, top: bandTop + Math.round((bandHeight - name.height) / 2) },
  ];
  if (picture) {
    const fitted = sharp(picture).resize(pictureSide, pictureSide, { fit: 'contain', background: '#ffffff' });
    const left = width - margin - pictureSide;
    layers.push({ input: await fitted.png().toBuffer(), left, top: (bandTop - pictureSide) / 2 });
  }
  return sharp({ create: { width, height, channels: 3, background: '#ffffff' } })
    .composite(layers)
    .png()
    .toBuffer();
}

const photoWidth = 480;

/** The same in white on the site's colour, beside a photograph that takes the whole height. */
export async function drawPoster(
  { title, detail, siteName, colour, picture }: Preview,
  tag: string,
): Promise<Buffer> {
  const { default: sharp } = await import('sharp');
  const { width, height } = previewSize;
  const gap = 30;
  const style = {
    weight: 'Bold',
    colour: '#ffffff',
    width: width - 2 * margin - (picture ? photoWidth : 0),
  } as const;
  const lines = [
    await drawText(siteName, { ...style, size: 28, height: 60 }),
    await drawText(title, { ...style, size: title.length > 45 ? 54 : 76, height: 230 }),
    await drawText(detail, { ...style, weight: 'Regular', size: 30, height: 140 }),
    await drawText(tag, { ...style, colour: '#ffe29a', size: 48, height: 60 }),
  ];
  const layers: OverlayOptions[] = [];
  let top = Math.round((height - lines.reduce((sum, line) => sum + line.height + gap, -gap)) / 2);
  for (const line of lines) {
    layers.push({ input: line.png, left: margin, top });
    top += line.height + gap;
  }
  if (picture) {
    const input = await sharp(picture).resize(photoWidth, height, { fit: 'cover' }).png().toBuffer();
    layers.push({ input, left: width - photoWidth, top: 0 });
  }
  return sharp({ create: { width, height, channels: 3, background: colour } })
    .composite(layers)
    .png()
    .toBuffer();
}

interface TextStyle {
  readonly weight: 'Regular' | 'Bold';
  readonly size: number;
  readonly colour: string;
  /** The box that the text wraps in; a taller text is scaled down. */
  readonly width: number;
  readonly height: number;
}

export async function drawText(text: string, style: TextStyle): Promise<{ png: Buffer; height: number }> {
  const { default: sharp } = await import('sharp');
  const { weight, size, colour, width, height } = style;
  const [drawable = ''] = await drawableTexts([text]);
  // The library reads Pango markup, and refuses a text that draws nothing.
  const escaped = drawable
    .replace(/[\p{Cc}\p{Cs}\p{Cn}]/gu, ' ')
    .replace(/[&<>]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  const image = /[\p{L}\p{N}\p{P}\p{S}]/u.test(escaped)
    ? sharp({
        text: {
          text: `<span foreground="${colour}" line_height="0.85">${escaped}</span>`,
          font: `Source Sans 3, ${weight} ${size}`,
          fontfile: typefacePath(`TTF/SourceSans3-${weight}.ttf`),
          width,
          wrap: 'word-char',
          rgba: true,
        },
      })
    : sharp({ create: { width: 1, height: 1, channels: 4, background: '#0000' } });
  const { data, info } = await image
    .resize(width, height, { fit: 'inside', withoutEnlargement: true })
    .png()
    .toBuffer({ resolveWithObject: true });
  return { png: data, height: info.height };
}
