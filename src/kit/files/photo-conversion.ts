// Makes a photograph into what its field keeps.
import { ok, type Result, refuse } from '../base/result.ts';
import { type ImageRefusal, type ImageSource, resizeImage } from './images.ts';

/** The longest sides that are tried, in pixels. The first is an A4 page at 200 dots an inch. */
const sides = [2340, 1700, 1200, 600, 300];

/** The largest copy that weighs `maxBytes` at most, upright and without metadata. */
export async function reducedPhoto(
  original: ImageSource,
  format: 'jpeg' | 'png',
  maxBytes: number,
): Promise<Result<Buffer, ImageRefusal | 'FILE_TOO_LARGE'>> {
  let source = original;
  for (const side of sides) {
    const resized = await resizeImage(source, { width: side, height: side, format });
    if (!resized.ok) return resized;
    const { bytes } = resized.value;
    if (bytes.length <= maxBytes) return ok(bytes);
    source = bytes;
  }
  return refuse('FILE_TOO_LARGE');
}
