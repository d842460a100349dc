// The process that decodes uploaded images. Only `images.ts` starts it.

import { readFile } from 'node:fs/promises';
import sharp, { type Sharp } from 'sharp';
import { decodingMegabytes } from './image-memory.ts';
import { svgFault } from './svg-check.ts';
import { repairSvg } from './svg-repair.ts';
import { typefacePath } from './typeface-path.ts';

/** What a document shows of a picture: a share is cut from each side, then it is mirrored, then turned clockwise. */
export interface ShownPart {
  readonly crop: Readonly<Record<'left' | 'top' | 'right' | 'bottom', number>> | null;
  readonly isMirrored: boolean;
  readonly rotation: number;
}

export interface ResizeOptions {
  /** The image is made to fit in this box, in pixels, and keeps its proportions. Only an SVG is enlarged. */
  readonly width: number;
  readonly height: number;
  readonly format: 'png' | 'jpeg' | 'webp';
  /** Cuts off white or transparent margins first. */
  readonly trim?: boolean;
  readonly shown?: ShownPart | undefined;
  /** For an SVG that Totem wrote, with texts: the host may have no font. */
  readonly hasSiteFont?: boolean;
  readonly findsBreaks?: boolean;
}

export interface ResizedImage {
  readonly bytes: Buffer;
  readonly width: number;
  readonly height: number;
  /** Whether it shows nothing on a white ground. Totem's own drawings are not checked. */
  readonly isBlankOnWhite: boolean;
  /** With `findsBreaks`, the rows at which it can be cut without cutting a text. */
  readonly breaks?: readonly number[];
}

export interface ImageJob extends ResizeOptions {
  /** The image, or the path of its file. */
  readonly source: Buffer | string;
  readonly isSvg: boolean;
  /** The server has freed the memory that an earlier answer asked for. */
  readonly hasRoom?: boolean;
}

export type ImageAnswer =
  | ResizedImage
  | { readonly moreMegabytes: number }
  | 'IMAGE_ENCODING'
  | 'IMAGE_BROKEN'
  | 'IMAGE_TOO_BIG'
  | 'IMAGE_SCRIPT'
  | 'IMAGE_EXTERNAL'
  | 'IMAGE_COLOURS';

const pixelsMax = 110_000_000;
/** Up to this size, an image is decoded whatever its format and its shape. */
const anyFormatPixelsMax = 25_000_000;
/** Memory grows with the length of a line too. */
const sideMax = 20_000;
/** What decoding may take: without notice, and at most. The second is about the worst case of `anyFormatPixelsMax`. */
const megabytes = { usual: 100, max: 205 };
const svgRefusals = {
  LOGO_SCRIPT: 'IMAGE_SCRIPT',
  LOGO_EXTERNAL: 'IMAGE_EXTERNAL',
  LOGO_UNREADABLE: 'IMAGE_BROKEN',
} as const;

sharp.cache(false);
sharp.concurrency(1);
process.on('message', async (job: ImageJob) => process.send?.(await resize(job)));
// The server is gone. `process.exit` would wait for the image under way.
process.once('disconnect', () => process.kill(process.pid, 'SIGKILL'));

async function resize(job: ImageJob): Promise<ImageAnswer> {
  const { isSvg, width, height, format } = job;
  const given = typeof job.source === 'string' ? await readFile(job.source) : job.source;
  const bytes = isSvg ? repairSvg(given) : given;
  if (bytes === null) return 'IMAGE_COLOURS';
  const fault = isSvg ? await svgFault(bytes) : null;
  if (fault) return svgRefusals[fault];
  try {
    const obstacle = isSvg ? null : await checkHeader(bytes, job);
    if (obstacle) return obstacle;
    const limit = isSvg ? anyFormatPixelsMax : pixelsMax;
    if (job.hasSiteFont) await loadSiteFont();
    const whole = job.trim ? await trimmed({ ...job, bytes }) : opened(bytes, limit);
    const image = (job.shown ? await shownPart(whole, job.shown, Math.max(width, height)) : whole).resize(
      width,
      height,
      {
        fit: 'inside',
        withoutEnlargement: !isSvg,
      },
    );
    if (format === 'jpeg') onWhite(image);
    const { data, info } = await image.toFormat(format).toBuffer({ resolveWithObject: true });
    const pixels = job.hasSiteFont ? null : await onWhite(sharp(data)).raw().toBuffer();
    const isBlankOnWhite = pixels?.every((value) => value > 245) ?? false;
    const breaks = job.findsBreaks && { breaks: await breaksOf(data) };
    return { bytes: data, width: info.width, height: info.height, isBlankOnWhite, ...breaks };
  } catch (error) {
    return String(error).includes('pixel limit') ? 'IMAGE_TOO_BIG' : 'IMAGE_BROKEN';
  }
}

/** No letter is on a row that looks like those two pixels above and below it. */
async function breaksOf(bytes: Buffer): Promise<number[]> {
  const { data, info } = await sharp(bytes).greyscale().raw().toBuffer({ resolveWithObject: true });
  const row = (y: number): Buffer => data.subarray(y * info.width, (y + 1) * info.width);
  const areAlike = (one: Buffer, other: Buffer): boolean =>
    one.every((grey, x) => Math.abs(grey - (other[x] ?? 0)) < 60);
  const rows = Array.from({ length: info.height }, (_, y) => y).slice(2, -2);
  return rows.filter((y) => areAlike(row(y), row(y - 2)) && areAlike(row(y), row(y + 2)));
}

/** What keeps this image from being decoded now. No pixel is read. */
async function checkHeader(bytes: Buffer, { hasRoom }: ImageJob): Promise<ImageAnswer | null> {
  const header = await opened(bytes, pixelsMax).metadata();
  const { width, height } = header;
  if (width * height > anyFormatPixelsMax && Math.max(width, height) > sideMax) return 'IMAGE_TOO_BIG';
  const needed = decodingMegabytes(header, bytes);
  if (needed > megabytes.max) return 'IMAGE_ENCODING';
  return needed > megabytes.usual && !hasRoom ? { moreMegabytes: needed - megabytes.usual } : null;
}

/** Drawing a letter with a font's file is sharp's only way to load it. */
async function loadSiteFont(): Promise<void> {
  for (const weight of ['Regular', 'Semibold', 'Bold'])
    await sharp({ text: { text: 'a', fontfile: typefacePath(`TTF/SourceSans3-${weight}.ttf`) } }).toBuffer();
}

function opened(bytes: Buffer, limitInputPixels: number | false): Sharp {
  return sharp(bytes, { limitInputPixels, failOn: 'error' }).autoOrient();
}

/** The image without its empty margins. It is decoded again, larger, when what remains is smaller than the box. */
async function trimmed(job: ImageJob & { readonly bytes: Buffer }, side = 2 * job.width): Promise<Sharp> {
  // An SVG is drawn at the size asked for, whatever size it declares.
  const { data, info } = await opened(job.bytes, !job.isSvg && pixelsMax)
    .resize(side, side, { fit: 'inside', withoutEnlargement: !job.isSvg })
    .toColourspace('srgb')
    .ensureAlpha()
    .raw()
    .toBuffer({ resolveWithObject: true });
  let [left, top, right, bottom] = [info.width, info.height, -1, -1];
  for (let at = 0; at < data.length; at += 4) {
    const darkest = Math.min(data[at] ?? 0, data[at + 1] ?? 0, data[at + 2] ?? 0);
    if (((255 - darkest) * (data[at + 3] ?? 0)) / 255 < 10) continue;
    const x = (at / 4) % info.width;
    bottom = Math.floor(at / 4 / info.width);
    left = Math.min(left, x);
    right = Math.max(right, x);
    top = Math.min(top, bottom);
  }
  const image = sharp(data, { raw: { width: info.width, height: info.height, channels: 4 } });
  if (right < 0) return image;
  const box = { left, top, width: right - left + 1, height: bottom - top + 1 };
  const longest = Math.max(box.width, box.height);
  if (side === 2 * job.width && longest < job.width && Math.max(info.width, info.height) === side)
    return trimmed(job, Math.min(4000, Math.ceil((1.1 * side * job.width) / longest)));
  return image.extract(box);
}

/** It is made small before it is turned, since turning holds every pixel. */
async function shownPart(
  image: Sharp,
  { crop, isMirrored, rotation }: ShownPart,
  side: number,
): Promise<Sharp> {
  const { width, height } = (await image.metadata()).autoOrient;
  const span = (length: number, before: number, after: number): [number, number] => {
    const from = Math.min(length - 1, Math.round(length * before));
    return [from, Math.max(1, Math.round(length * (1 - after)) - from)];
  };
  if (crop) {
    const [[left, across], [top, down]] = [
      span(width, crop.left, crop.right),
      span(height, crop.top, crop.bottom),
    ];
    image.extract({ left, top, width: across, height: down });
  }
  const { data, info } = await image
    .resize(side, side, { fit: 'inside', withoutEnlargement: true })
    .toColourspace('srgb')
    .raw()
    .toBuffer({ resolveWithObject: true });
  return sharp(data, { raw: { width: info.width, height: info.height, channels: info.channels } })
    .flop(isMirrored)
    .rotate(rotation);
}

function onWhite(image: Sharp): Sharp {
  return image.flatten({ background: '#ffffff' });
}
