import { createReadStream } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { JobFailed, type JobLimits, JobProcess } from '../base/job-process.ts';
import { assert, ok, type Result, refuse } from '../base/result.ts';
import type { ImageAnswer, ImageJob, ResizedImage, ResizeOptions } from './image-child.ts';

export type ImageRefusal = keyof typeof imageRefusals;

export const imageRefusals = {
  IMAGE_FORMAT: {
    fr: 'Ce fichier n’est pas une image PNG, JPEG, WebP, GIF ou SVG.',
    en: 'This file is not a PNG, JPEG, WebP, GIF or SVG image.',
  },
  IMAGE_BROKEN: {
    fr: 'Cette image est endommagée ou incomplète. Exportez-la de nouveau.',
    en: 'This image is damaged or incomplete. Export it again.',
  },
  IMAGE_TOO_BIG: {
    fr: 'Cette image dépasse 110 millions de pixels (25 millions pour un SVG) ou 20 000 pixels de côté. Réduisez-la.',
    en: 'This image has more than 110 million pixels (25 million for an SVG) or a side of over 20,000. Make it smaller.',
  },
  IMAGE_ENCODING: {
    fr: 'Cette image est trop grande pour son format. Enregistrez-la en JPEG sans l’option « progressif », ou réduisez-la à 5 000 pixels de côté.',
    en: 'This image is too large for its format. Save it as a JPEG without the “progressive” option, or reduce it to 5,000 pixels a side.',
  },
  IMAGE_TOO_COMPLEX: {
    fr: 'Cette image est trop complexe pour être traitée. Exportez-la en PNG.',
    en: 'This image is too complex to process. Export it as PNG.',
  },
  IMAGE_SCRIPT: {
    fr: 'Cette image contient un script ou du contenu actif. Exportez-la en PNG ou en SVG simple.',
    en: 'This image contains a script or active content. Export it as PNG or plain SVG.',
  },
  IMAGE_EXTERNAL: {
    fr: 'Cette image fait appel à d’autres fichiers ou à des entités XML. Exportez-la en PNG ou en SVG simple.',
    en: 'This image relies on other files or on XML entities. Export it as PNG or plain SVG.',
  },
  IMAGE_COLOURS: {
    fr: 'Les couleurs de ce SVG ne peuvent pas être reproduites. Exportez-le en PNG.',
    en: 'The colours of this SVG cannot be reproduced. Export it as PNG.',
  },
  IMAGE_BUSY: {
    fr: 'Trop d’images sont en cours de traitement. Renvoyez la vôtre dans une minute.',
    en: 'Too many images are being processed. Upload yours again in a minute.',
  },
} as const;

const entry = new URL('./image-child.ts', import.meta.url);
const limits: JobLimits = { timeMaxMs: 10_000, idleMs: 20_000, megabytes: 170 };
const pendingMax = 8;
/** A file that waits takes no memory, and one form may send twenty. */
const pendingFilesMax = 30;

/** The image, or its file, which the server then never holds in memory. */
export type ImageSource = Buffer | { readonly path: string };

// A few kilobytes of SVG filters can use up the whole time limit: the other formats do not wait behind them.
const svgDecoder = new JobProcess<ImageJob, ImageAnswer>(entry, limits);
const rasterDecoder = new JobProcess<ImageJob, ImageAnswer>(entry, {
  ...limits,
  timeMaxMs: 30_000,
  // glibc then gives a picture's memory back as soon as it is freed.
  env: { MALLOC_MMAP_THRESHOLD_: '131072', MALLOC_ARENA_MAX: '2' },
});

/**
 * Checks an uploaded image by its content and encodes it anew, upright and without metadata. Of an animation, the first frame.
 * A child process does the work and is killed at the time limit, because sharp's own timeout does not interrupt an SVG filter.
 */
export async function resizeImage(
  image: ImageSource,
  options: ResizeOptions,
): Promise<Result<ResizedImage, ImageRefusal>> {
  const source = 'path' in image ? image.path : image;
  const isFile = typeof source === 'string';
  const head = isFile ? await buffer(createReadStream(source, { end: 4000 })) : source;
  const isSvg = !isRaster(head);
  if (isSvg && !/^\s*<[\s\S]*svg/.test(head.toString('utf8', 0, 4000))) return refuse('IMAGE_FORMAT');
  const decoder = isSvg ? svgDecoder : rasterDecoder;
  if (decoder.pending >= (isFile && !isSvg ? pendingFilesMax : pendingMax)) return refuse('IMAGE_BUSY');
  try {
    const job = { ...options, source, isSvg };
    let answer = await decoder.run(job);
    if (typeof answer !== 'string' && 'moreMegabytes' in answer)
      answer = await decoder.run({ ...job, hasRoom: true }, answer.moreMegabytes);
    if (typeof answer === 'string') return refuse(answer);
    assert('bytes' in answer, 'an image asks for room once');
    return ok(answer);
  } catch (error) {
    if (!(error instanceof JobFailed)) throw error;
    return refuse(error.timedOut ? 'IMAGE_TOO_COMPLEX' : 'IMAGE_BROKEN');
  }
}

/** Only these formats reach the library, which has decoders for many more. */
function isRaster(bytes: Buffer): boolean {
  return /^(\u0089PNG|ÿØÿ|GIF8[79]a|RIFF.{4}WEBP)/s.test(bytes.toString('latin1', 0, 12));
}
