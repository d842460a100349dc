// The process that decodes uploaded images. Only `images.ts` starts it.
import sharp, { type Sharp } from 'sharp';
import { svgFault } from './svg-check.ts';

export interface ResizeOptions {
  /** The image is made to fit in this box, in pixels, and keeps its proportions. Only an SVG is enlarged. */
  readonly width: number;
  readonly height: number;
  readonly format: 'png' | 'jpeg' | 'webp';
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

export type ImageAnswer = ResizedImage | 'IMAGE_BROKEN' | 'IMAGE_TOO_BIG' | 'IMAGE_SCRIPT' | 'IMAGE_EXTERNAL';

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

async function resize({ bytes, isSvg, width, height, format }: ImageJob): Promise<ImageAnswer> {
  const fault = isSvg ? await svgFault(bytes) : null;
  if (fault) return svgRefusals[fault];
  const image = sharp(bytes, { limitInputPixels: pixelsMax, failOn: 'error' })
    .autoOrient()
    .resize(width, height, { fit: 'inside', withoutEnlargement: !isSvg });
  if (format === 'jpeg') onWhite(image);
  try {
    const { data, info } = await image.toFormat(format).toBuffer({ resolveWithObject: true });
    const pixels = await onWhite(sharp(data)).raw().toBuffer();
    const isBlankOnWhite = pixels.every((value) => value > 245);
    return { bytes: data, width: info.width, height: info.height, isBlankOnWhite };
  } catch (error) {
    return String(error).includes('pixel limit') ? 'IMAGE_TOO_BIG' : 'IMAGE_BROKEN';
  }
}

function onWhite(image: Sharp): Sharp {
  return image.flatten({ background: '#ffffff' });
}
