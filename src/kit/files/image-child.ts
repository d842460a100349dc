// The process that decodes uploaded images. Only `images.ts` starts it.

import sharp, { type Sharp } from 'sharp';
import { svgFault } from './svg-check.ts';
import { repairSvg } from './svg-repair.ts';
import { typefacePath } from './typeface-path.ts';

export interface ResizeOptions {
  /** The image is made to fit in this box, in pixels, and keeps its proportions. Only an SVG is enlarged. */
  readonly width: number;
  readonly height: number;
  readonly format: 'png' | 'jpeg' | 'webp';
  /** Cuts off white or transparent margins first. */
  readonly trim?: boolean;
  /** For an SVG that Totem wrote, with texts: the host may have no font. */
  readonly hasSiteFont?: boolean;
}

export interface ResizedImage {
  readonly bytes: Buffer;
  readonly width: number;
  readonly height: number;
  /** Whether it shows nothing on a white ground. */
  readonly isBlankOnWhite: boolean;
}

export interface ImageJob extends ResizeOptions {
  readonly bytes: Buffer;
  readonly isSvg: boolean;
}

export type ImageAnswer =
  | ResizedImage
  | 'IMAGE_BROKEN'
  | 'IMAGE_TOO_BIG'
  | 'IMAGE_SCRIPT'
  | 'IMAGE_EXTERNAL'
  | 'IMAGE_COLOURS';

const pixelsMax = 25_000_000;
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
  const bytes = isSvg ? repairSvg(job.bytes) : job.bytes;
  if (bytes === null) return 'IMAGE_COLOURS';
  const fault = isSvg ? await svgFault(bytes) : null;
  if (fault) return svgRefusals[fault];
  try {
    if (job.hasSiteFont) await loadSiteFont();
    const image = (job.trim ? await trimmed({ ...job, bytes }) : opened(bytes, pixelsMax)).resize(
      width,
      height,
      { fit: 'inside', withoutEnlargement: !isSvg },
    );
    if (format === 'jpeg') onWhite(image);
    const { data, info } = await image.toFormat(format).toBuffer({ resolveWithObject: true });
    const pixels = await onWhite(sharp(data)).raw().toBuffer();
    const isBlankOnWhite = pixels.every((value) => value > 245);
    return { bytes: data, width: info.width, height: info.height, isBlankOnWhite };
  } catch (error) {
    return String(error).includes('pixel limit') ? 'IMAGE_TOO_BIG' : 'IMAGE_BROKEN';
  }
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
async function trimmed(job: ImageJob, side = 2 * job.width): Promise<Sharp> {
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

function onWhite(image: Sharp): Sharp {
  return image.flatten({ background: '#ffffff' });
}
